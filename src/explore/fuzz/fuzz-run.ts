/**
 * One run of the fuzzer, from its seed alone. Swarm style (Groce, Zhang, Eide, Chen and Regehr, *Swarm Testing*, 2012):
 * each run draws the cluster, the settings of the protocol, and *which* faults there are at all before it draws how
 * often they strike, for some bugs only show where one fault is rare or absent.
 *
 * Nothing is drawn that breaks what the protocol assumes, also where the protocol is broken on purpose: a violation is
 * then never the fault's, and what is harmless is never flagged.
 */
import { createHeader, type RunHeader } from '../../cluster/run.ts';
import type { AnyFuzzPlan } from '../../protocol/fuzz.ts';
import { createRandom, nextFloat, nextInteger, nextItem, type Random } from '../../protocol/random.ts';
import { protocolNamed } from '../../protocols/kits.ts';
import { fuzzPlanOf } from '../../protocols/proofs.ts';
import type { FuzzRequest } from '../job.ts';
import { HEALTHY_NETWORK, drawHealing } from './healing.ts';
import { drawProposals, lateProposals } from './draw-proposals.ts';
import { drawErasures, drawMembers, kindsOf } from './kinds.ts';
import type { LivenessPhase } from './liveness-phase.ts';
import { drawCommands, drawNetwork, drawTimes } from './swarm.ts';

export interface FuzzRun {
  /** All that is done to the run is in its script. */
  readonly header: RunHeader;
  /** Virtual time, µs; the run is over then. */
  readonly until: number;
  /** `null`: nothing is promised to happen in this run. */
  readonly liveness: LivenessPhase | null;
  /** Only these checks count; the run goes on where others fail. @default all */
  readonly only?: readonly string[];
}

/** Tells the draws of the fuzzer from those of the run itself, which has the same seed. */
const SEED_FUZZ = 0xf022;

/** Sizes of clusters, the likelier ones more often. */
const SIZES = [1, 2, 3, 3, 3, 3, 4, 5, 5, 5, 6, 7];
const COMMANDS_MAX = 24;

/** What is not drawn. */
type FuzzTarget = Pick<FuzzRequest, 'protocol' | 'mutant' | 'nodes' | 'only'>;

/**
 * The draws are the same whether the protocol is broken or not.
 * @throws ProtocolError when the fuzzer has no plan for the protocol.
 */
export function drawFuzzRun({ only, ...target }: FuzzTarget, seed: number): FuzzRun {
  return { ...drawRun(target, seed), ...(only !== undefined && { only }) };
}

function drawRun(target: FuzzTarget, seed: number): FuzzRun {
  const plan = fuzzPlanOf(target.protocol);
  const random = createRandom(seed, SEED_FUZZ);
  const header = drawHeader(random, plan, seed, target);
  const members = drawMembers(random, plan, header);
  const until = nextInteger(random, ...plan.duration(header.config));
  const times = drawTimes(random, until);
  const proposals = drawProposals(random, header, times);
  const faults = drawCommands(
    random,
    header,
    kindsOf(plan, header, members),
    nextInteger(random, 0, COMMANDS_MAX),
    times,
  );
  const erasures = members === 'erased' ? drawErasures(random, header, until) : [];
  const script = [...proposals.script, ...faults, ...erasures].sort((a, b) => a.at - b.at);
  const healed = members === 'open' ? null : drawHealing(random, plan, header, members, script, until);
  if (healed === null) return { header: { ...header, script }, until, liveness: null };
  const late = lateProposals(random, header, healed.liveness, proposals.slots);
  return {
    header: { ...header, script: [...script, ...healed.script, ...late] },
    until: healed.liveness.deadline,
    liveness: healed.liveness,
  };
}

function drawHeader(
  random: Random,
  plan: AnyFuzzPlan,
  seed: number,
  { protocol: name, mutant, nodes: given }: FuzzTarget,
): RunHeader {
  const protocol = protocolNamed(name);
  const drawn = nextItem(random, SIZES);
  const count = given ?? drawn;
  const nodes = Array.from({ length: count }, (_, i) => i + 1);
  const shape: unknown = plan.shape(random, nodes);
  const clients = protocol.clients > 0 ? nextItem(random, [1, 2, 2]) : 0;
  // What takes clients many operations to show has time to in a network that is quick and sound, until something is
  // done to it.
  const sound = clients > 0 && nextFloat(random) < 0.5;
  return createHeader(protocol, {
    nodes: count,
    ...(mutant !== null && { mutant }),
    ...(clients > 0 && { clients }),
    seed,
    network: sound ? HEALTHY_NETWORK : drawNetwork(random, plan.faults),
    ...(clients === 0 && { client: { enabled: false } }),
    config: plan.config(random, nodes, shape),
  });
}
