import { wholeStory } from '#test/support/view/whole-story.ts';
import type { Period } from '#cluster/results/period.ts';
import { recoveryOf } from '#view/model/headline/recovery.ts';
import { situationOf } from '#view/model/headline/situation.ts';
import { lagOf, progressOf } from '#view/stage/nodes/ribbon.ts';
import { lackedBy } from './discs.ts';
import type { AuditScene } from './scene.ts';
import { checkStatement, chosenIn } from './truth.ts';

const serversIn = (text: string): number[] =>
  [...text.replaceAll(/“.*?”/g, '').matchAll(/\bn(\d+)\b/g)].map(([, id]) => Number(id));

/** The clauses that may name a server wherever it stands. */
const ELSEWHERE = [
  // Who is missing from a quorum, and whom a client did not reach.
  /\bn\d+(?:(?:, | and )n\d+)* (?:is|was|are|were) (?:down|frozen|cut off)\b/g,
  /\bn\d+(?: in vain|, which was down)\b/g,
  // How far a request had come, at a crash that may have preceded the partition.
  /(?<=had no answer when n\d+ crashed): .*/g,
];

/** Checks that a duel, and each sentence about the current period, names the servers of one island only. */
export function checkOneIsland(scene: AuditScene, period: Period): void {
  const { groups } = scene.cluster.scheduler.router;
  const duels = situationOf(scene.world, false, false, scene.causes)
    .truths.filter(({ claims }) => claims.some((claim) => claim.kind === 'duel'))
    .map(({ text }) => text);
  for (const text of [...wholeStory(period, scene.protocol, true), ...duels]) {
    const named = serversIn(ELSEWHERE.reduce((rest, clause) => rest.replaceAll(clause, ''), text));
    const touched = groups.filter((group) => named.some((node) => group.includes(node)));
    scene.recordClaim('story: one island', touched.length <= 1, { text, groups });
  }
}

/** Checks whom the story tells as a leader, and which waiting proposals as chosen. */
export function checkStoryFacts(scene: AuditScene, period: Period): void {
  const { ledger, protocol } = scene;
  if (!scene.isSound) return;
  const leaders = [...ledger.servers.values()].filter(({ up, leads }) => up && leads !== null);
  for (const text of wholeStory(period, protocol, true)) {
    const [, who] = /^n(\d+) (?:kept the lead|leads now)/.exec(text) ?? [];
    if (who === undefined) continue;
    const rank = leaders.find(({ node }) => node === Number(who))?.leads;
    const isTrue = rank != null && leaders.every(({ leads }) => leads!.round <= rank.round);
    scene.recordClaim('story: leader', isTrue, text);
  }
  if (protocol.leaders || !protocol.votes) return;
  for (const fates of period.islands.flatMap(({ fates: { own, others } }) => [own, others]))
    for (const fate of ['waiting', 'chosen'] as const)
      for (const { node, at, value } of fates[fate]?.some ?? []) {
        const slots = ledger.events
          .filter((one) => one.type === 'request' && one.node === node && one.at === at)
          .map(({ body }) => JSON.parse(body))
          .flatMap((body) => (body.value === value ? (body.slot ?? body.instance) : []));
        const isTrue = slots.some((slot) => (ledger.decision(slot)?.entry.value === value) === (fate === 'chosen'));
        scene.recordClaim(`story: request ${fate}`, isTrue, { node, value, slots });
      }
}

/** Checks how many decisions a server is said to lack, and that none has caught up whose disc says otherwise. */
export function checkLags(scene: AuditScene, period: Period): void {
  const { world } = scene;
  for (const { behind, catchUps, down } of period.islands) {
    const told = [...behind, ...catchUps.flatMap(({ node, left }) => (left > 0 ? { node, count: left } : []))];
    for (const { node, count } of scene.isSound && !scene.face.isOpaque ? told : behind) {
      const lacked = lackedBy(scene, node).length;
      if (!down.includes(node)) scene.recordClaim('story: behind', count === lacked, { node, count, lacked });
    }
    for (const { node } of scene.isSound && !scene.face.isOpaque && !scene.face.outcome ? catchUps : []) {
      const onDisc = lagOf(world, world.nodes.get(node)!, progressOf(world));
      const isTold = told.some((one) => one.node === node);
      // A new leader's log holds what it does not know to be decided yet.
      const hasLed = scene.ledger.events.slice(period.seq).some((one) => one.type === 'lead' && one.node === node);
      if (!hasLed) scene.recordClaim('story: caught up', isTold || onDisc === 0, { node, onDisc });
    }
  }
}

/** Checks that each longest wait is of a request that its island made, and covers its wait within the period. */
export function checkLongestWaits(scene: AuditScene, { from, to, islands }: Period): void {
  for (const { longest, nodes, clients } of islands) {
    if (longest === null) continue;
    const { node, at } = longest.request;
    const happens = (time: number, types: string[]): boolean =>
      scene.ledger.events.some((one) => one.node === node && one.at === time && types.includes(one.type));
    const isTrue =
      [...nodes, ...clients].includes(node) &&
      happens(at, ['invoke', 'request']) &&
      longest.from === Math.max(from, at) &&
      (longest.to === to || happens(longest.to, ['return', 'abandon', 'reply', 'decided', 'crash']));
    scene.recordClaim('results: longest wait', isTrue, longest);
  }
}

/** Checks the headline after a heal against the events. */
export function checkRecovery(scene: AuditScene, period: Period): void {
  const recovery = recoveryOf(scene.world, period);
  if (recovery === null || !scene.isSound) return;
  const { events } = scene.ledger;
  for (const one of [...recovery.adopted, recovery.reason ?? []].flat()) checkStatement(scene, 'recovery', one);
  const isOfOwnBallot = ({ type, node, rank, quorum }) => type === 'chosen' && rank.node === node && quorum.length > 0;
  const hasLearned = (node: number): boolean =>
    events
      .slice(period.seq)
      .some((one) => one.node === node && ['chosen', 'decided', 'apply'].includes(one.type) && !isOfOwnBallot(one));
  if (recovery.lead.includes('caught up'))
    scene.recordClaim('recovery: caught up', serversIn(recovery.lead).every(hasLearned), recovery);
  if (recovery.lead.includes('behind'))
    scene.recordClaim(
      'recovery: behind',
      serversIn(recovery.lead).every((node) => lackedBy(scene, node).length > 0),
      recovery,
    );
  const proposals = events.filter(({ type }) => type === 'request').map(({ body }) => JSON.parse(body));
  for (const [, loser, winner] of recovery.details.join(' ').matchAll(/(\w+)”? lost to “?(?!others)(\w+)/g)) {
    const slots = proposals
      .filter(({ value }) => value?.toLowerCase().endsWith(loser!.toLowerCase()))
      .map((one) => one.slot ?? one.instance);
    scene.recordClaim(
      'recovery: lost',
      slots.some((slot) => chosenIn(scene, slot)[0]?.startsWith(winner!)),
      recovery,
    );
  }
}
