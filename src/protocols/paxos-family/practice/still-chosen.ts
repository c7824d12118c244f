/** Which values can still be chosen? Those that some majority makes a proposer send. */
import { orList, nodeList } from '#protocols/kit/face/listing.ts';
import {
  distinctFrom,
  type PracticeOption,
  type PracticeQuestion,
  type QuestionKind,
} from '#protocols/kit/practice.ts';
import { combinations } from '#protocols/kit/reachability.ts';
import { majorityOf } from '#protocols/kit/votes/quorum.ts';
import { shuffled, type Random } from '#util/random.ts';
import { compareBallots, formatBallot, sameBallot } from '../ballot.ts';
import type { Beliefs } from './misconceptions.ts';
import { inQuestionState, reportText, valueName, type AskedSlot, type SlotSource } from './slot.ts';
import { boundValueOf, chosenVote, commonestOf, GAP_FILLER, holdersOf, islandsOf, keyOf, nodesOf } from './votes.ts';
import { proposerIn, quorumsOf, valuesOf, votesOf, type SlotAcceptor } from './votes.ts';

/** The values that can be chosen; null for any. */
type Choice = readonly string[] | null;

type Belief = readonly [(acceptors: readonly SlotAcceptor[]) => Choice, correction: (asked: AskedSlot) => string];

const beliefs: Beliefs<Belief> = {
  'most-votes-win': [
    (acceptors) => [commonestOf(acceptors)!],
    ({ acceptors, noun }) =>
      holdersOf(acceptors, commonestOf(acceptors)!).length >= majorityOf(acceptors.length)
        ? `Votes in different ballots are not counted together: only a majority in one ballot chooses a ${noun}.`
        : 'The number of votes matters only if they are a majority in one ballot.',
  ],
  'highest-vote-wins': [
    (acceptors) => valuesOf(acceptors).slice(0, 1),
    ({ proposer }) => `A ${proposer} adopts the highest vote only if it hears of it.`,
  ],
  'any-vote-can-win': [
    valuesOf,
    ({ noun }) => `The possible ${noun}s are not simply those on the disks: it depends on what a majority reports.`,
  ],
  'free-until-chosen': [
    (acceptors) => (chosenVote(acceptors) === undefined ? null : possibleIn(acceptors)),
    ({ proposer, noun }) => `A ${proposer} must adopt a reported vote even if no ${noun} has a majority in one ballot.`,
  ],
  'first-vote-wins': [
    (acceptors) => [votesOf(acceptors).at(-1)!.value],
    () => 'An acceptor’s first vote is not final: it can vote again in a higher ballot.',
  ],
};
const logBeliefs: Beliefs<Belief> = {
  ...beliefs,
  'gap-becomes-no-op': [
    (acceptors) => {
      const possible = possibleIn(acceptors);
      return possible && withGap(possible, acceptors);
    },
    () => 'One server’s gap does not allow a no-op: it depends on what a whole majority reports.',
  ],
};

function withGap(values: readonly string[], acceptors: readonly SlotAcceptor[]): readonly string[] {
  const hasGap = acceptors.some(({ vote, hasLaterVote }) => vote === null && hasLaterVote);
  return hasGap && !values.includes(GAP_FILLER) ? [...values, GAP_FILLER] : values;
}

function possibleIn(acceptors: readonly SlotAcceptor[]): Choice {
  const isMajority = (fits: (one: SlotAcceptor) => boolean) =>
    acceptors.filter(fits).length >= majorityOf(acceptors.length);
  if (isMajority(({ vote, hasLaterVote }) => vote === null && !hasLaterVote)) return null;
  const reported = valuesOf(
    acceptors.filter(
      ({ vote: own }) =>
        own !== null && isMajority(({ vote }) => vote === null || compareBallots(vote.ballot, own.ballot) <= 0),
    ),
  );
  return isMajority(({ vote }) => vote === null) ? withGap(reported, acceptors) : reported;
}

const isSame = (a: Choice, b: Choice): boolean =>
  a?.length === b?.length && (a ?? []).every((value) => b!.includes(value));
const formOf = (choice: Choice): string =>
  choice === null ? 'any' : `${choice.length}${choice.includes(GAP_FILLER) ? ' with a no-op' : ''}`;

