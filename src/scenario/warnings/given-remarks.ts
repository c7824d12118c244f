/** Warnings about a scenario's initial state (`given`). */
import { givenReach, givenRecords } from '#cluster/setup/given.ts';
import type { RunHeader } from '#cluster/setup/run.ts';
import { nameOf } from '#protocols/kit/protocol.ts';
import { faceOf, protocolNamed } from '#protocols/kits.ts';
import { writtenIndex, type Scenario } from '../schema.ts';
import { scenarioRun } from '../start.ts';

type GivenRemark = { path: PropertyKey[]; message: string };

export function givenRemarks(scenario: Scenario): GivenRemark[] {
  if (scenario.given === undefined) return [];
  const { header } = scenarioRun(scenario, 0);
  return [...reachRemarks(header), ...leaderRemarks(scenario, header)];
}

/** A state that was not decided gets a warning too, so that silence always means reachable. */
function reachRemarks(header: RunHeader): GivenRemark[] {
  const found = givenReach(header);
  if (found.type === 'reachable') return [];
  const verdict = found.type === 'unreachable' ? 'is unreachable' : 'is too large to decide whether a run can reach it';
  return [{ path: ['given'], message: `${verdict}: ${found.why}` }];
}

/**
 * Warns about conditions that wait for a server to lead in a term or epoch that it has already reached. A server that
 * is given term 8 starts as a follower in that term, although textbook figures show it as the leader.
 */
function leaderRemarks(scenario: Scenario, header: RunHeader): GivenRemark[] {
  const protocol = protocolNamed(scenario.protocol);
  if (!protocol.leaders) return [];
  const disks = givenRecords(header);
  const word = faceOf(protocol).words.rank;
  const awaited = [
    ...scenario.commands.map((one, at) => ({
      path: ['commands', writtenIndex(scenario, at)],
      pattern: 'when' in one ? one.when.pattern : null,
    })),
    ...scenario.expect.map(({ subject }, at) => ({
      path: ['expect', at],
      pattern: subject.type === 'occurs' && subject.min > 0 ? subject.pattern : null,
    })),
  ];
  return awaited.flatMap(({ path, pattern }) => {
    if (pattern?.type !== 'leads' || pattern.node === null || pattern.rank === undefined) return [];
    const [given] = (disks.get(pattern.node) ?? []).flatMap((record) => protocol.votes?.promiseOf?.(record) ?? []);
    if (given === undefined || given.round < pattern.rank.round) return [];
    const message = `cannot come true: ${nameOf(pattern.node)} starts as a follower in ${word} ${given.round}, so it can first lead in ${word} ${given.round + 1}. Give it a lower ${word}, or name a later one`;
    return { path, message };
  });
}
