import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { createRecheck } from '#cluster/checks/recheck.ts';
import { ENGINE_ALL_VIOLATIONS, ENGINE_FORGETS_NOTHING, ENGINE_LOG_RULES } from '#protocols/kit/engine.ts';
import { eventsOf } from '#test/support/events.ts';
import { programRun, proxyTo } from '#test/support/programs/memory-programs.ts';
import { played, runOf } from '#test/support/scenarios.ts';

/** One vote of n2 breaks its promise, and chooses a second value. */
const TWO_AT_ONCE = `synod: 1
title: Two violations in one step
protocol: paxos
nodes: 3
seed: 1
network: { latency: 100 ms }
commands:
  - { at: 0 s, type: propose, node: n1, value: red }
  - { at: 150 ms, type: fault, node: n1, fault: freeze, settings: { duration: 1500 ms } }
  - { at: 300 ms, type: propose, node: n3, value: blue, slot: 1 }
  - { at: 1 s, type: crash, node: n2 }
  - { at: 1.1 s, type: restart, node: n2, disk: erased }
until: 3 s`;

function rechecked(text = TWO_AT_ONCE, engine = ENGINE_ALL_VIOLATIONS - 1, resumes = false) {
  const run = runOf(text);
  const { header, protocol, log, violations } = played({ ...run, header: { ...run.header, engine } }).scheduler;
  let recheck = createRecheck(header, protocol);
  for (const event of eventsOf(log)) {
    recheck?.take(event);
    if (resumes) recheck = createRecheck(header, protocol, recheck!.save());
  }
  return { recheck, recorded: violations, all: recheck?.merged(violations).all ?? violations };
}

it('a recheck finds the violations that a released engine left out', () => {
  const { recorded, all } = rechecked();
  expect([recorded, all].map((list) => list.some(({ check }) => check === 'Agreement'))).toEqual([false, true]);
});

it('a recorded violation is listed once, with its event number', () => {
  const { recorded, all } = rechecked();
  const { check, seq } = recorded[0]!;
  expect(all.filter((one) => one.check === check)).toMatchObject([{ seq }]);
});

it('a recorded violation stays, even if the recheck does not find it', () => {
  const { recheck, recorded } = rechecked();
  const other = { ...recorded[0]!, slot: 99 };
  const { all, unconfirmed } = recheck!.merged([...recorded, other]);
  expect([all.at(-1), unconfirmed]).toEqual([other, [other]]);
});

it('a recheck resumes from any event', () => {
  expect(rechecked(TWO_AT_ONCE, ENGINE_ALL_VIOLATIONS - 1, true).all).toEqual(rechecked().all);
});

it('the oldest engines are rechecked by their own rules', () => {
  const text = readFileSync(new URL('../../protocols/cases/snapshot-drops-conflict.yaml', import.meta.url), 'utf8');
  const { recorded, recheck } = rechecked(text, ENGINE_LOG_RULES - 1);
  expect(recorded).not.toEqual([]);
  expect(recheck!.merged(recorded)).toEqual({ all: recorded, unconfirmed: [] });
});

it('neither a new run nor that of a program is rechecked', () => {
  const { header, protocol } = programRun('lock-step', proxyTo('lin-kv')).cluster.scheduler;
  expect(createRecheck({ ...header, engine: ENGINE_ALL_VIOLATIONS - 1 }, protocol) === null).toBe(true);
  expect(rechecked(TWO_AT_ONCE, ENGINE_FORGETS_NOTHING).recheck === null).toBe(true);
});
