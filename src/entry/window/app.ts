/** Wires the parts behind the window. Electron, the live page and the tests differ only in their `AppHost`. */
import type { RecentRun } from '#cluster/replay/timeline.ts';
import type { DocumentKind, DocumentState } from '#session/files/document.ts';
import type { FileAccess } from '#session/files/file-access.ts';
import { Files } from '#session/files/files.ts';
import { HistoryFile } from '#session/files/history-file.ts';
import { RecentRunList } from '#session/files/recent.ts';
import { coreHandlers, type RequestDeps } from './requests.ts';
import { ClusterService, type ServiceOptions } from '#session/run/cluster-service.ts';
import { Halt } from '#session/run/halt.ts';
import type { Send } from '#session/contract/channels.ts';
import type { mainMessages } from './contract.ts';
import type { JournalStore } from '#session/files/journal-store.ts';
import type { RunList } from '#session/jobs/run-list.ts';
import type { WindowFeature } from '#session/window-feature.ts';
import { windowFeatures, type FeaturesHost, type HostPrograms } from './features.ts';
import type { RequestHandlers } from './handle-request.ts';

export interface AppHost<Programs>
  extends
    ServiceOptions,
    Omit<FeaturesHost<Programs>, 'send'>,
    Pick<RequestDeps, 'info' | 'drop' | 'present' | 'setDraft' | 'disableInMenu' | 'zoom' | 'copy'> {
  readonly send: Send<typeof mainMessages>;
  readonly access: FileAccess;
  readonly journals: JournalStore;
  readonly runList: RunList;
  /** Asks whether a document whose autosave fails may be closed. */
  mayDiscard(kind: DocumentKind): Promise<boolean>;
  onRecent?(runs: readonly RecentRun[]): void;
}

export type App = ReturnType<typeof createApp>;

export function createApp<Programs extends HostPrograms>(host: AppHost<Programs>) {
  const { send, journals, runList } = host;
  const { report, version } = host.engine;
  let runState: DocumentState = { title: '', path: null, edited: false };
  const showTitle = (): void => host.onDocument(features.flatMap((one) => one.shownState?.() ?? [])[0] ?? runState);
  const service = new ClusterService({
    ...host,
    onDocument(state) {
      runState = state;
      showTitle();
    },
  });
  const files = new Files(service, host.access, host.info);
  const historyFile = new HistoryFile({
    tasks: service.tasks,
    runList: (plan, onNews, signal) => runList(plan, onNews, signal, new Halt('the check of the history', service)),
    onChange: () => send('history-file', null),
  });
  const onList = (runs: readonly RecentRun[]): void => {
    send('recent', runs);
    host.onRecent?.(runs);
  };
  const recent = new RecentRunList({ service, openers: files.openers, journals, report, onList });
  const own = coreHandlers({ ...host, service, files, historyFile, recent });
  const added = windowFeatures<Programs>(
    { service, files, recent, journals, handlers: own, version, report, showTitle },
    host,
  );
  const features: readonly WindowFeature[] = Object.values(added.features);
  const handlers: RequestHandlers = { ...own, ...added.handlers };

  files.openers.push(...features.flatMap(({ opener }) => opener ?? []));
  files.onHistory = (name, text) => service.dialogHold.released().then(() => historyFile.open(name, text));
  service.onLost = () => void recent.refresh();
  service.mayDiscard = () => host.mayDiscard('run');
  service.onRun = () => {
    for (const feature of features) feature.onRun?.();
    void recent.refresh();
  };

  return {
    ...added.features,
    service,
    files,
    recent,
    handlers,
    /** Says what closing now would lose. */
    losses: (): string[] => [
      ...(service.atRisk ? ['Your latest changes to the run could not be saved automatically.'] : []),
      ...features.flatMap((feature) => feature.loss?.() ?? []),
    ],
    close: () => Promise.all([...features.map((feature) => feature.close?.()), service.close()]),
  };
}
