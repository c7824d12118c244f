/** Holds what the window says of a user's Paxos against the references of test/property/view/claims. */
import { expect, it } from 'vitest';
import { programHeader } from '#cluster/setup/program.ts';
import { completeNetwork } from '#cluster/network/settings.ts';
import { followLines } from '#test/support/view/brief-lines.ts';
import { checkAttempts } from '#test/property/view/claims/attempts.ts';
import { checkHeadline, checkSituation } from '#test/property/view/claims/audit.ts';
import { checkDiscs } from '#test/property/view/claims/discs.ts';
import { LabelledScene } from '#test/property/view/claims/labelled-scene.ts';
import { checkChosen } from '#test/property/view/claims/panels.ts';
import { reportsInFlight } from '#test/property/view/claims/phases.ts';
import { checkEndings, checkStory } from '#test/property/view/claims/story.ts';
import { checkStatement } from '#test/property/view/claims/truth.ts';
import { checkWhy } from '#test/property/view/claims/why.ts';
import { LONG } from '#test/support/breadth.ts';
import { followPeriods } from '#test/support/view/follow-periods.ts';
import { programsIn } from '#test/support/programs/lock-step-run.ts';
import {
  correctPaxosVariants,
  paxosMistakes,
  variantCommand,
  variantsFolder,
} from '#test/support/programs/paxos-variants.ts';
import { SLOW } from '#test/support/tiers.ts';

const VARIANTS = LONG
  ? [...correctPaxosVariants, ...Object.keys(paxosMistakes)]
  : ['own-acceptor', 'promise-with-vote', 'numbered-from-zero', 'own-value'];
const SLOTS = [1, 2, 3];

const script = [
  ...SLOTS.flatMap((slot) => [
    [0.1, { type: 'propose', node: 1, slot, value: 'red' }],
    [0.5 * slot, { type: 'propose', node: 2, slot, value: 'blue' }],
    [6, { type: 'propose', node: 3, slot, value: 'green' }],
  ]),
  [1.8, { type: 'partition', groups: [[1, 2], [3]] }],
  [4, { type: 'crash', node: 1, point: 'now' }],
  [7, { type: 'restart', node: 1, disk: 'kept' }],
  [9, { type: 'partition', groups: [[1, 2, 3]] }],
]
  .map(([seconds, command]) => ({ at: seconds * 1e6, command }))
  .sort((a, b) => a.at - b.at);

it.for(VARIANTS)('the table, headline, story and Why? are true of the variant %s', SLOW, (variant) => {
  const command = `${variantCommand(variant)} --instances`;
  const network = completeNetwork({ loss: { probability: 0.1 } });
  const choices = { nodes: 3, seed: 1, network, client: { enabled: false } };
  const header = { ...programHeader({ command, mode: 'lock-step', instances: 3, ...choices }), script };
  const scene = new LabelledScene(header, programsIn(variantsFolder, command));
  const story = followLines(header);
  const account = followPeriods(header);
  const take = (event, row): void => {
    scene.takeLabels(event);
    account.take(event);
    story.take(row);
  };
  while (scene.advance(5, 25e6, take)) {
    checkAttempts(scene, SLOTS);
    checkSituation(scene);
    checkStory(scene, story.lines(scene.world, account.periods(), { latest: 20 }));
    checkEndings(scene);
    for (const report of reportsInFlight(scene)) checkStatement(scene, 'packet', report);
    for (const slot of SLOTS) {
      checkHeadline(scene, slot, true);
      checkChosen(scene, slot);
      checkWhy(scene, slot);
      checkDiscs(scene, slot);
    }
  }
  expect([...scene.refuted.values()]).toEqual([]);
  expect([...scene.checked]).toEqual(
    expect.arrayContaining([
      'disc: vote',
      'disc: learned',
      'cell: voted',
      'cell: report',
      'why: quorum',
      'situation: phase',
    ]),
  );
  // These claims rest on the protocol's rules, which a program need not follow.
  expect([...scene.checked].filter((kind) => /final|chance|finishing|enough/.test(kind))).toEqual([]);
});
