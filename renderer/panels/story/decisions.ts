/** What is chosen, as the story tells it. Pure. */
import { faceOf, nameOf, nodeList, type AnyProtocol, type ChosenWorld } from '../../../src/contract/index.ts';
import { isDecided } from '../../model/chosen.ts';
import { fateOf, isPlain, placeText, rankPhrase, slotWord } from '../../model/words.ts';
import { capital } from '../../moment-text.ts';
import type { StoryGroup } from './groups.ts';

/** Commands told of a log that fills. */
const LINES_IN_LOG = 4;

/** @param carrier the slot by whose votes it was decided, if that is another */
export function decisionOf(protocol: AnyProtocol, chosen: ChosenWorld, carrier: number | null): StoryGroup {
  const { seq, at, value, sort, slot, rank, quorum, learnedFirst } = chosen;
  const face = faceOf(protocol);
  const what = carrier === null ? 'it' : `${slotWord(protocol)} ${carrier}, which comes after it,`;
  const by = rank === null ? `In ${slotWord(protocol)} ${slot}` : `${nodeList(quorum) || 'No quorum'} ${face.words.held} ${what} ${rankPhrase(face.rank(rank), 'at')}`;
  const text = `${by}. ${learnedFirst === null ? 'Nobody knows it yet.' : `${nameOf(learnedFirst)} was the first to know.`}`;
  const { value: subject, fate } = fateOf(face, face.readableValue?.(value) ?? value);
  const name = isPlain(subject) ? capital(subject) : subject;
  if (!isDecided(chosen)) return { seq, title: `${name} is only taken to be ${fate}`, node: null, tone: 'broken', lines: [{ seq, at, text: `${by}.`, slot }] };
  const title = sort === 'members' ? `${capital(name)} are ${fate}` : `${name} is ${fate}${placeText(protocol, chosen)}`;
  return { seq, title, node: null, tone: 'chosen', lines: [{ seq, at, text, slot }], brief: `${capital(slotWord(protocol))} ${slot} · ${name}` };
}

/** In a log one slot is chosen after the other: decisions that follow each other are one group. */
export function inOneLog(protocol: AnyProtocol, groups: readonly StoryGroup[]): StoryGroup[] {
  const face = faceOf(protocol);
  const title = `${face.entries === undefined ? 'Commands' : capital(slotWord(protocol, 2))} are ${face.words.chosen}`;
  const told: StoryGroup[] = [];
  for (const group of groups) {
    const before = told.at(-1);
    if (before?.tone !== 'chosen' || group.tone !== 'chosen') {
      told.push(group);
      continue;
    }
    const lines = [before, group].flatMap(({ lines, brief }) => (brief === undefined ? lines : lines.map((line) => ({ ...line, text: brief }))));
    told[told.length - 1] = { seq: before.seq, title, node: before.node, tone: 'chosen', lines: lines.slice(-LINES_IN_LOG) };
  }
  return told;
}
