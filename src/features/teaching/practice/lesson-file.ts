/** Writes a practice set as an ordinary lesson: one step for each question. */
import { Document, isScalar, visit } from 'yaml';
import type { PracticeCommand, PracticeWay } from '#protocols/kit/practice.ts';
import { idOf } from '#protocols/kit/protocol.ts';
import { timeText } from '#util/format.ts';
import type { PracticeSet, SetQuestion } from './set.ts';

/** Slow enough to follow the packets, and the same for all, so that a way does not depend on the seed. */
const LATENCY_US = 200_000;
/** The time between two stages of a way: a round trip, and a pause. */
const STAGE_US = 3 * LATENCY_US;

export function lessonFileOf({ title, seed, rules, cluster, questions }: PracticeSet): string {
  const network = { latency: timeText(LATENCY_US) };
  const document = new Document(
    { synod: 1, title, about: rules, ...cluster, seed, network, steps: questions.map(stepOf) },
    // Scenarios do not allow YAML aliases.
    { schema: 'core', aliasDuplicateObjects: false },
  );
  // One line for each server, command and list.
  const isField = (node: unknown, names: RegExp) => isScalar(node) && names.test(String(node.value));
  visit(document, {
    Pair(_, { key, value }) {
      const node = value as { flow?: boolean; items?: { flow?: boolean }[] };
      if (isField(key, /^(?:n\d+|config|network|point|expect|misconceptions)$/)) node.flow = true;
      if (isField(key, /^commands$/)) for (const command of node.items!) command.flow = true;
    },
  });
  return document.toString({ lineWidth: 0, flowCollectionPadding: true });
}

function stepOf({ say, hint, point, given, options, misconceptions, explain, way }: SetQuestion): object {
  return {
    say,
    ...(point.length > 0 && { point }),
    hint,
    start: { nodes: Object.keys(given).length, given, ...(way && { commands: scriptOf(way) }) },
    answers: options.map((option) => ({
      text: option.text,
      ...('why' in option ? { why: option.why } : { right: true }),
      expect: option.expect,
    })),
    misconceptions,
    ...(way && { play: 'on request', until: way.until, for: timeText(STAGE_US) }),
    ...(way && way.expect.length > 0 && { expect: way.expect }),
    explain,
  };
}

/** The question is shown at time 0, so the stages, which come later, wait for the answer. */
function scriptOf({ islands, stages }: PracticeWay): object[] {
  return [
    ...(islands === undefined ? [] : [written(0, { type: 'partition', groups: islands.map((island) => [...island]) })]),
    ...stages.flatMap((stage, i) => stage.map((command) => written(LATENCY_US + i * STAGE_US, command))),
  ];
}

function written(at: number, command: PracticeCommand): object {
  const named =
    command.type === 'partition'
      ? { groups: command.groups.map((group) => group.map(idOf)) }
      : { node: idOf(command.node) };
  return { at: timeText(at), ...command, ...named };
}
