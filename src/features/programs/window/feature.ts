import { Refusal } from '#util/refusal.ts';
import type { Files } from '#session/files/files.ts';
import type { ClusterService } from '#session/run/cluster-service.ts';
import { programRequests, type ProgramHandlers } from './contract.ts';
import type { WindowFeature } from '#session/window-feature.ts';

/** The host supplies the whole feature, because only the desktop can start a process. */
export interface ProgramsHost<Programs> {
  programs(service: ClusterService, files: Files): Programs;
}

export function programsInPage(service: ClusterService, files: Files): WindowFeature<ProgramHandlers> {
  const refuse = () => Promise.reject(new Refusal('a page cannot run a program; open the file in the desktop app'));
  service.askConsent = files.onProgram = refuse;
  const channels = Object.keys(programRequests).map((channel) => [channel, refuse]);
  return { handlers: Object.fromEntries(channels) as ProgramHandlers };
}
