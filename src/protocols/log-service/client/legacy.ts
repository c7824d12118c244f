/** The faulty rules of clients in engines 3 and 4, kept so that their runs replay exactly. */
import { ENGINE_LOG_RULES } from '#protocols/kit/engine.ts';

const RULES = {
  /** Old clients always retried with the next server, even if it kept redirecting them to a dead leader. */
  mayBeLooping: false,
} as const;

/** The rules that an old run follows instead of the current ones; `null` in new runs. */
export function legacy({ engine }: { readonly engine: number }): typeof RULES | null {
  return engine < ENGINE_LOG_RULES ? RULES : null;
}
