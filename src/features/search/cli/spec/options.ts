import { listText } from '#protocols/kit/face/listing.ts';
import { checkQuorum, type QuorumSystem } from '#protocols/kit/votes/quorum.ts';
import type { SizeOption, SpecScope } from '#protocols/kit/spec/kit.ts';
import { quorumsOf } from '#protocols/kit/spec/quorums.ts';
import { ScopeError, type Specification } from '#protocols/kit/spec/specification.ts';
import { matchProtocol } from '#protocols/kits.ts';
import { mutantsOf, specKitOf, specNames, specOf, type SpecName } from '#protocols/specifications.ts';
import { nodesOf } from '#scenario/schema.ts';
import { asOption, choice, count, scenarioField, text, UsageError } from '#session/terminal/options/values.ts';
import { flag, option, type RequestOf } from '#session/terminal/options/declare.ts';
import { mutantOf, searchOptions } from '#session/terminal/options/shared.ts';
import { declareCommand } from '#session/terminal/options/parser.ts';

const sizesOf = (name: SpecName): readonly SizeOption[] => Object.values(specKitOf(name).sizes);
const takes = (name: SpecName, size: SizeOption): boolean => sizesOf(name).some((own) => own.name === size.name);
const takersOf = (size: SizeOption): string => listText(specNames.filter((name) => takes(name, size)));
const symmetric = listText(specNames.filter((name) => specKitOf(name).symmetric === true));

const sizes = specNames
  .flatMap(sizesOf)
  .filter((size, index, all) => all.findIndex(({ name }) => name === size.name) === index);
const mutantNames = [...new Set(specNames.flatMap((name) => mutantsOf(name).map((one) => one.name)))];

export const specCommand = declareCommand(
  {
    name: 'spec',
    summary: 'Search every state of a specification',
    details: 'It prints the number of states, and the shortest path to a violation.',
    operand: { syntax: '<NAME>', value: choice(specNames, matchProtocol), help: 'the specification' },
    options: {
      ...searchOptions,
      quick: flag('changes nothing: the default scopes end within seconds'),
      // A search that reaches the default limit needs a few GB of memory, at about 30 bytes per state.
      states: option(count(1, 1_000_000_000), 'give up after N states', 50_000_000),
      ...Object.fromEntries(sizes.map((size) => [size.name, option(text('N'), size.help(takersOf(size)))])),
      q1: option(text('N'), 'size of a phase-1 quorum; by default a majority'),
      q2: option(text('N'), 'size of a phase-2 quorum; by default a majority'),
      quorum: option(
        scenarioField('quorum', 'a quorum system'),
        'any quorum system, as in a scenario: {"type":"grid","rows":2,"columns":2}',
      ),
      mutant: option(text('NAME', mutantNames), `break one rule on purpose; one of ${mutantNames.join(', ')}`),
      symmetry: flag(`merge states that differ only in names; ${symmetric} only`),
    },
    examples: [`synod spec ${specNames[0]}`, `synod spec ${specNames[0]} --q1 1 --q2 2`],
  },
  (given, [operand]) => {
    const name = operand as SpecName;
    const kit = specKitOf(name);
    const typed: Readonly<Record<string, unknown>> = given;
    const foreign = sizes.find((size) => typed[size.name] !== null && !takes(name, size));
    if (foreign !== undefined) throw new UsageError(refusalOf(name, foreign));
    const size = ({ name: key, usual, min, max }: SizeOption): number =>
      count(min, max).parse(String(typed[key] ?? usual), `--${key}`);
    const voters = size(kit.sizes.voters);
    const system = systemOf(given, voters, kit.voter);
    const scope: SpecScope = {
      voters,
      values: size(kit.sizes.values),
      rankMax: size(kit.sizes.rankMax),
      slots: kit.sizes.slots === undefined ? 1 : size(kit.sizes.slots),
      quorums: quorumsOf(system, voters),
    };
    try {
      kit.check?.(scope);
    } catch (error) {
      throw error instanceof ScopeError ? new UsageError(error.message) : error;
    }
    const { states, symmetry, json, seconds, requireComplete } = given;
    if (symmetry && kit.symmetric !== true) throw new UsageError(`--symmetry is for ${symmetric}`);
    const mutant = mutantOf(name, given.mutant, mutantsOf(name));
    const only = given.only && propertiesOf(specOf(name, scope, mutant), given.only);
    return { type: 'spec', name, scope, system, mutant, only, states, symmetry, json, seconds, requireComplete };
  },
);

export type SpecOptions = RequestOf<typeof specCommand>;

function refusalOf(name: SpecName, size: SizeOption): string {
  const own = specKitOf(name).refusal?.(size.name);
  if (own !== undefined) return `${name} ${own}`;
  return `--${size.name} is for ${takersOf(size)}${size.only === undefined ? '' : `: ${size.only}`}`;
}

function systemOf(
  { q1, q2, quorum }: { q1: string | null; q2: string | null; quorum: object | null },
  voters: number,
  voter: string,
): QuorumSystem {
  if (q1 === null && q2 === null)
    return asOption(() => checkQuorum('quorum', quorum ?? undefined, nodesOf(voters), voter));
  if (quorum !== null) throw new UsageError('--quorum cannot be given together with --q1 and --q2');
  if (q1 === null || q2 === null) throw new UsageError('--q1 and --q2 must be given together');
  return { type: 'counted', phase1: count(1, voters).parse(q1, '--q1'), phase2: count(1, voters).parse(q2, '--q2') };
}

function propertiesOf({ invariants, steps }: Specification, given: readonly string[]): string[] {
  const property = choice([...invariants, ...steps].map(({ name }) => name));
  return given.map((name) => property.parse(name, '--only'));
}
