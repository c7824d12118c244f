/** The length of time slices, and the order of events at one virtual time. */
import { describe, expect, it } from 'vitest';
import type { Command } from '#cluster/commands/commands.ts';
import type { RunHeader } from '#cluster/setup/run.ts';
import { Scheduler } from '#cluster/scheduler/scheduler.ts';
import { Driver } from '#test/support/driver.ts';
import { eventsOf } from '#test/support/events.ts';
import { puppet, puppetHeader, puppetScript, type Action } from '#test/support/puppet.ts';

const MS = 1000;
const propose = (node: number, ...actions: Action[]): Command => ({
  type: 'propose',
  node,
  value: puppetScript(...actions),
});
const timer = (after: number, name = 'timer'): Action => ['timer', name, after, [['note', name]]];
const withClient = puppetHeader(1, { client: { enabled: true, interval: 100 * MS } });
/** The built-in client's first turn. */
const TURN = 10 * MS;

/** Returns the events from `from` on, as `type node`, or as the text of a note or the sender of a request. */
function played(header: RunHeader, commands: Command[], single: boolean, from = 1): string[] {
  // The driver returns the outputs of a slice in reverse.
  const driver = new Driver(header, puppet);
  for (const command of commands) driver.command(command);
  while (driver.runNextSlice(TURN + 1, single));
  return eventsOf(driver.scheduler.log)
    .filter(({ at }) => at >= from)
    .flatMap((event) => {
      if (event.type === 'note') return `n${event.node} ${event.text}`;
      if (event.type === 'request') return `request of ${event.client}`;
      return event.type === 'lost' || event.type === 'waiting' ? event.type : [];
    });
}

describe.each([false, true])('with single steps: %s', (single) => {
  it('at one time, commands come first, then the built-in client, then a node’s timers', () => {
    const withCommand = (command: Command) =>
      played({ ...withClient, script: [{ at: TURN, command }] }, [propose(1, timer(TURN), ['reply', ''])], single);
    expect(withCommand({ type: 'hold', on: false })).toEqual(['request of client', expect.any(String), 'n1 timer']);
    // The client leaves a node alone that has an open proposal.
    expect(withCommand(propose(1))).toEqual(['request of you', 'n1 timer']);
  });

  it('at one time, losses come before the nodes’ steps', () => {
    // A packet that is sent across a cut is lost halfway.
    const commands: Command[] = [{ type: 'partition', groups: [[1], [2]] }, propose(1, ['send', 2, []], timer(MS / 2))];
    expect(played(puppetHeader(2), commands, single)).toEqual(['lost', 'n1 timer']);
  });

  it('at one time, nodes step by number', () => {
    const commands = [2, 3, 1].map((node) => propose(node, timer(5)));
    expect(played(puppetHeader(3), commands, single)).toEqual(['n1 timer', 'n2 timer', 'n3 timer']);
  });

  it('within a slice, steps are merged by time', () => {
    const commands = [propose(1, timer(7)), propose(2, timer(5))];
    // The log cannot encode a time that goes back.
    expect(() => played(puppetHeader(2), commands, single)).not.toThrow();
    expect(played(puppetHeader(2), commands, single)).toEqual(['n2 timer', 'n1 timer']);
  });

  it('at one time, a node takes its own messages, then requests, then packets, then timers', () => {
    const header = { ...puppetHeader(2), script: [{ at: MS, command: propose(1, ['send', 1, [['note', 'own']]]) }] };
    const commands = [propose(1, timer(MS)), propose(2, ['send', 1, [['note', 'packet']]])];
    expect(played(header, commands, single)).toEqual([
      expect.stringMatching(/^request/),
      'n1 own',
      'n1 packet',
      'n1 timer',
    ]);
  });

  it('a timer that is set again fires after those set meanwhile', () => {
    const commands = [propose(1, timer(5, 'a'), timer(5, 'b'), timer(5, 'a'))];
    expect(played(puppetHeader(1), commands, single)).toEqual(['n1 b', 'n1 a']);
  });

  it('a TCP stream’s timer fires before simultaneous events', () => {
    const commands: Command[] = [{ type: 'partition', groups: [[1], [2]] }, propose(1, ['send', 2, []], timer(MS / 2))];
    expect(played({ ...puppetHeader(2), transport: 'tcp' }, commands, single)).toEqual(['waiting', 'n1 timer']);
  });
});

it('a time slice is as long as the shortest latency of any link', () => {
  const scheduler = new Scheduler(puppetHeader(2), puppet);
  scheduler.command({ type: 'link', from: 2, to: 1, settings: { latency: { min: 300, max: 300 } } });
  expect(scheduler.plan(Infinity, false)).toMatchObject({ from: 0, until: 300 });
});

it('a time slice ends at the next command, and at the built-in client’s turn', () => {
  const network = { ...withClient.network, latency: { ...withClient.network.latency, min: 10 * TURN, max: 10 * TURN } };
  const endOf = (script: RunHeader['script']) =>
    new Scheduler({ ...withClient, network, script }, puppet).plan(Infinity, false)!.until;
  expect([endOf([{ at: 7, command: propose(1) }]), endOf([])]).toEqual([7, TURN]);
});
