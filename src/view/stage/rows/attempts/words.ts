/** The words of the *Ballots* table: short ones for cells and headings, and sentences for tips and screen readers. */
import type { LossCause } from '#cluster/events/events.ts';
import type { Face } from '#protocols/kit/face/face.ts';
import { nameOf, type NodeId } from '#protocols/kit/protocol.ts';
import type { Phase } from '#protocols/kit/votes/quorum.ts';
import type { Rank } from '#protocols/kit/votes/rank.ts';
import { capital } from '#util/format.ts';
import type { AttemptCell, AttemptFacts, CastVote, PromiseFate } from '#view/model/attempts.ts';

export interface Wording {
  readonly face: Face;
  /** Formats a value for the place in which it stands. */
  shown(value: string): string;
  readonly isByHand: boolean;
  /** Whether a phase is named by its request alone: the table is narrow, or there is only one phase. */
  readonly isUnnumbered?: boolean;
  readonly lacksPhase1?: boolean;
}

/** The phases that have a column. */
export const phasesOf = ({ lacksPhase1 }: Wording): Phase[] => (lacksPhase1 ? [2] : [1, 2]);

const LOSSES: Readonly<Record<LossCause, readonly [word: string, clause: string]>> = {
  loss: ['lost', 'was lost'],
  cut: ['cut', 'was lost at a cut link'],
  dead: ['down', 'was lost, because its receiver was down'],
  corrupt: ['corrupted', 'was corrupted, and discarded'],
  queue: ['lost', 'was lost in a full queue'],
  dropped: ['dropped', 'was dropped by hand'],
  broken: ['lost', 'was lost with its connection'],
};

const UNHEARD: Partial<Record<PromiseFate, string>> = {
  late: 'late',
  abandoned: 'late',
  lost: 'unheard',
  unsent: 'unsent',
};

const voteText = ({ face, shown }: Wording, { rank, value }: CastVote): string =>
  `${shown(value)} in ${face.rank(rank).text}`;

/** Returns a cell's texts, longest first. */
export function cellTexts(wording: Wording, cell: AttemptCell): string[] {
  const { face, shown, isByHand } = wording;
  switch (cell.state) {
    case 'flying':
      return [isByHand ? 'Deliver' : 'on its way'];
    case 'saving':
      return ['saving'];
    case 'ignored':
      return [face.isOpaque ? 'no answer' : 'ignored'];
    case 'lost':
      return [`× ${LOSSES[cell.cause][0]}`];
    case 'refused':
      return [cell.rival === null ? 'refused' : `refused for ${face.rank(cell.rival).text}`];
    case 'voted': {
      const [{ held }, value] = [face.words, shown(cell.value)];
      const flaw = flawOf(cell) ?? (cell.isLate && 'late');
      return flaw ? [`${held} ${value}, ${flaw}`, `${value}, ${flaw}`] : [`${held} ${value}`, value];
    }
    case 'promised': {
      const remark = flawOf(cell) ?? (isByHand && cell.fate === 'flying' ? 'waits' : UNHEARD[cell.fate]);
      const after = remark === undefined ? '' : `, ${remark}`;
      if (cell.report === null || cell.report === 'unknown') return [`promised${after}`];
      const report = `reports ${voteText(wording, cell.report)}`;
      const vote = voteText(wording, cell.report);
      return [`promised, ${report}${after}`, report + after, ...(remark ? [`${remark}: ${vote}`] : [])];
    }
  }
}

function flawOf({ isSaved, isForgotten }: { isSaved: boolean; isForgotten: boolean }): string | undefined {
  return isForgotten ? 'forgotten' : isSaved ? undefined : 'not saved';
}

/** Whether the proposer had to take the value of a reported vote, and did. */
export function isForced({ bound, value }: AttemptFacts): boolean {
  return bound !== null && bound.value === value;
}

/** Returns the texts that follow the rank in a heading, longest first. */
export function headingTexts(wording: Wording, facts: AttemptFacts): string[] {
  const { face, shown } = wording;
  const { rank, wanted, value, bound, verdict, isGiven } = facts;
  const who = nameOf(rank.node);
  if (value === null) {
    if (isGiven) return ['promised before the run', 'before the run'];
    return [wanted === null ? `${who} asks for promises` : `${who} wants ${shown(wanted)}`];
  }
  const { chosen } = face.words;
  const end = { chosen: `: ${chosen}`, again: `: ${chosen} again`, conflict: `: ${chosen} too`, open: '' };
  const proposed = `${shown(value)}${end[verdict ?? 'open']}`;
  if (isGiven) return [`${who} proposed ${proposed}`];
  if (bound === null) return [`${who} proposes ${proposed}`];
  if (!isForced(facts)) return [`${who} ignores ${voteText(wording, bound)}, proposes ${proposed}`];
  const must = `must propose ${proposed}`;
  return [
    ...(wanted === null || wanted === value ? [] : [`${who} wanted ${shown(wanted)}, ${must}`]),
    `${who} ${must}`,
  ];
}