export function whatCanBeChosen({ sizes, hasLog, sample }: SlotSource): QuestionKind {
  const known = hasLog ? logBeliefs : beliefs;
  return {
    misconceptions: Object.keys(known),
    sizes,
    draft: (dice, nodes) =>
      sample(dice, nodes).flatMap((asked) => {
        const { acceptors } = asked;
        if (withGap(valuesOf(acceptors), acceptors).length < 2) return [];
        const truth = possibleIn(acceptors);
        return {
          key: () => keyOf(acceptors),
          form: formOf(truth),
          catches: Object.values(known).map(([belief]) => !isSame(belief(acceptors), truth)),
          write: ({ random }) => questionAbout(asked, truth, Object.values(known), random),
        };
      }),
  };
}

function questionAbout(asked: AskedSlot, truth: Choice, known: readonly Belief[], random: Random): PracticeQuestion {
  const { acceptors, place } = asked;
  const voted = valuesOf(acceptors);
  const values = withGap(voted, acceptors);
  const possible = truth ?? voted;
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
    if (missing === played) return `This answer is missing ${valueName(missing!)}.`;
    if (missing !== undefined) return reportText(asked, quorumFor(missing));
    const extra = choice.filter((value) => !truth.includes(value));
    if (!extra.some((value) => voted.includes(value)))
      return 'Every majority held a vote in this slot, so it was no gap.';
    return `Here ${orList(extra.map(valueName))} could no longer be chosen.`;
  }
  const optionOf = (choice: Choice) => optionFor(choice, values, asked);
  const right = optionOf(truth);
  const believed = known.map(([belief]) => belief(acceptors));
  // The misconceptions' answers all resemble the right one, which would stand out in their middle.
  const lookAlikes = shuffled(
    random,
    [1, 2, 3].flatMap((size) => [...combinations(values, size)]),
  )
    .filter((choice) => ![truth, ...believed].some((other) => isSame(choice, other)))
    .slice(0, 2);
  const wrong = [...believed, ...lookAlikes].flatMap((choice, at) =>
    isSame(choice, truth)
      ? []
      : { ...optionOf(choice), why: `${known[at]?.[1](asked) ?? ''} ${counterexample(choice)}`.trim() },
  );

  const votesFor = (quorum: readonly SlotAcceptor[]) => quorum.filter(({ vote }) => vote?.value === played).length;
  const [quorum] = quorums.filter((one) => boundValueOf(one) === played).sort((a, b) => votesFor(a) - votesFor(b));
  const others = possible.filter((value) => value !== played).map(valueName);
  return {
    given: asked.given(),
    say: `${asked.setting} ${asked.whatCanBeChosen}`,
    hint: 'Try different majorities for phase 1, and see what each one reports.',
    point: asked.point,
    right,
    wrong: distinctFrom(right, wrong),
    believed: believed.map((choice) => optionOf(choice).text),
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
  };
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
    form: formOf(choice),
    expect: [
      ...values.map((value) => `${value} ${choice.includes(value) ? 'can' : 'cannot'} ${chosen}`),
      `no new value can ${chosen}`,
    ],
  };
}

/** Empty unless a majority holds one ballot's vote. */
function chosenText(acceptors: readonly SlotAcceptor[]): string {
  const chosen = chosenVote(acceptors);
  if (chosen === undefined) return '';
  const holders = acceptors.filter(({ vote }) => vote !== null && sameBallot(vote.ballot, chosen.ballot));
  return `It was chosen already: ${nodeList(nodesOf(holders))} had accepted it in ballot ${formatBallot(chosen.ballot)}.`;
}

function ruledOutText(excluded: readonly string[]): string {
  return `Every majority that held ${orList(excluded.map(valueName))} also held a higher vote for something else.`;
}

function notFreeText({ acceptors, noun }: AskedSlot): string {
  const unvoted = acceptors.filter(({ vote }) => vote === null).length;
  const where = unvoted < majorityOf(acceptors.length) ? '' : ' in this slot or a later one';
  return `Every majority held a vote${where}, so no new ${noun} could be proposed.`;
}
