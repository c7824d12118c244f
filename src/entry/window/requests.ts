import type { AppInfo, CoreOutput } from '#session/contract/contract.ts';
import { exercises } from '#scenario/exercises.ts';
import { library } from '#scenario/library.ts';
import { practiceKits } from '#protocols/practice.ts';
import type { Challenges } from '#features/teaching/window/challenges.ts';
import { practiceLesson, practiceSheet, sheetName } from '#features/teaching/window/practice.ts';
import type { ClusterService } from '#session/run/cluster-service.ts';
import type { Comparisons } from '#features/experiments/window/comparisons.ts';
import type { Files } from '#session/files/files.ts';
import type { Futures } from '#features/search/window/futures.ts';
import type { HistoryFile } from '#session/files/history-file.ts';
import type { RequestHandlers } from './handle-request.ts';
import type { Lab } from '#features/fuzz/window/lab.ts';
import type { RecentRunList } from '#session/files/recent.ts';
import { runFromChoices, exerciseName, libraryRun, pastedRun } from '#session/run/runs.ts';
import type { ProgressStore } from '#features/teaching/window/progress.ts';
import { Refusal } from '#util/refusal.ts';

export type ProgramHandlers = Pick<RequestHandlers, keyof RequestHandlers & `program:${string}`>;

export interface RequestDeps {
  readonly service: ClusterService;
  readonly files: Files;
  readonly historyFile: HistoryFile;
  readonly lab: Lab;
  readonly futures: Futures;
  readonly comparisons: Comparisons;
  readonly recent: RecentRunList;
  readonly challenges: Challenges;
  readonly programs: { readonly handlers: ProgramHandlers };
  readonly progress: ProgressStore;
  readonly info: AppInfo;
  /** Opens dropped paths or URLs, and shows its own errors. */
  drop(files: readonly string[]): Promise<void>;
  present(on: boolean): void;
  setDraft(excerpt: string): void;
  zoom(how: CoreOutput<'window:zoom'>['how']): void;
  copy(what: CoreOutput<'copy'>): Promise<null>;
}