/** Returns the value that an attempt's rings stand for; empty if it has none. */
export function signText({ value, cells }: AttemptFacts, shown: Wording['shown']): string {
  return cells[1].some((cell) => cell?.state === 'voted') ? shown(value!) : '';
}

export function phaseText({ face: { words, phases }, isUnnumbered }: Wording, phase: Phase): string {
  const [title, request] = [words.phases[phase - 1]!.toLowerCase(), phases!.requests[phase - 1]!];
  const name = isUnnumbered ? request : `${title}: ${request}`;
  return phase === 1 && phases!.isShared ? `${name}, shared` : name;
}

const rankName = (face: Face, rank: Rank): string => `${face.words.rank} ${face.rank(rank).text}`;

export function attemptSentence({ face, shown }: Wording, facts: AttemptFacts, slotName: string): string {
  const { rank, wanted, value, bound, verdict, isGiven } = facts;
  const who = nameOf(rank.node);
  const start = `${capital(rankName(face, rank))} of ${slotName}${isGiven ? ', from before the run' : ''}`;
  if (value === null)
    return `${start}: ${who} ${wanted === null ? 'has' : `wants ${shown(wanted)}, but has`} proposed nothing in it.`;
  const vote = bound && `${nameOf(bound.voter)}’s vote for ${shown(bound.value)} in ${rankName(face, bound.rank)}`;
  const wantedClause = wanted === null || wanted === value ? '' : `wanted ${shown(wanted)}, but `;
  const action =
    vote === null
      ? `proposes ${shown(value)}`
      : isForced(facts)
        ? `${wantedClause}must propose ${shown(value)}: the highest vote that it heard of is ${vote}`
        : `proposes ${shown(value)}, although it heard of ${vote}`;
  const { chosen } = face.words;
  const end = {
    chosen: ` A quorum voted for it here, so it is ${chosen}.`,
    again: ` It was ${chosen} in another ${face.words.rank}, and has a quorum here too.`,
    conflict: ` A quorum voted for it here, so a second value is ${chosen}.`,
  };
  return `${start}: ${who} ${action}.${verdict === null ? '' : end[verdict]}`;
}

export interface CellSubject {
  readonly facts: AttemptFacts;
  readonly phase: Phase;
  readonly voter: NodeId;
}

export function cellSentence({ face, shown, lacksPhase1 }: Wording, { facts, phase, voter }: CellSubject): string {
  const cell = facts.cells[phase - 1]![voter];
  const [who, proposer] = [nameOf(voter), nameOf(facts.rank.node)];
  const request = `${face.phases!.requests[phase - 1]} ${face.rank(facts.rank).text}`;
  const start = lacksPhase1 ? '' : `${face.words.phases[phase - 1]}: `;
  const tooLate = `reached ${proposer} after it had given up this ${face.words.rank}`;
  switch (cell?.state) {
    case undefined:
      return `${start}no ${request} to ${who} is on record.`;
    case 'flying':
      return `${start}${request} has not reached ${who} yet.`;
    case 'lost':
      return `${start}${request} to ${who} ${LOSSES[cell.cause][1]}.`;
    case 'saving':
      return `${start}${request} has reached ${who}, which waits for its disk.`;
    case 'ignored':
      if (face.isOpaque) return `${start}${request} has reached ${who}, which has sent no labelled answer.`;
      return `${start}${who} ignored ${request}${cell.isRepeat ? `, having promised that ${face.words.rank} already` : ''}.`;
    case 'refused': {
      const how = cell.isSilent ? ', without a reply' : '';
      return `${start}${who} refused ${request}${how}${cell.rival ? `: it had promised ${rankName(face, cell.rival)}` : ''}.`;
    }
    case 'voted': {
      const late = cell.isLate ? ` The vote ${tooLate}, and counts all the same.` : '';
      return `${start}${who} ${face.words.held} ${shown(cell.value)} in ${rankName(face, facts.rank)}.${late}${flawSentence(cell)}`;
    }
    case 'promised': {
      const { report, fate, cause } = cell;
      const vote =
        report === 'unknown'
          ? ''
          : `, and reported ${report ? `its vote for ${shown(report.value)} in ${rankName(face, report.rank)}` : 'no vote'}`;
      const fates: Record<PromiseFate, string> = {
        used: face.isOpaque
          ? ` The promise reached ${proposer} before it proposed.`
          : ` ${proposer} used this promise.`,
        heard: ` The promise reached ${proposer}.`,
        late: ` The promise reached ${proposer} after it had proposed.`,
        abandoned: ` The promise ${tooLate}.`,
        flying: ` The promise has not reached ${proposer} yet.`,
        lost: ` The promise ${cause && LOSSES[cause][1]}.`,
        unsent: ` ${proposer} has not had the whole promise, and none of it is on its way.`,
        given: '',
      };
      return `${start}${who} promised ${rankName(face, facts.rank)}${vote}.${fates[fate]}${flawSentence(cell)}`;
    }
  }
}

function flawSentence({ isSaved, isForgotten }: { isSaved: boolean; isForgotten: boolean }): string {
  return isForgotten ? ' It has lost that since.' : isSaved ? '' : ' It has not saved that.';
}
