/** The desktop app's features: what it supplies to each, and their entries in its menu bar. */
import { join } from 'node:path';
import { app, type BrowserWindow } from 'electron';
import { workerPath } from '#util/system/worker-path.ts';
import { startWatchedWorker } from '#cluster/threads/start-worker.ts';
import type { MainProblem } from '#session/contract/contract.ts';
import { Consents } from '#features/programs/desktop/consents.ts';
import { programDialogs } from '#features/programs/desktop/dialogs.ts';
import { programProber } from '#features/programs/desktop/prober.ts';
import { UserPrograms } from '#features/programs/desktop/user-programs.ts';
import { SweepCache } from '#features/experiments/desktop/sweep-cache.ts';
import { connectComparison } from '#features/experiments/window/comparison-thread.ts';
import { jobStarter } from '#features/fuzz/desktop/job-starter.ts';
import { ProgressFile } from '#features/teaching/desktop/progress-file.ts';
import type { FeaturesHost } from '#entry/window/features.ts';
import { pickPath, showQuestion } from './dialogs.ts';
import { logError } from './failures.ts';
import { launchName } from './launch/data-folder.ts';
import type { FeatureMenus } from './menu.ts';
import { APP_ORIGIN } from './security/asset.ts';

interface Desktop {
  /** The folder of the worker bundles. */
  readonly bundles: string;
  readonly dataFolder: string;
  window(): BrowserWindow | null;
  showProblem(problem: MainProblem): void;
}

/** Starts the program that a command line names. */
export type ProgramStarter = Pick<UserPrograms, 'start'>;

export function desktopFeatures({ bundles, dataFolder, window, showProblem }: Desktop) {
  return {
    programs: (service, files) =>
      new UserPrograms({
        service,
        files,
        consents: new Consents(join(dataFolder, 'programs.json'), logError),
        dialogs: programDialogs({
          pick: (title, what) => pickPath(window(), { title, properties: [what] }),
          ask: (...question) => showQuestion(window(), ...question),
        }),
        probe: programProber(bundles, join(dataFolder, 'runs', `${launchName()}-probe`), logError),
      }),
    startComparison: (data, listener) =>
      connectComparison(startWatchedWorker(workerPath(bundles, 'compare'), { workerData: data }), listener),
    sweepCache: new SweepCache(join(dataFolder, 'sweeps'), workerPath(bundles, 'job'), logError),
    startSearch: jobStarter(bundles),
    startLabJob: jobStarter(bundles),
    progress: new ProgressFile({
      folder: dataFolder,
      profile: app.getPath('userData'),
      origin: APP_ORIGIN,
      showProblem,
      report: logError,
    }),
  } satisfies Partial<FeaturesHost<UserPrograms>>;
}

export const featureMenus: FeatureMenus = {
  file: [
    { label: 'Compare Protocols…', action: 'compare-protocols' },
    { label: 'Stories…', action: 'library', accelerator: 'CmdOrCtrl+L' },
  ],
  run: [
    { label: 'Fuzz and Search…', action: 'lab', accelerator: 'CmdOrCtrl+E' },
    { label: 'Explore from Here…', action: 'explore-here', accelerator: 'CmdOrCtrl+Shift+E' },
  ],
};
