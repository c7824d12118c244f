import { expect, it } from 'vitest';
import type { Command } from '#cluster/commands/commands.ts';
import { programHeader } from '#cluster/setup/program.ts';
import { ENGINE_REPORTED_TERMS } from '#protocols/kit/engine.ts';
import { InlineCluster } from '#cluster/inline/inline.ts';
import { memoryPrograms, programRun } from '#test/support/programs/memory-programs.ts';

type Message = [dest: string, body: object];
/** A command, or what n1 prints in one step. */
type Step = Command | Message[];

function violationsOf(steps: readonly Step[], protocol = 'raft', engine = ENGINE_REPORTED_TERMS): string[] {
  let printed: Message[] = [];
  const programs = memoryPrograms('lock-step', (io) => {
    const wait = () => io.send('synod', { type: 'set_timer', name: 'next', after: 1e6 });
    io.send('synod', { type: 'report', protocol });
    wait();
    return () => {
      wait();
      for (const [dest, body] of printed.splice(0)) io.send(dest, body);
    };
  });
  const header = programHeader({ command: './node', mode: 'lock-step', nodes: 2, seed: 1, clients: 0 });
  const cluster = new InlineCluster({ ...header, engine }, { programs });
  cluster.runUntil(10_000);
  for (const step of steps) {
    if (Array.isArray(step)) printed = [...step];
    cluster.command(Array.isArray(step) ? { type: 'fire', node: 1, timer: 'next' } : step);
    cluster.runUntil(cluster.now + 10_000);
  }
  expect(printed).toEqual([]);
  return cluster.scheduler.violations.map(({ check, text }) => `${check}: ${text}`);
}

const inTerm = (term: number, role = 'follower'): Message => ['synod', { type: 'report', term, role }];
const vote = (term?: number): Message => ['n2', { type: 'vote', term }];
const save: Message = ['synod', { type: 'save', records: { term: 2 } }];
const crash: Command = { type: 'crash', node: 1, point: 'now' };
const start: Command = { type: 'restart', node: 1, disk: 'kept' };
const voted = [inTerm(2), save, vote(2)];
const FORGOT = 'TermNeverFalls: n1 had sent messages in term 2, but restarted in term 0';

it('a restart must keep a term in which a message was sent', () => {
  expect(violationsOf([voted, crash, start, [inTerm(0)], [inTerm(1)]])).toEqual([FORGOT]);
  expect(violationsOf([[inTerm(2)], [vote()], [inTerm(3)], crash, start, [inTerm(0)]])).toEqual([FORGOT]);
  expect(violationsOf([voted, crash, start, [inTerm(2)], crash, start, [inTerm(0)]])).toEqual([FORGOT]);
});

it('a running server must not lower its term, if it reports Raft in a new run', () => {
  const steps = [[inTerm(2)], [inTerm(1)]];
  expect(violationsOf(steps)).toEqual(['TermNeverFalls: n1 went back from term 2 to term 1']);
  expect(violationsOf(steps, 'paxos')).toEqual([]);
  expect(violationsOf(steps, 'raft', 9)).toEqual([]);
});

// prettier-ignore
it.each<[string, Step[]]>([
  ['an erased disk', [voted, crash, { ...start, disk: 'erased' }]],
  ['a torn save', [voted, crash, { ...start, disk: 'last-torn' }]],
  ['a lying disk', [{ type: 'fault', node: 1, fault: 'lying-disk', settings: { lies: 'yes' } }, voted, crash, start]],
  ['a crash during the save', [{ type: 'fault', node: 1, fault: 'slow-disk', settings: { sync: 1e6 } }, voted, crash, start]],
  ['a crash between two saves', [{ ...crash, point: 'after-save' }, [save, ...voted], start]],
  ['a crash before it sent anything', [[inTerm(2)], [], crash, start]],
  ['a crash that only older messages preceded', [[inTerm(2), vote(1)], crash, start]],
  ['a failed pre-vote', [[inTerm(1)], [inTerm(2, 'pre-candidate'), vote(2)]]],
])('a server may be in an earlier term after %s', (_, steps) => {
  expect(violationsOf([...steps, [inTerm(1)]])).toEqual([]);
});

it.each([
  ['leader', [{ check: 'TermNeverFalls' }]],
  ['follower', []],
])('replies to clients bind only a leader to its term: a wall-clock %s', (role, violations) => {
  let term = 2;
  const { cluster, play } = programRun(
    'wall-clock',
    (io) => {
      io.send('synod', { type: 'report', protocol: 'raft', role, term: term-- });
      return (request) => io.reply(request, { type: 'error', code: 11 });
    },
    { nodes: 1 },
  );
  for (const command of [crash, start]) {
    play(0.5);
    cluster.command(command);
  }
  play(0.1);
  expect(cluster.scheduler.violations).toMatchObject(violations);
});
