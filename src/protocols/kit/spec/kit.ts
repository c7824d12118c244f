/** The interface between a specification and `synod spec`. protocols/specifications.ts lists all specifications. */
import type { QuorumSystem } from '../votes/quorum.ts';
import type { Quorums, Specification } from './specification.ts';

/** The bounds of a search. Each specification has its own option names for them. */
export interface SpecScope {
  readonly voters: number;
  readonly values: number;
  /** The highest rank to explore. In a specification, a rank is a plain integer. */
  readonly rankMax: number;
  /** The maximum log length; 1 for protocols without a log. */
  readonly slots: number;
  readonly quorums: Quorums;
}

export interface SizeOption {
  readonly name: string;
  readonly usual: number;
  readonly min: number;
  readonly max: number;
  /** Returns the option's help text. @param takers names of the specifications that accept the option */
  help(takers: string): string;
  /** Explains why other specifications reject the option. @default no explanation */
  readonly only?: string;
}

/** A specification with one rule altered, to test that the model checker finds the bug. */
export interface SpecMutant<Rules> {
  readonly name: string;
  readonly meaning: string;
  /** True if the model checker must find a violation; false for a harmless control. */
  readonly broken: boolean;
  readonly rules: Partial<Rules>;
  /** Overrides the quorums of the search. */
  readonly quorums?: (scope: SpecScope) => Quorums;
}

export interface SpecKit<Rules = unknown> {
  readonly voter: string;
  readonly sizes: {
    readonly voters: SizeOption;
    readonly values: SizeOption;
    readonly rankMax: SizeOption;
    readonly slots?: SizeOption;
  };
  /**
   * Returns the error text for an unsupported option. The text is printed after the specification's name.
   * @default a text that names the specification that has the option
   */
  refusal?(option: string): string;
  /** Whether the specification provides `renamings` for symmetry reduction. @default false */
  readonly symmetric?: boolean;
  readonly mutants: readonly SpecMutant<Rules>[];
  /** Checks the bounds in combination. @throws ScopeError if each is valid but together they are too large */
  check?(scope: SpecScope): void;
  /** Describes each bound in the protocol's terms: `3 servers`, `terms 1 to 2`. */
  describe(scope: SpecScope, system: QuorumSystem): readonly string[];
  /** Builds the specification for the given bounds. @throws ScopeError if the bounds are invalid */
  build(scope: SpecScope, rules: Partial<Rules>): Specification;
}
