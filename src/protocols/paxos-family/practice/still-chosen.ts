/** Which values can still be chosen? The exact analysis answers it. */
import { listText, nodeList } from '../../../kit/face/listing.ts';
import { distinctFrom, type PracticeOption, type PracticeQuestion, type PracticeScene } from '../../../kit/practice.ts';
import { majorityOf } from '../../../kit/votes/quorum.ts';
import { formatBallot, sameBallot } from '../ballot.ts';
import { inQuestionState, reportText, valueName, type AskedSlot } from './slot.ts';
import { boundValueOf, commonestOf, GAP_FILLER, islandsOf, keyOf, nodesOf, proposerIn, quorumsOf } from './votes.ts';
import { valuesOf, votesOf, type SlotAcceptor } from './votes.ts';

/** The values that can be chosen; null for any. */
type Choice = readonly string[] | null;

export function whatCanBeChosen(asked: AskedSlot, { exact, random, isNew }: PracticeScene): PracticeQuestion[] {
  const { acceptors, slot, place } = asked;
  const voted = valuesOf(acceptors);
  const hasGap = acceptors.some(({ vote, hasLaterVote }) => vote === null && hasLaterVote);
  const values = [...new Set([...voted, ...(hasGap ? [GAP_FILLER] : [])])];
  const outcomes = values.length < 2 || !isNew(keyOf(acceptors)) ? null : exact.outcomes(slot);
  if (outcomes === null) return [];
  const possible = outcomes.known.map(({ value }) => value);
  const truth = outcomes.isFree ? null : possible;
  const quorums = quorumsOf(acceptors, random);
  const quorumFor = (value: string | null) => quorums.find((quorum) => boundValueOf(quorum) === value)!;
  // The least expected outcome is played. If only one is possible, the majority that knows least about it tries.
  const played = truth === null ? null : values.findLast((value) => truth.includes(value))!;
  const excluded = truth === null ? [] : voted.filter((value) => !truth.includes(value));

  /** A fact of this state that the choice contradicts. It is brief where the explanation gives the reason. */
  function counterexample(choice: Choice): string {
    if (choice === null) return excluded.length > 0 ? notFreeText(asked) : `Here no new ${asked.noun} could be chosen.`;
    if (truth === null) return `Here a new ${asked.noun} could still be chosen.`;
    const missing = truth.find((value) => !choice.includes(value));
    if (missing === played) return `This answer leaves out ${valueName(missing!)}.`;
    if (missing !== undefined) return reportText(asked, quorumFor(missing));
    const extra = choice.filter((value) => !truth.includes(value));
    if (!extra.some((value) => voted.includes(value)))
      return 'Every majority held a vote in this slot, so it was no gap.';
    return `Here ${orList(extra.map(valueName))} could no longer be chosen.`;
  }
  const optionOf = (choice: Choice) => optionFor(choice, values, asked);
  const right = optionOf(truth);
  const wrong = misconceptionsOf(asked, values)
    .filter(([choice]) => optionOf(choice).text !== right.text)
    .map(([choice, correction]) => ({ ...optionOf(choice), why: `${correction} ${counterexample(choice)}` }));

  const votesFor = (quorum: readonly SlotAcceptor[]) => quorum.filter(({ vote }) => vote?.value === played).length;
  const [quorum] = quorums.filter((one) => boundValueOf(one) === played).sort((a, b) => votesFor(a) - votesFor(b));
  const others = possible.filter((value) => value !== played).map(valueName);
  const commonest = commonestOf(acceptors);
  return [
    {
      key: keyOf(acceptors),
      interest: Number(commonest !== null && String(truth) !== commonest),
      say: `${asked.setting} ${asked.whatCanBeChosen}`,
      hint: 'Try different majorities for phase 1, and see what each one reports.',
      point: asked.point,
      right,
      wrong: distinctFrom(right, wrong),
      explain: [
        inQuestionState(reportText(asked, quorum!)),
        others.length > 0 ? `Other majorities led to ${orList(others)}.` : chosenText(acceptors),
        excluded.length > 0 ? ruledOutText(excluded) : truth === null ? '' : notFreeText(asked),
      ]
        .filter((sentence) => sentence !== '')
        .join(' '),
      way: {
        stages: [
          [{ type: 'partition', groups: islandsOf(acceptors, quorum!) }],
          ...asked.propose(proposerIn(quorum!), nodesOf(quorum!)),
        ],
        until: `${quorum!.length} nodes accept${place}`,
        expect:
          played === null
            ? values.map((value) => `never a node accepts ${value}${place}`)
            : [`${quorum!.length} nodes accept ${played}${place}`],
      },
    },
  ];
}

