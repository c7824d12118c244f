import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, afterEach, beforeAll, expect, test, vi } from 'vitest';
import { Scheduler } from '#cluster/scheduler/scheduler.ts';
import { EXIT_INTERRUPTED, EXIT_OK } from '#session/launch/exit-codes.ts';
import { inProcess } from '#test/released/in-process.ts';

const CHALLENGE = `synod: 1
title: Lab
protocol: paxos
nodes: 3
seed: 1
client: {}
until: 100 s
challenge: { goal: never n1 crashes, moves: [deliver, crash], par: 1 }
`;

const folder = mkdtempSync(join(tmpdir(), 'synod-grade-'));
const path = (name: string) => join(folder, name);
afterAll(() => rmSync(folder, { recursive: true }));
afterEach(() => vi.restoreAllMocks());
beforeAll(async () => {
  writeFileSync(path('lab.yaml'), CHALLENGE);
  writeFileSync(path('answer.txt'), 'n3 crashes\nlet it run\n');
  await inProcess('run', path('lab.yaml'), '--out', path('answer.synod'));
});

test.each(['answer.txt', 'answer.synod'])('Ctrl+C stops in the middle of %s, which gets no grade', async (name) => {
  const plan = vi.spyOn(Scheduler.prototype, 'plan');
  const grade = () => inProcess('grade', path('lab.yaml'), path(name));
  expect(await grade()).toMatchObject({ code: EXIT_OK, output: expect.stringContaining('"solved"') });
  const slices = plan.mock.calls.length;

  // The challenge is tried out before the command listens for the signal.
  const others = process.listeners('SIGINT');
  let [before, isOver] = [Infinity, false];
  const interruptOnceBusy = (): void => {
    const listener = process.listeners('SIGINT').find((one) => !others.includes(one));
    if (listener !== undefined) before = Math.min(before, plan.mock.calls.length);
    if (plan.mock.calls.length > before) listener?.('SIGINT');
    else if (!isOver) setImmediate(interruptOnceBusy);
  };
  interruptOnceBusy();
  const { code, output } = await grade().finally(() => (isOver = true));
  expect(code).toBe(EXIT_INTERRUPTED);
  expect(output).not.toContain(name);
  expect(plan.mock.calls.length - before).toBeLessThan(slices / 3);
});
