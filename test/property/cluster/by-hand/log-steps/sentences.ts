/** Holds each sentence of a step's outcome against the disks before and after it, and against the messages sent. */
import { describeResult } from '#protocols/log-service/operation.ts';

const nodesIn = (text: string): number[] => [...text.matchAll(/\bn(\d+)/g)].map(([, id]) => Number(id));

function numbersIn(text: string): number[] {
  return [...text.matchAll(/(\d+)(?: to (\d+))?/g)].flatMap(([, from, to = from]) =>
    Array.from({ length: to - from + 1 }, (_, at) => Number(from) + at),
  );
}

/** Reads `entries 2 to 4 of term 1 and entry 5 of term 3`, and `put x = 1 in slot 2`. */
function cellsIn(text: string) {
  if (text.includes(' at index')) return zxidsIn(text);
  const pattern =
    /(?:(put x = \w+|get x|begin|no-op) in )?(?:entry|entries|transactions?|slots?) (\d+(?:(?:, | and | to )\d+)*)(?: of (?:term|epoch) (\d+))?/g;
  return [...text.matchAll(pattern)].flatMap(([, value, slots, round]) =>
    numbersIn(slots).map((slot) => ({ slot, value, round: round && Number(round) })),
  );
}

/** Reads `transactions (2, 1) to (2, 3) at indexes 4 to 6`. */
function zxidsIn(text: string) {
  const pattern = /transactions? (\((\d+),.*?) at index(?:es)? (\d+(?:(?:, | and | to )\d+)*)/g;
  return [...text.matchAll(pattern)].flatMap(([, zxids, round, slots]) => {
    const counters = numbersIn(zxids.replace(/\(\d+, |\)/g, ''));
    return numbersIn(slots).map((slot, at) => ({ slot, round: Number(round), counter: counters[at] }));
  });
}

function holds(disk, { slot, round, counter, value = '' }): boolean {
  const entry = disk?.entries.get(slot);
  if (counter !== undefined && counter !== entry?.counter) return false;
  return entry !== undefined && entry.round === (round ?? entry.round) && entry.value.endsWith(value);
}

const hasSent = ({ sent }, node, test) => sent.some((one) => one.sender === node && test(one.message, one.receiver));
const copies = ({ after }, cell) =>
  [...after.values()].filter((disk) => holds(disk, cell) || disk.snapshot >= cell.slot);
const entryText = (disk, slot) => ['round', 'proposer', 'value'].map((key) => disk?.entries.get(slot)?.[key]).join(' ');
const hasChanged = ({ before, after }, node, slot) =>
  entryText(before.get(node), slot) !== entryText(after.get(node), slot);

/** Marks the cells as told, and returns whether each has changed and passes the test. */
function changes(scene, node, text, test): boolean {
  const cells = cellsIn(text);
  for (const { slot } of cells) scene.told.add(`${node} ${slot}`);
  return cells.length > 0 && cells.every((cell) => hasChanged(scene, node, cell.slot) && test(cell));
}

function isReasonTrue(scene, node, reason: string): boolean {
  const [was, is] = [scene.before.get(node), scene.after.get(node)];
  const round = Number(/(?:in term|promised ballot) (\d+)/.exec(reason)?.[1]);
  if (round > 0) return was.round <= round && round <= is.round;
  if (scene.step.type === 'talk') return true;
  const [own, theirs] = cellsIn(reason);
  if (reason.includes('more up to date'))
    return (
      (holds(was, own) || holds(is, own) || was.snapshot === own.slot) &&
      (own.round - (theirs?.round ?? 0) || own.slot - theirs.slot) > 0
    );
  if (reason.includes('has no entry')) return !holds(was, own);
  if (reason.includes('lease')) return Boolean(was.memory.leaseGranted ?? was.memory.leaseHolder !== null);
  return reason === 'it leads' ? was.leads : true;
}

/** What may follow a list of servers, with the test for each of them. */
const OF_SERVERS = {
  append: [
    /^appends? (.*)/,
    (s, node, text) =>
      changes(s, node, text, (cell) => holds(s.after.get(node), cell) && !s.before.get(node)?.entries.has(cell.slot)),
  ],
  accept: [
    /^(?:accept|propose)s? (.*), in ballot (\d+)/,
    (s, node, text, round) =>
      changes(s, node, text, (cell) => holds(s.after.get(node), { ...cell, round: Number(round) })),
  ],
  replace: [
    /^replaces? (.*) with (.*)/,
    (s, node, text, other) =>
      changes(s, node, text, (cell) => {
        const { round, value } = s.after.get(node).entries.get(cell.slot);
        const isNamed = cell.round ? numbersIn(other).includes(round) : other.includes(value.split(/[ @]/)[1] ?? value);
        return holds(s.before.get(node), cell) && isNamed;
      }),
  ],
  delete: [
    /^deletes? (.*)/,
    (s, node, text) =>
      changes(s, node, text, (cell) => holds(s.before.get(node), cell) && !s.after.get(node).entries.has(cell.slot)),
  ],
  unchanged: [
    /^saves? no new/,
    (s, node) => [...s.after.get(node).entries.keys()].every((slot) => !hasChanged(s, node, slot)),
  ],
  commit: [
    /^commits? up to \w+ (\d+)/,
    (s, node, slot) => s.after.get(node).commit === Number(slot) && s.before.get(node).commit < slot,
  ],
  learn: [
    /^learns? (.*)/,
    (s, node, text) =>
      cellsIn(text).every(
        ({ slot, value = '' }) =>
          slot <= s.after.get(node).snapshot ||
          s.events.some(
            (one) => one.type === 'chosen' && one.node === node && one.slot === slot && one.value.endsWith(value),
          ),
      ),
  ],
  'already has': [
    /^already ha(?:s|ve) \w+ (\d+)$/,
    (s, node, slot) =>
      slot <= s.before.get(node).commit ||
      slot <= s.before.get(s.step.node).commit ||
      holds(s.before.get(node), { ...s.before.get(s.step.node).entries.get(Number(slot)), round: undefined }),
  ],
  vote: [
    /^votes? for n(\d+)(?: in term (\d+))?/,
    (s, node, id, term) =>
      term
        ? hasSent(
            s,
            node,
            (message, to) => message.type === 'vote' && message.term === Number(term) && to === Number(id),
          )
        : s.after.get(node).memory.choice.leader === Number(id),
  ],
  'pre-vote': [
    /^would vote for n(\d+)/,
    (s, node, id) => hasSent(s, node, ({ granted }, to) => granted && to === Number(id)),
  ],
  promise: [
    /^promises? ballot (\S+) to/,
    (s, node, text) =>
      hasSent(s, node, ({ type, ballot }) => type === 'promise' && `${ballot.round}.${ballot.node}` === text),
  ],
  refuse: [
    /^(?:refuse|reject)s?\b.*? because (.*)/,
    (s, node, reason) =>
      isReasonTrue(s, node, reason) &&
      (/lease|member|follows/.test(reason) ||
        hasSent(s, node, ({ type, granted }) => granted === false || type === 'refuse' || type === 'mismatch')),
  ],
  follow: [/^follows? n(\d+)/, (s, node, id) => s.after.get(node).memory.leader === Number(id)],
  lead: [
    /^leads in \w+ (\d+)/,
    (s, node, round) =>
      s.events.some((one) => one.type === 'lead' && one.on && one.node === node && one.rank.round === Number(round)),
  ],
  'no term began': [/^has .* so no \w+ began/, (s, node) => s.after.get(node).memory.mode === 'follower'],
  'not elected': [/^is not elected/, (s, node) => !s.after.get(node).leads],
  down: [/^(?:is|are) down$/, (s, node) => s.after.get(node).memory === null],
  answer: [
    /^answers c(\d+)’s .*?: (.*)/,
    (s, _, id, result) =>
      s.events.some(
        (one) =>
          one.type === 'return' && one.node === 15 + Number(id) && describeResult(JSON.parse(one.result)) === result,
      ),
  ],
};

/** Whether a majority has got the entry in its own rank, which decides it in all three protocols. */
function isDecided(scene, cell): boolean {
  const own = copies(scene, cell)
    .flatMap((disk) => disk.entries.get(cell.slot) ?? [])
    .filter(({ by, round }) => by === round);
  return own.some(({ round }) => 2 * own.filter((one) => one.round === round).length > scene.after.size);
}

const OF_ENTRIES = {
  uncommitted: [
    /^(?:Now )?(.*) (?:is|are) on a majority/,
    (s, cell) => 2 * copies(s, cell).length > s.after.size && !isDecided(s, cell),
  ],
  committed: [/^Now (.*) (?:is|are) (?:committed|chosen)/, (s, cell) => 2 * copies(s, cell).length > s.after.size],
};

/** Returns the false sentences, and the changes of which no sentence tells. Adds each kind of claim to `checked`. */
export function refute(given, outcome: string, checked: Set<string>): string[] {
  const scene = { ...given, told: new Set() };
  const sentences = outcome.split(/\.(?: |$)/);
  const refuted = sentences.filter((sentence) => {
    const [, subjects, rest] = /^(n\d+(?:(?:, | and )n\d+)*) (.*)/.exec(sentence) ?? [];
    for (const [kind, [pattern, test]] of Object.entries(
      subjects ? OF_SERVERS : scene.hasPlainMajority ? OF_ENTRIES : {},
    )) {
      const [whole, ...parts] = pattern.exec(rest ?? sentence) ?? [];
      if (whole === undefined) continue;
      checked.add(kind);
      if (subjects) return !nodesIn(subjects).every((node) => test(scene, node, ...parts));
      const cells = cellsIn(parts[0].toLowerCase());
      return cells.length === 0 || !cells.every((cell) => test(scene, cell));
    }
    return false;
  });
  for (const [node, disk] of scene.step.type === 'restart' ? [] : scene.after)
    for (const slot of new Set([...disk.entries.keys(), ...(scene.before.get(node)?.entries.keys() ?? [])]))
      if (slot > disk.snapshot && hasChanged(scene, node, slot) && !scene.told.has(`${node} ${slot}`))
        refuted.push(`nothing is said of slot ${slot} of n${node}`);
  const answers = scene.events.filter(({ type }) => type === 'return').length;
  if (sentences.filter((one) => / answers c\d/.test(one)).length !== answers) refuted.push('an answer is not told');
  return refuted;
}