/** What each misconception takes for possible, with its correction. */
function misconceptionsOf(
  { acceptors, noun, proposer }: AskedSlot,
  values: readonly string[],
): (readonly [Choice, string])[] {
  const voted = valuesOf(acceptors);
  const commonest = commonestOf(acceptors);
  const count = acceptors.filter(({ vote }) => vote?.value === commonest).length;
  const counting =
    count >= majorityOf(acceptors.length)
      ? `Votes in different ballots do not add up: only a majority in one ballot chooses a ${noun}.`
      : 'Having the most votes decides nothing.';
  return [
    ...(commonest === null ? [] : [[[commonest], counting] as const]),
    [voted.slice(0, 1), `The highest vote binds only a ${proposer} that hears of it.`],
    [voted, `The possible ${noun}s are not simply those on the disks: it depends on what a majority reports.`],
    [null, `A ${proposer} is not free just because nobody has learned a ${noun}.`],
    [
      [votesOf(acceptors).at(-1)!.value],
      'The first vote does not bind an acceptor: it can vote again in a higher ballot.',
    ],
    [values, 'The votes and gaps on the disks do not settle it: it depends on what a whole majority reports.'],
  ];
}

function optionFor(choice: Choice, values: readonly string[], { place, noun }: AskedSlot): PracticeOption {
  const chosen = `be chosen${place}`;
  if (choice === null)
    return { text: `Any ${noun}`, size: values.length + 1, form: 'any', expect: [`a new value can ${chosen}`] };
  // Alphabetical order says nothing about the ballots.
  const names = [
    ...choice.filter((value) => value !== GAP_FILLER).sort(),
    ...choice.filter((value) => value === GAP_FILLER),
  ];
  return {
    text: `Only ${orList(names.map(valueName))}`,
    size: choice.length,
    form: `${choice.length}${choice.includes(GAP_FILLER) ? ' with a no-op' : ''}`,
    expect: [
      ...values.map((value) => `${value} ${choice.includes(value) ? 'can' : 'cannot'} ${chosen}`),
      `no new value can ${chosen}`,
    ],
  };
}

function orList(names: readonly string[]): string {
  return listText(names).replace(' and ', ' or ');
}

/** Empty unless a majority holds one ballot's vote. */
function chosenText(acceptors: readonly SlotAcceptor[]): string {
  for (const { ballot } of votesOf(acceptors)) {
    const holders = acceptors.filter(({ vote }) => vote !== null && sameBallot(vote.ballot, ballot));
    if (holders.length >= majorityOf(acceptors.length))
      return `It was chosen already: ${nodeList(nodesOf(holders))} had accepted it in ballot ${formatBallot(ballot)}.`;
  }
  return '';
}

function ruledOutText(excluded: readonly string[]): string {
  return `Every majority that held ${orList(excluded.map(valueName))} also held a higher vote for something else.`;
}

function notFreeText({ acceptors, noun }: AskedSlot): string {
  const unvoted = acceptors.filter(({ vote }) => vote === null).length;
  const where = unvoted < majorityOf(acceptors.length) ? '' : ' in this slot or a later one';
  return `Every majority held a vote${where}, so no new ${noun} could be proposed.`;
}
