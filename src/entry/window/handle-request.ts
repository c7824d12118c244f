import type * as z from 'zod';
import { windowRequests, type WindowChannel, type WindowResults } from './contract.ts';
import type { IpcResult } from '#session/contract/contract.ts';
import { schemaProblems, problemText } from '#cluster/commands/schema-problems.ts';
import { Refusal } from '#util/refusal.ts';
import { computerFailure } from '#util/system/computer-failures.ts';
import type { Handlers } from '#session/contract/channels.ts';

export type RequestHandlers = Handlers<typeof windowRequests, WindowResults>;

/** Validates the argument and runs the handler. Never rejects. */
export async function handleRequest<C extends WindowChannel>(
  handlers: RequestHandlers,
  channel: C,
  argument: unknown,
  report: (error: unknown) => void,
): Promise<IpcResult<WindowResults[C]>> {
  const schema: z.ZodType<z.output<(typeof windowRequests)[C]>> = windowRequests[channel] as never;
  try {
    const parsed = schema.safeParse(argument);
    if (!parsed.success) {
      const problems = schemaProblems(schema, argument, parsed.error);
      return refused(problems.map((problem) => problemText(problem, 'argument')).join('; '));
    }
    return { ok: true, value: await handlers[channel](parsed.data) };
  } catch (error) {
    if (error instanceof Refusal) return refused(error.message);
    const failure = computerFailure(error);
    if (failure !== null) return refused(failure.message);
    // Any other error is a bug, so log it.
    report(error);
    return refused(
      `Synod hit an internal error: ${error instanceof Error ? error.message : String(error)}. Try again. If it happens again, please report it`,
    );
  }
}

export function refused(error: string): IpcResult<never> {
  return { ok: false, error };
}
