import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { useActions } from '#renderer/actions/actions.ts';
import ToastList from '#renderer/components/ToastList.vue';
import ChecksPanel from '#renderer/panels/checks/ChecksPanel.vue';
import RecoveryCard from '#renderer/dialogs/RecoveryCard.vue';
import ExportDialog from '#renderer/dialogs/ExportDialog.vue';
import RunAlerts from '#renderer/panels/bar/RunAlerts.vue';
import RunMenu from '#renderer/panels/bar/RunMenu.vue';
import { useFuture } from '#renderer/stores/time/future.ts';
import { sessionText } from '#cluster/run-file/journal.ts';
import { library } from '#scenario/library.ts';
import { parseScenario } from '#scenario/parse.ts';
import { clear, one, play, scene, settled, show, type TestScene } from '../support/mounting.ts';
import { SLOW } from '#test/support/tiers.ts';

const SECOND = 1_000_000;
let on: TestScene;

beforeEach(async () => {
  on = await scene({ us: 10 * SECOND });
});
afterEach(clear);

describe('files', () => {
  it('the bar shows the file name, and marks unsaved changes', async () => {
    show(RunMenu);
    expect(document.querySelector('.file')).toBeNull();
    useActions().perform('save');
    await settled();
    expect(one('.file').textContent).toBe('counter.synod');
    expect(document.querySelector('.edited')).toBeNull();
    await on.run.command({ type: 'crash', node: 1 });
    await settled();
    expect(one('.edited').getAttribute('aria-label')).toBe('edited');
    useActions().perform('save');
    await settled();
    expect(document.querySelector('.edited')).toBeNull();
    expect(JSON.parse(on.bridge.saved('counter.synod')).commands).toHaveLength(1);
  });

  it('cancelling a file dialog changes nothing', async () => {
    on.bridge.picked = null;
    for (const name of ['open', 'save', 'save-as', 'save-scenario']) useActions().perform(name);
    await settled();
    expect(on.files.name).toBe('');
    expect(on.ui.toasts).toEqual([]);
  });

  it('a saved run can be opened again', async () => {
    await on.run.command({ type: 'crash', node: 4 });
    await play(on, 0);
    useActions().perform('save');
    await settled();
    await on.run.newRun({ nodes: 3, seed: 5 });
    await settled();
    expect(on.files.name).toBe('');
    useActions().perform('open');
    await settled();
    expect(on.files.name).toBe('counter.synod');
    expect(on.files.edited).toBe(false);
    expect(on.run.nodes).toHaveLength(5);
  });

  it('a run can be saved as a scenario with expectations', async () => {
    on.bridge.picked = 'mine.yaml';
    show(ExportDialog);
    await settled();
    one('strong', 'Save as a scenario…').click();
    await settled();
    document.querySelector<HTMLInputElement>('input[type="checkbox"]')!.click();
    one('form').dispatchEvent(new Event('submit', { cancelable: true, bubbles: true }));
    await settled();
    expect(on.ui.toasts).toEqual([expect.objectContaining({ tone: 'done' })]);
    const text = on.bridge.saved('mine.yaml');
    expect(text).toContain('title: Single-decree Paxos, 5 nodes');
    expect(parseScenario(text, 'mine.yaml').expect.map((one) => one.text)).toEqual([
      expect.stringMatching(/ chosen in instance \d+$/),
    ]);
    expect(on.ui.toasts.at(-1)!.title).toBe('Saved as a scenario');
  });
});

describe('library', () => {
  it('Checks shows the expectations of an opened scenario, and no verdict during a question', async () => {
    await on.files.openFromLibrary(library().find(({ name }) => name === 'majority-and-minority')!);
    await settled();
    await play(on, 5 * SECOND);
    on.bridge.flushTimeline();
    expect(on.timeline.expectations.length).toBeGreaterThan(0);
    show(ChecksPanel);
    await settled();
    expect(document.querySelectorAll('[aria-label="Expectations"] li')).toHaveLength(on.timeline.expectations.length);
    useFuture().askWhile(() => true);
    await settled();
    expect(one('[aria-label="Checks"]').textContent).toMatch(/Hidden for now.*Copy seed/s);
    expect(one('[aria-label="Checks"]').textContent).not.toMatch(/Expectations|hold/);
  });
});

