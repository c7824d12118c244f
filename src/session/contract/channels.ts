/** The types that follow from a map of channels to schemas. */
import type * as z from 'zod';

export type Handlers<Requests, Results extends Record<keyof Requests, unknown>> = {
  readonly [C in keyof Requests]: (argument: z.output<Requests[C]>) => Results[C] | Promise<Results[C]>;
};

export type Send<Messages> = <C extends keyof Messages>(channel: C, message: z.output<Messages[C]>) => void;
