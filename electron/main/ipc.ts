/**
 * IPC between the window and the main process. Each request's sender and argument are validated first; a refused
 * request changes nothing and returns a readable message.
 */
import type * as z from 'zod';
import { windowRequests, type IpcResult, type WindowChannel, type WindowResults } from '#contract/contract.ts';
import { schemaProblems, problemText } from '#engine/cluster/commands/schema-problems.ts';
import { Refusal } from '#util/refusal.ts';
import { isAppUrl } from './security/asset.ts';

export type RequestHandlers = {
  readonly [C in WindowChannel]: (
    argument: z.output<(typeof windowRequests)[C]>,
  ) => WindowResults[C] | Promise<WindowResults[C]>;
};

type Listener = (event: RequestEvent, ...args: unknown[]) => unknown;

interface IpcRegistry {
  handle(channel: string, listener: Listener): void;
}

export interface RequestEvent {
  readonly senderFrame: { readonly url: string; readonly parent: unknown } | null;
  readonly sender: { readonly id: number };
}

/**
 * Registers and returns one listener per channel of the contract.
 * @param isWindow whether a web contents ID is the app's window
 * @param report logs errors other than refusals
 */
export function registerRequestHandlers(
  ipc: IpcRegistry,
  handlers: RequestHandlers,
  isWindow: (contents: number) => boolean,
  report: (error: unknown) => void,
): Readonly<Record<WindowChannel, Listener>> {
  const channels = Object.keys(windowRequests) as WindowChannel[];
  const listeners = channels.map((channel): [WindowChannel, Listener] => [
    channel,
    (event, ...args) => {
      if (!isWindow(event.sender.id) || !isOwnPage(event)) return refused('only the window of Synod may ask this');
      if (args.length > 1) return refused('one argument was expected');
      return handleRequest(handlers, channel, args[0], report);
    },
  ]);
  for (const [channel, listener] of listeners) ipc.handle(channel, listener);
  return Object.fromEntries(listeners) as Record<WindowChannel, Listener>;
}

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
    // Any other error is a bug, so log it.
    report(error);
    return refused(
      `Synod hit an internal error: ${error instanceof Error ? error.message : String(error)}. Try again. If it happens again, please report it`,
    );
  }
}

function isOwnPage(event: RequestEvent): boolean {
  return event.senderFrame !== null && event.senderFrame.parent === null && isAppUrl(event.senderFrame.url);
}

function refused(error: string): IpcResult<never> {
  return { ok: false, error };
}
