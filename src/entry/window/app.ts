/** Wires the parts behind the window. Electron, the live page and the tests differ only in their `AppHost`. */
import type { RecentRun } from '#cluster/replay/timeline.ts';
import { Comparisons, type ComparisonDeps } from '#features/experiments/window/comparisons.ts';
import type { DocumentKind, DocumentState } from '#session/files/document.ts';
import type { FileAccess } from '#session/files/file-access.ts';
import { Files } from '#session/files/files.ts';
import { HistoryFile } from '#session/files/history-file.ts';
import { RecentRunList } from '#session/files/recent.ts';
import { Futures } from '#features/search/window/futures.ts';
import { Lab, type StartJob } from '#features/fuzz/window/lab.ts';
import { requestHandlers, type RequestDeps } from './requests.ts';
import { ClusterService, type ServiceOptions } from '#session/run/cluster-service.ts';
import { Halt } from '#session/run/halt.ts';
import { BestSolutions } from '#features/teaching/window/best-solutions.ts';
import { Challenges } from '#features/teaching/window/challenges.ts';
import type { Send } from '#session/contract/channels.ts';
import type { mainMessages } from './contract.ts';

export interface AppHost<Programs>
  extends
    ServiceOptions,
    Pick<ComparisonDeps, 'journals' | 'runList' | 'sweepCache'>,
    Pick<RequestDeps, 'info' | 'progress' | 'drop' | 'present' | 'setDraft' | 'zoom' | 'copy'> {
  readonly send: Send<typeof mainMessages>;
  readonly access: FileAccess;
  readonly startComparison: ComparisonDeps['start'];
  readonly startLabJob: StartJob;
  /** Starts a search of the run's futures. */
  readonly startSearch: StartJob;
  readonly cores: number;
  programs(service: ClusterService, files: Files): Programs;
  /** Asks whether a document whose autosave fails may be closed. */
  mayDiscard(kind: DocumentKind): Promise<boolean>;
  onRecent?(runs: readonly RecentRun[]): void;
}

export type App = ReturnType<typeof createApp>;

export function createApp<Programs extends RequestDeps['programs']>(host: AppHost<Programs>) {
  const { send, journals, runList, cores } = host;
  const { report, version } = host.engine;
  let runState: DocumentState = { title: '', path: null, edited: false };
  const showTitle = (): void => host.onDocument(comparisons.shownState ?? runState);
  const service = new ClusterService({
    ...host,
    onDocument(state) {
      runState = state;
      showTitle();
    },
  });
  const files = new Files(service, host.access, host.info);
  const programs = host.programs(service, files);
  const comparisons: Comparisons = new Comparisons({
    ...host,
    service,
    version,
    report,
    start: host.startComparison,
    mayDiscard: () => host.mayDiscard('comparison'),
  });
  const historyFile = new HistoryFile({
    tasks: service.tasks,
    runList: (plan, onNews, signal) => runList(plan, onNews, signal, new Halt('the check of the history', service)),
    onChange: () => send('history-file', null),
  });
  const lab = new Lab({ service, files, startJob: host.startLabJob, cores, send: (news) => send('lab', news), report });
  const futures = new Futures({
    service,
    startJob: host.startSearch,
    compared: (cluster) => comparisons.thread.ask('shown', { cluster }),
  });
  const onList = (runs: readonly RecentRun[]): void => {
    send('recent', runs);
    host.onRecent?.(runs);
  };
  const recent = new RecentRunList({ service, comparisons, journals, report, onList });
  const solutions = new BestSolutions(host.progress, journals, version);
  const challenges = new Challenges(service, solutions);

  files.onComparison = (start) => comparisons.begin(start);
  files.onHistory = (name, text) => service.dialogHold.released().then(() => historyFile.open(name, text));
  comparisons.onShownState = showTitle;
  comparisons.onEnd = service.onLost = () => void recent.refresh();
  service.mayDiscard = () => host.mayDiscard('run');
  service.onRun = () => {
    void lab.end('It ended because another run was started.');
    futures.cancel();
    void recent.refresh();
  };

  const parts = { service, files, programs, comparisons, historyFile, lab, futures, recent, solutions, challenges };
  const close = () => Promise.all([lab.end('Synod is closing.'), comparisons.close(), service.close()]);
  return { ...parts, handlers: requestHandlers({ ...host, ...parts }), close };
}
