/** A program that prints the labels that a test dictates. */
import { programRun } from './memory-programs.ts';

export const sent = (...paxos) => ({
  dest: 'n3',
  body: { type: 'any' },
  paxos: paxos.map((one) => ({ instance: 1, ...one })),
});
export const own = (message) => ({ dest: 'synod', paxos: message.paxos });
export const promise = (ballot, at?, value?) =>
  sent({ is: 'promise', ballot, vote: at === undefined ? null : { ballot: at, value } });
export const accept = (ballot, value) => sent({ is: 'accept', ballot, value });
export const vote = (ballot, value) => sent({ is: 'accepted', ballot, value });
export const learned = (value) => ({ dest: 'synod', body: { type: 'report', learned: { instance: 1, value } } });
export const save = (records) => ({ dest: 'synod', body: { type: 'save', records } });
export const crash = (point = 'now') => ({ type: 'crash', node: 1, point });
export const restart = { type: 'restart', node: 1, disk: 'kept' };
export const promised = (ballot) => [
  [1, promise(ballot)],
  [2, promise(ballot)],
];

/** A step is a command, or a node and what it prints. */
export function play(steps, choices = {}) {
  let next = [];
  const run = programRun(
    'lock-step',
    (io) => {
      const wait = () => io.send('synod', { type: 'set_timer', name: 'go', after: 1e9 });
      wait();
      return ({ src }) => {
        if (src !== 'synod') return;
        wait();
        for (const message of next) io.raw(JSON.stringify(message));
      };
    },
    { clients: 0, client: { enabled: false }, ...choices },
  );
  run.play(0.01);
  for (const step of steps) {
    if (Array.isArray(step)) next = step.slice(1);
    run.cluster.command(Array.isArray(step) ? { type: 'fire', node: step[0], timer: 'go' } : step);
    run.play(0.01);
  }
  return { ...run, violations: run.eventsOf('violation').map(({ check, text }) => `${check}: ${text}`) };
}