export function requestHandlers({
  service,
  files,
  historyFile,
  lab,
  futures,
  comparisons,
  recent,
  challenges,
  programs,
  progress,
  info,
  drop,
  present,
  setDraft,
  zoom,
  copy,
}: RequestDeps): RequestHandlers {
  return {
    'app:info': () => info,
    'session:info': () => service.info(),
    'window:present': ({ on }) => {
      present(on);
      return null;
    },
    'window:zoom': ({ how }) => {
      zoom(how);
      return null;
    },
    'window:dialog': ({ open }) => service.dialogHold.set(open),
    'window:draft': ({ excerpt }) => {
      setDraft(excerpt);
      return null;
    },
    'window:past': ({ run, seq }) => {
      const { session } = service.document;
      if (session.run === run) session.pastSeq = seq;
      return null;
    },
    'window:comparison': ({ shown }) => comparisons.setShown(shown),
    'session:attach': (what) => (what?.cluster === undefined ? service.attach() : comparisons.attach(what.cluster)),
    'session:new': (choices) => service.begin(runFromChoices(choices)),
    'session:command': (command) => service.command(command),
    'session:commands': ([first, ...rest]) => service.command(first!, rest),
    'session:undo': () => service.undo(),
    'session:redo': () => service.redo(),
    'playback:set': (change) => service.setPlayback(change),
    'playback:step': (what) => service.step(what?.due, what?.hidden),
    'playback:advance': ({ by }) => service.advance(by),
    'challenge:status': ({ run }) => challenges.status(run),
    'challenge:save': ({ text }) => files.saveSolution(text),
    'node:inspect': ({ cluster, node }) =>
      cluster === undefined ? service.inspect(node) : comparisons.thread.ask('inspect', { cluster, node }),
    'timeline:seek': (moment) => service.seek(moment),
    'timeline:events': (moment) => service.eventsAround(moment),
    'timeline:periods': (place) => service.periodsUpTo(place),
    'timeline:service': (place) => service.serviceUpTo(place),
    'timeline:overview': ({ run }) => service.overview(run),
    'timeline:inspect': (moment) => service.inspectPast(moment),
    'history:linearize': (question) => service.linearize(question),
    'history:export': ({ kind, text }) => files.saveHistory(kind, text),
    'history-file:get': () => historyFile.checked,
    'history-file:check': (options) => historyFile.checkAgain(options),
    'history-file:close': () => historyFile.close(),
    'steps:text': () => service.stepsText(),
    'steps:draft': (edit) => service.setStepsDraft(edit),
    'steps:play': (edit) => service.playSteps(edit),
    'branch:fork': (moment) => service.fork(moment),
    'branch:switch': ({ branch }) => service.switchTo(branch),
    'branch:rename': ({ branch, name }) => service.rename(branch, name),
    'branch:delete': ({ branch }) => service.delete(branch),
    'branch:compare': ({ a, b }) => service.compare(a, b),
    'stage:places': ({ cluster, run, places }) =>
      cluster === undefined ? service.setPlaces(run, places) : comparisons.setPlaces(cluster, places),
    'notes:set': ({ run, notes }) => service.setNotes(run, notes),
    'run:open': () => files.open(),
    'run:drop': async ({ files: dropped }) => {
      await drop(dropped);
      return null;
    },
    'run:save': ({ as }) => files.save(as),
    'run:save-scenario': (written) => files.saveScenario(written),
    'run:export': ({ format, from, until, upTo }) =>
      files.export(format, { from: from ?? 0, until: until ?? Infinity }, upTo),
    'run:export-page': () => files.exportPage(),
    'run:original': () => Promise.reject(new Refusal('only a live page has an original')),
    'run:command': () => files.command(),
    'picture:save': ({ name, kind, data }) => files.savePicture(name, kind, data),
    copy: (what) => copy(what),
    'report:save': () => files.saveReport(),
    'library:list': () => library(),
    async 'scenario:open'({ text }) {
      const start = pastedRun(text);
      const info = await service.begin(start);
      for (const detail of start.remarks ?? []) service.showProblem({ title: 'Warning', detail, warning: true });
      return info;
    },
    'library:open': ({ name }) => service.begin(libraryRun(name)),
    'progress:load': () => progress.load(),
    'progress:save': (change) => progress.save(change).then(() => null),
    'learn:list': () => exercises(),
    'learn:open': ({ name }) => files.openPath(exerciseName(name), null),
    'lesson:act': (action) => files.lessons.act(action),
    'practice:list': () => Object.keys(practiceKits),
    'practice:open': async (order) => {
      const lesson = await service.tasks.run('Drawing the questions', (task) => practiceLesson(order, task));
      await files.lessons.begin(lesson);
      return service.info();
    },
    'practice:save': (order) =>
      files.savePage(sheetName(order), () =>
        service.tasks.run('Drawing the questions', (task) => practiceSheet(order, task)),
      ),
    'practice:diagnose': ({ picks }) => files.lessons.diagnose(picks),
    ...programs.handlers,
    'recent:list': () => recent.list(),
    'recent:open': ({ id }) => recent.open(id),
    'recent:discard': ({ id }) => recent.discard(id),
    'task:cancel': ({ id }) => {
      service.tasks.cancel(id);
      return null;
    },
    'lab:fuzz': (asked) => lab.fuzz(asked),
    'lab:test': (asked) => lab.testProgram(asked),
    'lab:fuzz-program': (asked) => lab.fuzzProgram(asked),
    'lab:explore': (asked) => lab.explore(asked),
    'lab:cancel': () => lab.cancel(),
    'lab:state': () => lab.state(),
    'lab:open': ({ finding }) => lab.open(finding),
    'lab:save': ({ finding }) => lab.save(finding),
    'lab:save-scenario': ({ finding }) => lab.saveScenario(finding),
    'future:ask': (question) => futures.ask(question),
    'future:decision': (question) => futures.decision(question),
    'future:disaster': (question) => futures.disaster(question),
    'future:adversary': (question) => futures.adversary(question),
    'future:cancel': () => futures.cancel(),
    'future:open': ({ value, cluster }) => futures.open(value, cluster),
    'compare:new': (choices) => comparisons.beginFromChoices(choices),
    'compare:stories': () => comparisons.stories,
    'compare:story': ({ name }) => comparisons.beginStory(name),
    'compare:state': () => comparisons.state,
    'compare:command': (what) => comparisons.command(what),
    'compare:playback': ({ playing, speed }) =>
      comparisons.thread.ask('playback', {
        ...(playing !== undefined && { playing }),
        ...(speed !== undefined && { speed }),
      }),
    'compare:step': (what) => comparisons.thread.ask('step', what),
    'compare:advance': (what) => comparisons.thread.ask('advance', what),
    'compare:seek': (what) => comparisons.thread.ask('seek', what),
    'compare:undo': (what) => comparisons.undo(what),
    'compare:acknowledge': ({ frames }) => comparisons.acknowledge(frames),
    'compare:alone': ({ cluster }) => comparisons.openAsRun(cluster),
    'compare:repeat': () => comparisons.repeat(),
    'compare:from-run': ({ shown, speed }) => comparisons.beginFromRun(shown, speed),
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
    'sweep:setup': () => comparisons.sweeps.setup(),
    'sweep:start': (form) => comparisons.sweeps.start(form),
    'sweep:state': ({ measure, beside }) => comparisons.sweeps.state(measure, beside),
    'sweep:show': (shown) => comparisons.showSweep(shown),
    'sweep:cancel': () => comparisons.sweeps.cancel(),
    'sweep:resume': () => comparisons.sweeps.resume(),
    'sweep:open': (run) => comparisons.sweeps.open(run),
    'sweep:save': (what) => comparisons.sweeps.save(what, files),
    'atlas:start': async (page) => (await comparisons.atlas()).start(page),
    'atlas:state': async (page) => (await comparisons.atlas()).state(page),
    'atlas:cancel': async () => (await comparisons.atlas()).job.cancel(),
    'atlas:open': async (cell) => (await comparisons.atlas()).open(cell),
    'frame:acknowledge': ({ run, frame }) => service.acknowledge(run, frame),
  };
}
