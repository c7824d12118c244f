/** Which guarantee a run's history is checked against: linearizability, unless the run imitates a system that promises less. */
import { requestTypeOf, type RunEvent } from '#cluster/events/events.ts';
import type { RunHeader } from '#cluster/setup/run.ts';
import type { NodeId } from '#protocols/kit/protocol.ts';
import type { WeakerGuarantee } from '#protocols/kit/system.ts';
import type { ReadMode } from '#protocols/log-service/operation.ts';
import { systemOf } from '#protocols/systems.ts';

export type GuaranteedRun = Pick<RunHeader, 'protocol' | 'presets' | 'config'>;

export interface SystemGuarantee extends WeakerGuarantee {
  /** The title of the system that gives it. */
  readonly system: string;
}

/** Follows how a run's reads are answered, since a command can change that, and a single request can ask for a mode. */
export class ReadModes {
  readonly guarantee: SystemGuarantee;
  /** Whether reads are local unless they ask for another mode. */
  isLocal: boolean;
  /** The mode that the current step's request asks for. */
  #asked: { readonly node: NodeId; readonly mode: ReadMode } | null = null;

  private constructor(guarantee: SystemGuarantee, isLocal: boolean) {
    this.guarantee = guarantee;
    this.isLocal = isLocal;
  }

  /** Returns null if all reads of the run must be linearizable, whatever their mode. */
  static of(run: GuaranteedRun): ReadModes | null {
    const system = systemOf(run);
    if (system?.guarantee === undefined) return null;
    return new ReadModes({ ...system.guarantee, system: system.title }, readsLocally(run.config));
  }

  fork(): ReadModes {
    const copy = new ReadModes(this.guarantee, this.isLocal);
    copy.#asked = this.#asked;
    return copy;
  }

  take(event: RunEvent): void {
    if (event.type === 'configure') this.isLocal = readsLocally(event.config);
    else if (event.type === 'request' && requestTypeOf(event) === 'operate') {
      const { reads } = JSON.parse(event.body) as { readonly reads?: ReadMode };
      this.#asked = reads === undefined ? null : { node: event.node, mode: reads };
    } else if (event.type === 'reply' || event.type === 'invoke') this.#asked = null;
  }

  /** The mode that the operation asks for which `node` invokes next; null if it leaves that to the servers. */
  askedBy(node: NodeId): ReadMode | null {
    return this.#asked?.node === node ? this.#asked.mode : null;
  }
}

function readsLocally(config: unknown): boolean {
  return (config as { readonly reads?: ReadMode }).reads === 'local';
}
