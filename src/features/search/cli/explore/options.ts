import type { ExploreRequest } from '#features/search/job.ts';
import { VALUES } from '#features/search/explore/values.ts';
import { PROTOCOL_DEFAULT } from '#protocols/default.ts';
import { matchProtocol, protocolNamed } from '#protocols/kits.ts';
import { explorable, searchedChecks, searchOf } from '#protocols/proofs.ts';
import { configFromUnits } from '#scenario/units.ts';
import { matchName } from '#util/spelling.ts';
import { choice, count, folder, scenarioField, UsageError } from '#session/terminal/options/values.ts';
import { flag, option, requirement, type RequestOf } from '#session/terminal/options/declare.ts';
import {
  branch,
  cluster,
  fileOrStory,
  mutant,
  mutantOf,
  savedRun,
  searchOptions,
} from '#session/terminal/options/shared.ts';
import { declareCommand } from '#session/terminal/options/parser.ts';

/**
 * The name of the option for the highest round number. Every protocol uses this name, because it has already been
 * released.
 */
const ROUNDS = 'max-ballot';

export const exploreCommand = declareCommand(
  {
    name: 'explore',
    summary: "Search every state of a protocol's code in a small cluster",
    details:
      'Messages arrive in any order, twice or never; timers fire and nodes crash at any moment. It prints the shortest path to a violation. Begin with --quick: the default scope takes minutes. A search that gives up exits with 7.',
    options: {
      protocol: option(choice(explorable, matchProtocol), 'protocol to search', PROTOCOL_DEFAULT),
      ...searchOptions,
      ...requirement('requireEvidence', 'a scope in which nothing is ever decided'),
      // The default limit needs well under 1 GB of memory, at about 50 bytes per state.
      states: option(count(1, 500_000_000), 'give up after N states', 10_000_000),
      nodes: option(count(1, 5), 'number of servers', 3),
      proposers: option(count(1, 5), 'servers that propose or campaign; by default 2'),
      values: option(count(1, VALUES.length), 'values to propose; by default one per proposer'),
      [ROUNDS]: option(count(1, 4), 'highest round, term or epoch', 2),
      crashes: option(count(0, 3), 'crashes of all nodes together', 1),
      mutant,
      config: option(
        scenarioField('config', 'an object'),
        `settings of the protocol, ${searchOf(PROTOCOL_DEFAULT).configHelp?.join(' ') ?? 'as in a scenario'}`,
      ),
      noSymmetry: flag('tell interchangeable nodes and values apart'),
      noReduction: flag('try independent steps in every order'),
      from: option(fileOrStory, `start at the end of ${savedRun.help}`),
      branch,
      cluster,
      out: option(folder, 'save a finding in DIR, as a run and as a scenario'),
    },
    examples: [
      'synod explore --quick',
      `synod explore --quick --protocol ${explorable.at(-1)}`,
      'synod explore --crashes 2 --seconds 60 --no-require-complete',
    ],
  },
  (given, _operands, isGiven) => {
    const { protocol, from, only, config, out, json, requireComplete, requireEvidence } = given;
    if (from !== null && given.mutant !== null)
      throw new UsageError('--mutant cannot be used with --from: the saved run sets the mutant');
    if (from === null && given.cluster !== null) throw new UsageError('--cluster: name a saved comparison with --from');
    if (from === null && given.branch !== null) throw new UsageError('--branch: only the run of --from has branches');
    const quick = given.quick ? searchOf(protocol).quick : null;
    const nodes = quick === null || isGiven('nodes') ? given.nodes : quick.nodes;
    const proposers = count(1, nodes).parse(String(given.proposers ?? Math.min(2, nodes)), '--proposers');
    const request: Omit<ExploreRequest, 'from'> = {
      type: 'explore',
      protocol,
      mutant: mutantOf(protocol, given.mutant),
      nodes,
      proposers,
      values: given.values ?? quick?.values ?? proposers,
      rounds: quick === null || isGiven(ROUNDS) ? given[ROUNDS] : quick.rounds,
      crashes: quick === null || isGiven('crashes') ? given.crashes : 0,
      statesMax: given.states,
      symmetry: !given.noSymmetry,
      reduction: !given.noReduction,
      ...(only !== null && { only: only.map((name) => matchName(name, explorable.flatMap(searchedChecks)) ?? name) }),
      ...(config !== null && { config: configFromUnits(config, protocolNamed(protocol)) }),
    };
    return {
      type: 'explore',
      request,
      from,
      branch: given.branch,
      cluster: given.cluster,
      out,
      json,
      seconds: given.seconds,
      requireComplete,
      requireEvidence,
    };
  },
);

export type ExploreOptions = RequestOf<typeof exploreCommand>;
