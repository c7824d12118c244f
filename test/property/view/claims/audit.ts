import { slotInFocus } from '#view/model/slots.ts';
import { clusterOf } from '#view/model/cluster.ts';
import { headlineOf } from '#view/model/headline/headline.ts';
import { partnerOf, shownIslands } from '#cluster/network/bridges.ts';
import { islandStatus, shownStatus } from '#view/model/network/islands.ts';
import { createRandom, nextInteger } from '#util/random.ts';
import { captionsOf } from '#view/stage/rows/attempts/caption.ts';
import { checkAttempts } from './attempts.ts';
import { checkBeaten, keepsVerdict } from './futures.ts';
import { isTrueIsland } from './islands.ts';
import { checkLogControls } from './log-controls.ts';
import { checkLogs } from './logs.ts';
import { checkNodes } from './nodes.ts';
import { checkCells, checkChosen } from './panels.ts';
import { checkOverlooking, reportsInFlight } from './phases.ts';
import { checkLags, checkLongestWaits, checkOneIsland, checkRecovery, checkStoryFacts } from './recovery.ts';
import { followPeriods } from '#test/support/view/follow-periods.ts';
import type { AuditedRun } from './runs.ts';
import { AuditScene } from './scene.ts';
import { checkComparePane, checkDatabasePanel, checkNodePanel } from './servers.ts';
import { ServiceAudit } from './service.ts';
import { followLines } from '#test/support/view/brief-lines.ts';
import { phaseProgress } from '#view/model/headline/phases.ts';
import { HEADLINE_MAX, situationOf } from '#view/model/headline/situation.ts';
import { checkEndings, checkStory } from './story.ts';
import { checkSummary } from './summary.ts';
import { checkTransaction } from './transactions.ts';
import { checkStatement } from './truth.ts';
import { checkViolations } from './violations.ts';
import { checkElections, checkLosses, checkWhy, checkWhyStuck } from './why.ts';
import { checkPromises } from './elections.ts';
import { regionStatuses } from '#view/model/network/regions.ts';
import { AttemptList } from '#view/model/attempt-list.ts';

export interface Audit {
  readonly checked: readonly string[];
  readonly refuted: readonly string[];
}

export function audit({ header, until, eventsMax, strideMax }: AuditedRun): Audit {
  const scene = new AuditScene(header);
  const { world, ledger } = scene;
  const service = new ServiceAudit(scene);
  const story = followLines(header);
  const account = followPeriods(header);
  const random = createRandom(header.seed);
  const take = (event, row): void => {
    service.take(event);
    account.take(event);
    story.take(row);
  };
  for (let continues = true; continues && (world.byHand || world.seq < eventsMax);) {
    continues = scene.advance(nextInteger(random, 1, strideMax), until!, take, true);
    service.check();
    const focus = slotInFocus(world, null);
    const latest = ledger.decided.at(-1)?.entry.slot ?? 1;
    const slots = [...new Set([focus || 1, latest, nextInteger(random, 1, focus + 1)])];
    checkHeadline(scene, focus, false);
    checkSituation(scene);
    const periods = account.periods();
    checkStory(scene, story.lines(world, periods, { latest: 20 }));
    checkOneIsland(scene, periods.at(-1)!);
    checkStoryFacts(scene, periods.at(-1)!);
    checkLags(scene, periods.at(-1)!);
    checkLongestWaits(scene, periods.at(-1)!);
    checkRecovery(scene, periods.at(-1)!);
    checkEndings(scene);
    for (const report of reportsInFlight(scene)) checkStatement(scene, 'packet', report);
    checkOverlooking(scene);
    checkStepAndCaption(scene, focus);
    checkWhyStuck(scene);
    checkElections(scene, focus, 1);
    checkPromises(scene, focus);
    checkNodes(scene, focus);
    checkIslands(scene);
    checkRegions(scene);
    checkNodePanel(scene);
    checkComparePane(scene);
    if (scene.protocol.leaders) checkDatabasePanel(scene);
    if (header.mutant === undefined && !ledger.hasLyingDisk) checkCells(scene, slots);
    if (scene.protocol.leaders && scene.isSound) checkLogs(scene);
    if (scene.protocol.leaders && scene.isSound) checkLogControls(scene);
    checkAttempts(scene, slots);
    for (const slot of slots) {
      checkHeadline(scene, slot, true);
      checkChosen(scene, slot);
      checkWhy(scene, slot);
      if (header.protocol === 'twophase') checkTransaction(scene, slot);
    }
  }
  checkElections(scene, 1, Infinity);
  checkSummary(scene);
  checkLosses(scene);
  checkViolations(scene);
  return { checked: [...scene.checked], refuted: [...scene.refuted.values()] };
}

