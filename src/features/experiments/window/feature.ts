import type { RunPlace } from '#cluster/setup/run.ts';
import { titlesOf } from '#scenario/comparisons/comparison.ts';
import type { Handlers } from '#session/contract/channels.ts';
import type { ClusterService } from '#session/run/cluster-service.ts';
import { assertSupported } from '#session/run/recording.ts';
import type { WindowCore, WindowFeature } from '#session/window-feature.ts';
import { formSchema } from '../repeat/form.ts';
import { BackgroundJob } from './background-job.ts';
import type { compareRequests, CompareResults } from './compare-contract.ts';
import { Comparisons, type ComparisonDeps } from './comparisons.ts';
import type { experimentRequests, ExperimentResults } from './contract.ts';
import { comparisonOpener } from './reader.ts';
import { Repeats, FIRST_FORM, type RepeatBase } from './repeats.ts';

export interface ExperimentsHost extends Pick<ComparisonDeps, 'runList' | 'sweepCache' | 'send'> {
  readonly startComparison: ComparisonDeps['start'];
  mayDiscard(kind: 'comparison'): Promise<boolean>;
}

type OwnHandlers = Handlers<typeof compareRequests & typeof experimentRequests, CompareResults & ExperimentResults>;

interface Experiments extends WindowFeature<OwnHandlers> {
  readonly comparisons: Comparisons;
}

export function experimentsInWindow(core: WindowCore, host: ExperimentsHost): Experiments {
  const comparisons = new Comparisons({
    ...host,
    ...core,
    start: host.startComparison,
    mayDiscard: () => host.mayDiscard('comparison'),
  });
  comparisons.onShownState = core.showTitle;
  comparisons.onEnd = () => void core.recent.refresh();
  const job = new BackgroundJob({ ...host, ...core }, 'the repeat');
  const repeats = new Repeats(job, host.sweepCache, (shown) => runBase(core.service, shown));
  return {
    comparisons,
    opener: comparisonOpener(comparisons, core),
    shownState: () => comparisons.shownState,
    loss: () => (comparisons.atRisk ? 'Your latest changes to the comparison could not be saved automatically.' : null),
    onRun: () => void repeats.clearIfEnded(),
    close: () => Promise.all([comparisons.close(), repeats.clear()]),
    handlers: handlersOf(comparisons, repeats, core),
  };
}

function handlersOf(
  comparisons: Comparisons,
  ofRun: Repeats,
  { service, files, handlers }: WindowCore,
): Experiments['handlers'] {
  const repeats = { run: ofRun, comparison: comparisons.repeats };
  return {
    // Three requests of the core can name a cluster of the comparison.
    'session:attach': (what) =>
      what?.cluster === undefined ? handlers['session:attach'](what) : comparisons.attach(what.cluster),
    'node:inspect': ({ cluster, node }) =>
      cluster === undefined ? handlers['node:inspect']({ node }) : comparisons.thread.ask('inspect', { cluster, node }),
    'stage:places': ({ cluster, run, places }) =>
      cluster === undefined ? handlers['stage:places']({ run, places }) : comparisons.setPlaces(cluster, places),
    'window:comparison': ({ shown }) => comparisons.setShown(shown),
    'compare:new': (choices) => comparisons.beginFromChoices(choices),
    'compare:stories': () => comparisons.stories,
    'compare:story': ({ name }) => comparisons.beginStory(name),
    'compare:state': () => comparisons.state,
    'compare:command': (what) => comparisons.command(what),
    'compare:playback': ({ playing, speed, until }) =>
      comparisons.setPlayback({
        ...(playing !== undefined && { playing }),
        ...(speed !== undefined && { speed }),
        ...(until !== undefined && { until }),
      }),
    'compare:step': (what) => comparisons.thread.ask('step', what),
    'compare:advance': (what) => comparisons.thread.ask('advance', what),
    'compare:seek': (what) => comparisons.thread.ask('seek', what),
    'compare:undo': (what) => comparisons.undo(what),
    'compare:acknowledge': ({ frames }) => comparisons.acknowledge(frames),
    'compare:alone': ({ cluster }) => comparisons.openAsRun(cluster),
    'compare:explain': (what) => comparisons.state && comparisons.thread.ask('explain', what),
    'compare:worlds': () => comparisons.thread.ask('worlds', null),
    'compare:periods': () => comparisons.thread.ask('periods', null),
    'compare:series': () => comparisons.thread.ask('series', null),
    'compare:time': (what) => comparisons.thread.ask('time', what),
    'compare:notes': (what) => comparisons.setNotes(what),
    'compare:save': ({ as }) => files.save(as, comparisons.document),
    'compare:save-scenario': async () =>
      files.saveScenarioText(comparisons.state?.title || 'comparison', await comparisons.scenario()),
    'compare:export': ({ kind, text }) => files.saveTable(comparisons.state?.title || 'comparison', kind, text),
    'compare:close': () => comparisons.closeWithConsent(),
    'repeat:open': ({ of, shown }) => repeats[of].open(shown),
    'repeat:start': (form) => repeats[form.of].start(form),
    'repeat:edit': ({ of, edit }) => repeats[of].edit(edit),
    'repeat:retrace': ({ of, way }) => repeats[of].retrace(way),
    'repeat:select': (shown) => repeats[shown.of].select(shown),
    'repeat:state': ({ of }) => repeats[of].state(),
    'repeat:stop': ({ of }) => repeats[of].stop(),
    'repeat:resume': ({ of }) => repeats[of].resume(),
    'repeat:run': (run) => repeats[run.of].openRun(run),
    'repeat:back': ({ pastSeq }) => service.goBack(pastSeq),
    'repeat:save': ({ of, as }) => repeats[of].save(as, files),
    'atlas:start': async (page) => (await comparisons.atlas()).start(page),
    'atlas:state': async (page) => (await comparisons.atlas()).state(page),
    'atlas:cancel': async () => (await comparisons.atlas()).job.cancel(),
    'atlas:open': async (cell) => (await comparisons.atlas()).open(cell),
  };
}

/**
 * The window's run, as something to repeat.
 * @param shown a past moment: the number of its events, and its time in µs
 */
async function runBase(service: ClusterService, shown: RunPlace | null): Promise<RepeatBase> {
  const { document } = service;
  const { session, extras, info } = document;
  assertSupported(session.header, 'compare');
  document.assertSavable();
  const { run, end } =
    shown === null
      ? await session.snapshot()
      : await session.queryReplayer(shown.seq, (replayer) => replayer.checkpointAt(shown.seq));
  const title = titlesOf([run.header])[0]!;
  const stored = formSchema.safeParse(extras.repeat ?? FIRST_FORM);
  if (!stored.success) {
    const field = stored.error.issues[0]!.path.join('.');
    const detail = `The file’s “repeat” is not valid${field && ` in “${field}”`}, so the form starts afresh.`;
    service.showProblem({ title: 'The saved form of Repeat was not used', detail, warning: true });
  }
  return {
    title: document.title || title,
    about: info.about ?? '',
    clusters: [{ title, expected: session.expected, run, end: { at: Math.floor(shown?.at ?? end.at), seq: end.seq } }],
    isPast: shown !== null,
    form: stored.data ?? FIRST_FORM,
    firstSeed: ({ seed }) => seed ?? run.header.seed,
    keep: (repeat) => document.setRepeat(repeat),
    hasEnded: () => document !== service.document && document !== service.ownDocument,
  };
}
