/** Files made with engine 9 give the same results today. runs.test.ts replays its runs, and flags.test.ts reads its help. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { progressSchema } from '#features/teaching/window/progress.ts';
import { parseScenario } from '#scenario/parse.ts';
import { openRunFile } from '#scenario/run-file.ts';
import { scenarioRun } from '#scenario/start.ts';
import { InlineCluster } from '#cluster/inline/inline.ts';
import { replayTo } from '#cluster/inline/replay.ts';
import { headerInEngine } from '#features/teaching/challenge/engines.ts';
import { bookmarkSchema, holdsWork } from '#entry/page/bookmark.ts';
import { PageJournals } from '#entry/page/journals.ts';
import { PageStore } from '#entry/page/store.ts';
import { SLOW } from '../support/tiers.ts';
import { inProcess } from './in-process.ts';
import { GRADED, ENGINE_9, jsonLines, synod, withoutWording } from './released.ts';

const read = (name: string) => readFileSync(join(ENGINE_9, name), 'utf8');
const EXIT_CODES = {
  'multipaxos-log-steps': 0,
  'paxos-slide': 0,
  'raft-log-steps': 0,
  'raft-lost-election': 5,
  'zab-log-steps': 0,
};

it.each(Object.entries(EXIT_CODES))('the scenario %s gives its released result', async (name, exitCode) => {
  const { code, output } = await inProcess('run', join(ENGINE_9, `${name}.yaml`), '--only', 'checks');
  const { chosen, expectations, steps } = withoutWording(JSON.parse(read(`${name}.json`)));
  expect([code, jsonLines(output).at(-1)]).toMatchObject([exitCode, { chosen, expectations, steps }]);
});

it.each([...Object.keys(EXIT_CODES).map((name) => [name, name]), ['live-page', 'page/edit']])(
  'the recorded defaults of engine 9 give the header of %s',
  (run, scenario) => {
    const { header } = scenarioRun(parseScenario(read(`${scenario}.yaml`), scenario), 1);
    expect(headerInEngine(header, 9, null)).toEqual(openRunFile(read(`${run}.synod`), run).run.header);
  },
);

it('a saved solution and a typed answer keep their grades', SLOW, async () => {
  const graded = await synod(['grade', 'challenge.yaml', 'solution.synod', 'answer.txt'], { cwd: ENGINE_9 });
  expect(graded).toEqual({ code: 0, output: read('solution.grade.txt') + GRADED, errors: '' });
});

describe('what a live page stored in the browser', () => {
  const TRACE = { scope: '509aae4e', bookmark: 'bookmark-de54c6e0', title: 'An edited trace', notes: 1 };
  const LESSON = { scope: '9806d50e', bookmark: 'bookmark-6480d5c1', title: 'What a majority is for', notes: 0 };

  function storeOf(scope: string): PageStore {
    const items = JSON.parse(read('page/local-storage.json'));
    const storage = { ...items, getItem: (key: string) => items[key] ?? null };
    return new PageStore(
      scope,
      () => storage,
      ({ detail }) => expect.unreachable(detail),
    );
  }

  it.each([TRACE, LESSON])('leads back to $title, which replays exactly', async (page) => {
    const store = storeOf(page.scope);
    const journals = new PageJournals(store);
    const bookmark = bookmarkSchema.parse(store.get(page.bookmark));
    expect(bookmark).toEqual(store.get(page.bookmark));
    expect(holdsWork(bookmark, journals)).toBe(true);
    const { run, end, digest, ...session } = await journals.recover(bookmark.run!);
    expect(session).toMatchObject({ title: page.title, readOnly: '', lost: '' });
    expect(session.extras?.notes ?? []).toHaveLength(page.notes);
    const cluster = new InlineCluster(run.header);
    Array.from(replayTo(cluster, run.journal, end));
    // The trace's last mark has no digest. The run that its page downloaded has one.
    expect(cluster.digest).toBe(digest ?? JSON.parse(read('live-page.json')).digest);
  });

  it('lists the edited trace under Recent runs', async () => {
    expect(await new PageJournals(storeOf(TRACE.scope)).list()).toMatchObject([{ title: TRACE.title, steps: 8 }]);
  });

  it('keeps the lesson and its progress', () => {
    const store = storeOf(LESSON.scope);
    const { name, text } = bookmarkSchema.parse(store.get(LESSON.bookmark)).lesson!;
    expect(parseScenario(text, name).steps).toHaveLength(11);
    expect(progressSchema.parse(store.get('progress')).entries).toMatchObject([{ id: name, step: 2, key: '5930d3b6' }]);
  });
});