export function checkHeadline(scene: AuditScene, slot: number, picked: boolean): void {
  const { lead, rest, why, claims } = headlineOf(scene.world, slot, picked, false, false, [], scene.causes);
  checkStatement(scene, 'headline', { text: `${lead} ${rest} ${why}`, claims });
  const phase = scene.protocol.leaders ? null : scene.face.phaseNow?.(clusterOf(scene.world), slot);
  for (const claim of phase ? claims : [])
    if (claim.type === 'tally' || claim.type === 'chance')
      scene.equal('headline: one subject', claim.node ?? claim.rank.node, phase.rank.node, rest);
}

export function checkSituation(scene: AuditScene): void {
  checkStatement(scene, 'situation', phaseProgress(scene.world));
  for (const isMoving of [false, true]) {
    const situation = situationOf(scene.world, scene.header.mutant !== undefined, isMoving, scene.causes);
    checkStatement(scene, 'situation', situation);
    scene.recordClaim(
      'situation: fits',
      situation.text !== '' && situation.text.length <= HEADLINE_MAX,
      situation.text,
    );
  }
}

function checkStepAndCaption(scene: AuditScene, slot: number): void {
  const { world, face } = scene;
  const step = world.steps.at(-1);
  if (step?.end === world.seq && !step.outcome.includes('In instance'))
    checkBeaten(scene, 'step', step.outcome, step.slot);
  if (face.phases === undefined || slot === 0 || world.chosen.has(slot)) return;
  const [caption] = captionsOf(
    world,
    [],
    { slot, attempts: new AttemptList(world, slot, { withElections: true }), evicted: 0 },
    false,
  );
  checkBeaten(scene, 'rows', caption!, slot);
}

function checkIslands(scene: AuditScene): void {
  for (const nodes of scene.cluster.scheduler.router.groups) {
    const status = islandStatus(scene.world, nodes);
    checkStatement(scene, 'island', { text: status.verdict, claims: [{ type: 'island', nodes, status }] });
    scene.recordClaim('island: future', keepsVerdict({ nodes, status }, scene), { nodes, status });
  }
  const shown = shownIslands(scene.world);
  for (const nodes of shown) {
    const partner = partnerOf(shown, nodes);
    if (partner === undefined) continue;
    const status = shownStatus(scene.world, nodes);
    const isThrough = status.verdict.includes('only through');
    const both = [...new Set([...nodes, ...partner])];
    const together = islandStatus(scene.world, both);
    // What a side can do only through the bridge, both sides can do together.
    const isTrue = isThrough
      ? together.able && isTrueIsland({ nodes, status: { ...status, able: false } }, scene)
      : isTrueIsland({ nodes, status }, scene);
    scene.recordClaim(isThrough ? 'island: through a bridge' : 'island: side of a bridge', isTrue, { nodes, status });
    if (!together.able) scene.recordClaim('island: future', keepsVerdict({ nodes, status }, scene), { nodes, status });
  }
}

function checkRegions(scene: AuditScene): void {
  const { scheduler } = scene.cluster;
  for (const { name, nodes, isDown, isCutOff } of regionStatuses(scene.world)) {
    const real = scheduler.router.regions.find((region) => region.name === name)!.nodes;
    const reached = scheduler.router.groups.filter((group) => group.some((node) => real.includes(node))).flat();
    const isAlone = reached.length === real.length && real.length < scheduler.actors.length;
    // A restarted node is shown as down until it has taken its first step.
    const isSilent = real
      .map((node) => scheduler.stateOf(node))
      .every(({ up, incarnation, inputs }) => !up || (incarnation > 1 && inputs.some(({ type }) => type === 'start')));
    scene.equal('region', [nodes, isDown, isCutOff], [real, isSilent, isAlone], name);
  }
}