describe('recovery', () => {
  beforeEach(async () => {
    await on.bridge.request('branch:fork', { run: 1, seq: on.run.liveSeq });
    const { branches, front } = (await on.bridge.service.snapshot()).tree;
    const ended = { pid: 2 ** 22 + 1, start: '', host: '' };
    const journal = (title: string, closed: boolean) =>
      sessionText({ title, app: '0.1.0', branches, live: front }, ended, closed);
    writeFileSync(join(on.bridge.folder, 'a.journal'), `${journal('Paxos, 5 nodes', false)}damaged\ndamaged\n`);
    writeFileSync(join(on.bridge.folder, 'b.journal'), journal('Closed', true));
    await on.files.loadRecent();
    show(RecoveryCard);
  });

  it('the recovery offer describes an interrupted run, and restores it', async () => {
    expect(one('[aria-label="Recovery"]').textContent).toMatch(
      /nodes2 branches, 10 s.*What was written last is damaged\./,
    );
    one('[aria-label="Restore Paxos, 5 nodes"]').click();
    await settled();
    expect(on.run.session!.title).toBe('Paxos, 5 nodes');
    expect(on.files.interrupted).toEqual([]);
  });

  it('offers the way back only to a run that has just become recent', async () => {
    await on.files.offerReturn(on.files.recent);
    expect(on.ui.toasts).toEqual([]);
    await on.files.offerReturn(on.files.interrupted);
    on.ui.toasts.at(-1)!.action!.perform();
    await settled();
    expect(on.run.session!.title).toBe('Closed');
  });

  it('an interrupted run can be discarded', async () => {
    one('[aria-label="Discard Paxos, 5 nodes"]').click();
    await settled();
    expect(on.files.recent.map(({ id }) => id)).toEqual(['b']);
    expect(on.files.interrupted).toEqual([]);
  });

  it('recovering an interrupted run can be postponed', async () => {
    one('[aria-label="Later"]').click();
    expect(on.files.recoveryPostponed).toBe(true);
  });

  it('offers closed runs only in the Recent runs menu', SLOW, async () => {
    expect(one('[aria-label="Recovery"]').textContent).not.toContain('Closed');
    show(RunMenu);
    const enter = (element: HTMLElement) =>
      element.dispatchEvent(new KeyboardEvent('keydown', { key: 'Enter', bubbles: true }));
    enter(one('button.title'));
    await settled();
    enter(one('[role="menuitem"]', 'Recent runs'));
    await settled();
    [...document.querySelectorAll<HTMLElement>('[role="menuitem"]')]
      .find(({ textContent }) => textContent.includes('Closed'))!
      .click();
    await settled();
    expect(on.run.session!.title).toBe('Closed');
    expect(on.files.recent.map(({ id }) => id)).toEqual(['a']);
  });

  it('shows older runs on request', SLOW, async () => {
    on.files.recent = Array.from({ length: 60 }, (_, i) => ({ ...on.files.recent[0]!, id: `${i}`, name: `Old ${i}` }));
    const shown = () => document.body.textContent.match(/Old \d+/g)?.length;
    on.files.recent = on.files.recent.map((run) => ({ ...run, closed: true }));
    show(RunMenu);
    for (const find of [() => one('button.title'), () => one('[role="menuitem"]', 'Recent runs')]) {
      find().dispatchEvent(new KeyboardEvent('keydown', { key: 'Enter', bubbles: true }));
      await settled();
    }
    expect(shown()).toBe(50);
    one('[role="menuitem"]', 'Show older runs (10)').click();
    await settled();
    expect(shown()).toBe(60);
  });
});

describe('the exactness indicator', () => {
  it('the exactness indicator stays out of the bar while the replay matches the run', async () => {
    show(RunAlerts);
    await settled();
    expect(document.querySelector('.bar-chip')).toBeNull();
    const { title, perform } = useActions().bind('exactness');
    expect(title).toBe('This run is exact');
    perform();
    expect(on.ui.tab).toBe('checks');
    show(ChecksPanel);
    await settled();
    expect(one('[aria-label="Replay"]').textContent).toMatch(/This run is exact.*Copy seed \d+.*\d events/s);
  });

  it('the exactness indicator shows the original and the replayed event side by side at a divergence', async () => {
    const { seq, at } = on.bridge.cluster.scheduler.log;
    const divergence = { seq: 7, happened: 'n1 saved promised 1.1', replayed: 'n1 saved promised 2.1' };
    on.bridge.emit('timeline', {
      run: 1,
      seq,
      at,
      chosen: 0,
      marks: [],
      reset: false,
      expectations: [],
      conditioned: [],
      exactness: { state: 'diverged', checked: 7, divergence },
    });
    show(RunAlerts);
    show(ChecksPanel);
    await settled();
    expect(one('.bar-chip').textContent).toContain('not exact');
    expect(on.ui.toasts.at(-1)!.tone).toBe('problem');
    expect(one('.sides').textContent).toMatch(/n1 saved promised 1\.1.*n1 saved promised 2\.1/s);
    [...document.querySelectorAll<HTMLElement>('button')]
      .find((button) => button.textContent.trim() === 'Show the moment before')!
      .click();
    await settled();
    expect(on.run.past!.seq).toBe(7);
  });
});

describe('tasks', () => {
  it('tasks show their progress, and can be cancelled', async () => {
    show(ToastList);
    on.bridge.emit('task', { id: 4, title: 'Opening counter.synod', done: 0.25, over: false });
    await settled();
    expect(one('[role="progressbar"]').getAttribute('aria-valuenow')).toBe('25');
    one('.task button').click();
    await settled();
    expect(on.bridge.requests.at(-1)).toEqual({ channel: 'task:cancel', argument: { id: 4 } });
    on.bridge.emit('task', { id: 4, title: 'Opening counter.synod', done: 0.3, over: true });
    await settled();
    expect(document.querySelector('.task')).toBeNull();
  });
});
