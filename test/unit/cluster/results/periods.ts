import { finish } from '#cluster/inline/replay.ts';
import { Replayer } from '#cluster/replayer/replayer.ts';
import { protocolOf } from '#protocols/kits.ts';
import { reportedJson } from '#test/support/reported.ts';
import { played, runOf } from '#test/support/scenarios.ts';

export type Timed = [seconds: number, command: object];

export const split = (text: string) => ({
  type: 'partition',
  groups: text.split('|').map((side) => [...side].map(Number)),
});

/** Plays a scenario, and returns its periods as the window gets them, with its events and summary as JSON. */
export function periodsOfScenario(scenario: string) {
  const cluster = played(runOf(scenario));
  const { events, summary } = reportedJson(cluster);
  const replayer = new Replayer({ protocolOf });
  const end = { at: cluster.now, seq: events.length };
  finish(replayer.load(cluster.run(), end, 1, null));
  return { cluster, events, summary, periods: replayer.periods(end, 0) };
}

export function periodsIn(commands: readonly Timed[], fields = {}) {
  const timed = commands.map(([seconds, command]) => ({ at: `${seconds} s`, ...command }));
  const defaults = { synod: 1, title: 'T', protocol: 'paxos', nodes: 5, seed: 7, until: '30 s' };
  return periodsOfScenario(JSON.stringify({ ...defaults, commands: timed, ...fields }));
}
