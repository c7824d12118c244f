import { expect, it } from 'vitest';
import { applyEvent, applyView, createWorld } from '#cluster/world/world.ts';
import { InlineCluster } from '#cluster/inline/inline.ts';
import { eventsOf } from '#test/support/events.ts';
import { headerWith } from '#test/support/trace.ts';
import { faceIn } from '#view/model/cluster.ts';
import { electionOf } from '#view/stage/nodes/election.ts';

it.each([true, false])('a label shows a vote of this election only (PreVote: %s)', (preVote) => {
  const names = ['S1', 'S2', 'S3', 'S4', 'S5', 'S6', 'S7'];
  const given = Object.fromEntries(names.map((name) => [name, { log: [1] }]));
  const header = headerWith({ protocol: 'raft', names, given, config: { preVote }, trace: [] });
  const cluster = new InlineCluster(header, { observe: true });
  cluster.runUntil(1);
  function votesAfterAsking(to: number[]): number[] {
    cluster.command({ type: 'step', step: { type: 'ask-votes', node: 1, to } });
    const world = createWorld(header);
    for (const event of eventsOf(cluster.scheduler.log)) applyEvent(world, event);
    cluster.refreshViews();
    for (const [node, view] of cluster.views) applyView(world, node, view);
    return [2, 3, 4, 5].map((node) => electionOf(world, faceIn(world), world.nodes.get(node)!).votedFor);
  }
  expect(votesAfterAsking([])).toEqual([0, 0, 0, 0]);
  // One answer ends no pre-vote, and a pre-vote is no vote.
  expect(votesAfterAsking([2])).toEqual([preVote ? 0 : 1, 0, 0, 0]);
});
