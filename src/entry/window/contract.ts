/**
 * The IPC contract between the main process and the window: one map of schemas per direction. Each side validates what
 * it receives.
 */
import * as z from 'zod';
import { coreMessages, coreRequests, type CoreResults, type IpcResult } from '#session/contract/contract.ts';
import { coreMenuActions } from '#session/contract/menu-actions.ts';
import { programRequests, type ProgramResults } from '#features/programs/window/contract.ts';
import {
  compareMessages,
  compareRequests,
  type CompareResults,
} from '#features/experiments/window/compare-contract.ts';
import { experimentRequests, type ExperimentResults } from '#features/experiments/window/contract.ts';
import { futureRequests, type FutureResults } from '#features/search/window/contract.ts';
import { labMessages, labRequests, type LabResults } from '#features/fuzz/window/contract.ts';
import { learnRequests, type LearnResults } from '#features/teaching/window/contract.ts';

export const windowRequests = {
  ...coreRequests,
  ...programRequests,
  ...compareRequests,
  ...experimentRequests,
  ...futureRequests,
  ...labRequests,
  ...learnRequests,
};

export interface WindowResults
  extends CoreResults, ProgramResults, CompareResults, ExperimentResults, FutureResults, LabResults, LearnResults {}

export const menuActions = [...coreMenuActions, 'compare-protocols', 'lab', 'explore-here', 'library'] as const;
export type MenuAction = (typeof menuActions)[number];

export const mainMessages = { menu: z.enum(menuActions), ...coreMessages, ...compareMessages, ...labMessages };

export type WindowChannel = keyof typeof windowRequests;
export type WindowArgument<C extends WindowChannel> = z.input<(typeof windowRequests)[C]>;

export type MainChannel = keyof typeof mainMessages;
export type MainMessage<C extends MainChannel> = z.output<(typeof mainMessages)[C]>;

export interface SynodBridge {
  request<C extends WindowChannel>(channel: C, argument: WindowArgument<C>): Promise<IpcResult<WindowResults[C]>>;
  /** Returns a function that ends the subscription. */
  on<C extends MainChannel>(channel: C, listener: (message: MainMessage<C>) => void): () => void;
}
