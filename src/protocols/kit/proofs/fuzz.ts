/**
 * A protocol's description for the fuzzer (explore/fuzz): how to draw random settings and requests, under which
 * conditions the protocol must make progress, and how long that may take.
 */
import type { NodeId } from '../protocol.ts';
import type { Random } from '#util/random.ts';

export interface FuzzProfile<Config, Shape> {
  /** Makes the fuzzer's first random choices, from which it later builds the protocol's configuration. */
  shape(random: Random, nodes: readonly NodeId[]): Shape;
  /** Draws a random configuration under which the protocol's guarantees hold. */
  config(random: Random, nodes: readonly NodeId[], shape: Shape): object;
  /** Draws settings to change in the middle of a run. @default no changes */
  reconfigure?(random: Random): object;
  /** Link faults added after engine 3 that the basic fuzz plan also draws. The full plan draws all. @default none */
  readonly faults?: readonly string[];
  /** The fuzzer may send these requests to a server at any time. */
  readonly requests?: { readonly [name: string]: object };
  /** The message with which a leader tells its successor to take over, after a `transfer` request. @default none */
  readonly transferMessage?: string;
  /** Minimum and maximum duration of fault injection, µs. */
  duration(config: Config): readonly [least: number, most: number];
  /** Whether safety depends on clocks and timers, so that the fuzzer must not disturb them. @default false */
  timed?(config: Config): boolean;
  /** Whether the servers in `core` can make progress alone, if they are up and connected. */
  suffices(config: Config, nodes: readonly NodeId[], core: readonly NodeId[]): boolean;
  /**
   * The two-way links needed for progress among the servers that are up after healing. `all`: every pair is linked.
   * `one`: one server is linked to all the others. `all, and no others`: every pair is linked, and the remaining
   * servers are cut off. `null` if progress is never guaranteed.
   */
  links(config: Config): 'all' | 'one' | 'all, and no others' | null;
  /**
   * Whether a proposer that cannot reach a quorum can preempt the others for ever. Progress is then not required in a
   * slot in which such a server keeps proposing to the connected servers. @default false
   */
  readonly preemptible?: boolean;
  /** Whether a local read is never older than what its client has seen. @default false */
  readonly readsOwnWrites?: boolean;
  /** The fields of `config` that are still drawn at random in runs that keep the default timers; at least one. */
  readonly features: readonly string[];
  /** How long a server waits before it suspects a failure, µs. The fuzzer scales fault timing by it. */
  timeout(config: Config): number;
  /** In a leaderless protocol, the expected decision for an uncontested proposal without faults. @default `value` */
  outcome?(config: Config, value: string): string;
  /** How many messages the servers exchange for one decision when nothing fails, without heartbeats. */
  messagesPerDecision(servers: number): number;
  /** Time limit for completing all requests on a healthy network, µs. */
  patience(config: Config, actors: number): number;
}

export type AnyFuzzProfile = FuzzProfile<any, any>;
