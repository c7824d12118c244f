/** Carries what is on screen across a restart. build/dev/app-process.mjs holds it in between. */
import type { App } from '#entry/window/app.ts';
import { rerunScript } from '#scenario/writing/rerun-script.ts';
import type { Resume } from '../main/launch/resume.ts';

type Shown = Awaited<ReturnType<typeof shownIn>>;

const say = (line: string): void => void process.stderr.write(`${line}\n`);

export const resume: Resume = async (app, startAfresh) => {
  const answer = new Promise((resolve) => process.once('message', resolve));
  process.send!({ type: 'started' });
  const { shown } = (await answer) as { shown: Shown | null };
  if (shown === null) await startAfresh();
  else
    await show(app, shown).catch((error: unknown) => {
      app.service.showProblem({ title: 'Could not bring back the run', detail: String(error) });
      return startAfresh();
    });
  process.on('message', async () => {
    const now = await shownIn(app).catch((error: unknown) => say(`Could not keep the run: ${String(error)}`));
    process.send!({ type: 'shown', shown: now ?? null });
  });
  process.send!({ type: 'open' });
};

/** Recent runs would not do: they lack a run that the user has only watched. */
async function shownIn({ service, experiments, teaching }: App) {
  const { run, end } = await service.snapshot();
  const { document } = service;
  const { comparisons } = experiments;
  const { playback, recording } = document.session;
  return {
    file: await document.serialize(true),
    // A user's program needs their consent to run again.
    builtIn: recording === null ? { run, at: end.at, playback } : null,
    lesson: teaching.lessons.current?.source,
    comparison: comparisons.shownState === null ? null : await comparisons.document.serialize(),
  };
}

async function show(app: App, { file, builtIn, lesson, comparison }: Shown): Promise<void> {
  const { service, files } = app;
  // The saved progress finds a lesson's step.
  await files.openSource(lesson ?? { name: 'run.synod', text: file, seed: null });
  if (lesson === undefined && builtIn !== null) {
    if (service.document.info.readOnly !== '') await repeat(app, builtIn);
    await service.setPlayback(builtIn.playback);
  }
  if (comparison !== null) await files.openSource({ name: 'comparison.synod', text: comparison, seed: null });
}

/** Gives the same commands to code that no longer replays the run, so that the run can continue. */
async function repeat({ service }: App, { run, at }: NonNullable<Shown['builtIn']>): Promise<void> {
  const { title, extras, session } = service.document;
  const header = { ...run.header, script: rerunScript(run) };
  await service.begin({ title, header, extras, expected: session.expected, paused: true });
  if (at > 0) await service.advance(at);
  say('Your edit changes this run, so its commands were repeated. Saved runs may no longer replay.');
}
