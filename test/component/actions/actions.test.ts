import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { defineComponent, h, nextTick } from 'vue';
import { allActions, useActions } from '#renderer/actions/actions.ts';
import ToastList from '#renderer/components/ToastList.vue';
import { useKeyboard } from '#renderer/actions/keyboard.ts';
import { keyNames, matches } from '#renderer/actions/keys.ts';
import { menuActions } from '#entry/window/contract.ts';
import { eventually } from '#test/support/eventually.ts';
import { clear, one, press, scene, settled, show, type TestScene } from '../support/mounting.ts';

const Window = defineComponent({
  setup() {
    useKeyboard();
    return () =>
      h('div', [
        h('input', { id: 'field' }),
        h('button', { id: 'button' }),
        h('div', { id: 'list', role: 'list', tabindex: 0 }),
        h('div', { role: 'menu' }, [h('button', { id: 'item' })]),
        h(ToastList),
      ]);
  },
});

let on: TestScene;
beforeEach(async () => {
  on = await scene({ us: 1_000_000 });
  show(Window);
});
afterEach(clear);

describe('the action registry', () => {
  it('the action registry contains every action of the application menu', () => {
    for (const id of menuActions) expect(allActions().map((action) => action.id)).toContain(id);
  });

  it("a feature's action is listed after the one that it names", () => {
    const ids = allActions().map(({ id }) => id);
    expect(ids.join(' ')).toContain('run-again repeat back-to-repeat compare-protocols learn library open');
    expect(ids.join(' ')).toContain('rerun-program test-program stop-program lab');
  });

  it('no two actions share an ID or a shortcut', () => {
    const ids = allActions().map(({ id }) => id);
    expect(ids.filter((id, index) => ids.indexOf(id) !== index)).toEqual([]);
    const chords = allActions().flatMap((action) => action.chords ?? []);
    expect(chords.filter((chord, index) => chords.indexOf(chord) !== index)).toEqual([]);
  });

  it('every action has a one-sentence description', () => {
    for (const { meaning } of allActions()) expect(meaning).toMatch(/^[A-Z].*\.$/);
  });

  it("a node's action list gives a reason for each blocked action", async () => {
    const { forNode } = useActions();
    const blocked = () => Object.fromEntries(forNode(2).map(({ action, blocked: why }) => [action.id, why]));
    expect(blocked()).toMatchObject({
      crash: null,
      restart: 'n2 is running.',
      isolate: null,
      join: 'All nodes are on one island.',
    });
    await on.run.command({ type: 'crash', node: 2 });
    await settled();
    expect(blocked()).toMatchObject({ crash: 'n2 has crashed.', restart: null, propose: 'n2 has crashed.' });
  });

  it('looking up an unknown action throws', () => {
    expect(() => useActions().bind('launch')).toThrow('launch');
  });
});

describe('keyboard', () => {
  it('Space toggles playback', async () => {
    press(' ');
    await settled();
    expect(on.run.playing).toBe(false);
    press(' ');
    await settled();
    expect(on.run.playing).toBe(true);
  });

  it('the step key executes a step, and repeats while held', async () => {
    press('.');
    await settled();
    const { seq } = on.run.world!;
    press('.', { repeat: true });
    await settled();
    expect(on.run.world!.seq).toBeGreaterThan(seq);
    expect(on.run.playing).toBe(false);
  });

  it('the speed keys stop at the slowest and the fastest speed', async () => {
    for (let i = 0; i < 8; i++) {
      press(']');
      await settled();
    }
    expect(on.run.speed).toBe('max');
    for (let i = 0; i < 15; i++) {
      press('[');
      await settled();
    }
    expect(on.run.speed).toBe(1 / 64);
    expect(on.ui.toasts.at(-1)!.title).toBe('This is the slowest speed.');
  });

  it('quick speed changes add up before the main process confirms them', async () => {
    for (let i = 0; i < 3; i++) press(']');
    expect(on.run.speed).toBe(8);
    await settled();
    expect(on.run.speed).toBe(8);
    expect(on.bridge.playback.speed).toBe(8);
  });

  it('a requested speed is kept while the request is pending, even if a stale frame happens to show that speed', async () => {
    await on.run.setPlayback({ speed: 2 });
    await settled();
    const { playback } = on.bridge;
    let lastStale = 0;
    let answer = (): void => {};
    const answered = new Promise<void>((resolve) => (answer = resolve));
    const ask = vi.spyOn(on.bridge, 'request').mockImplementation(async () => {
      await answered;
      return { ok: true, value: lastStale as never };
    });
    const asked = on.run.setPlayback({ speed: 1 });
    expect(on.run.speed).toBe(1);
    for (const speed of [1, 2]) {
      on.bridge.playback = { ...playback, speed };
      const frame = on.bridge.frame();
      lastStale = frame.frame;
      on.bridge.emit('frame', frame);
      await settled();
      expect(on.run.speed).toBe(1);
    }
    ask.mockRestore();
    answer();
    await asked;
    expect(on.run.speed).toBe(1);
  });

  it('a late frame for an earlier request does not reset the requested speed', async () => {
    const { bridge } = on;
    const frames = vi.spyOn(bridge, 'emit').mockImplementation(() => {});
    await on.run.setPlayback({ speed: 2 });
    const late = frames.mock.calls.findLast(([channel]) => channel === 'frame')!;
    await on.run.setPlayback({ speed: 1 });
    frames.mockRestore();
    expect(late[1]).toMatchObject({ playback: { speed: 2 } });
    bridge.emit(...late);
    await settled();
    expect(on.run.speed).toBe(1);
  });

  it.each(['before', 'after'])(
    'a run that pauses before any frame shows it playing is paused, if that frame arrives %s the reply to Play',
    async (order) => {
      const { bridge, run } = on;
      await run.setPlayback({ playing: false });
      await settled();
      const frames = vi.spyOn(bridge, 'emit').mockImplementation(() => {});
      const reply = await bridge.request('playback:set', { playing: true });
      frames.mockRestore();
      const { promise, resolve } = Promise.withResolvers<typeof reply>();
      vi.spyOn(bridge, 'request').mockReturnValueOnce(promise);
      const asked = run.setPlayback({ playing: true });
      if (order === 'after') await Promise.all([resolve(reply), asked]);
      expect(run.playing).toBe(true);
      await bridge.request('playback:advance', { by: 1000 });
      await settled();
      resolve(reply);
      await asked;
      expect(run.playing).toBe(false);
    },
  );

  it('playback follows the main process again when a frame arrived before the reply', async () => {
    const { bridge } = on;
    let answer = (): void => {};
    const ask = vi
      .spyOn(bridge, 'request')
      .mockReturnValue(new Promise((resolve) => (answer = () => resolve({ ok: true, value: 0 as never }))));
    const asked = on.run.setPlayback({ playing: false });
    ask.mockRestore();
    await bridge.request('playback:set', { playing: false });
    await settled();
    answer();
    await asked;
    await bridge.request('playback:set', { playing: true });
    await settled();
    expect(on.run.playing).toBe(true);
  });

  it('a run that was just paused stays paused on going live, even if no frame has confirmed the pause yet', async () => {
    await on.run.setPlayback({ playing: true });
    await settled();
    const frames = vi.spyOn(on.bridge, 'emit').mockImplementation(() => {});
    await on.run.setPlayback({ playing: false });
    on.timeline.seek(0);
    await eventually(() => expect(on.run.past).not.toBeNull());
    on.timeline.goLive();
    frames.mockRestore();
    expect([on.run.past, on.run.playing]).toEqual([null, false]);
  });

  it('late frames of earlier presses of Play and Pause do not change what the next press does', async () => {
    const { bridge, run } = on;
    const frames = vi.spyOn(bridge, 'emit').mockImplementation(() => {});
    for (const playing of [true, false, true]) await run.setPlayback({ playing });
    const late = frames.mock.calls.filter(([channel]) => channel === 'frame');
    frames.mockRestore();
    expect(late).toHaveLength(3);
    for (const message of late) {
      bridge.emit(...message);
      await settled();
      expect(run.playing).toBe(true);
    }
  });

  it('Space right after a step of a playing run plays on', async () => {
    await on.run.setPlayback({ playing: true });
    await settled();
    press('.');
    press(' ');
    await settled();
    expect([on.run.playing, on.bridge.playback.playing]).toEqual([true, true]);
  });

  it('a run that starts again plays, unless a step was taken meanwhile', async () => {
    const { bridge, run } = on;
    await Promise.all([run.restart(), run.step()]);
    await settled();
    expect([run.playing, bridge.playback.playing]).toEqual([false, false]);
    await run.restart();
    await settled();
    expect([run.playing, bridge.playback.playing]).toEqual([true, true]);
  });

  it('a refused speed change is rolled back', async () => {
    await on.run.setPlayback({ speed: 1000 });
    expect(on.run.speed).toBe(1);
    expect(on.ui.toasts.at(-1)!.title).toBe('Could not change the speed');
  });

  it('keys select, crash, restart, isolate and rejoin a node', async () => {
    press('3');
    expect(on.selection.node).toBe(3);
    expect(on.ui.tab).toBe('node');
    press('c');
    await settled();
    expect(on.run.world!.nodes.get(3)!.up).toBe(false);
    press('r');
    await settled();
    on.bridge.play(1000);
    await settled();
    expect(on.run.world!.nodes.get(3)!.up).toBe(true);
    press('i');
    await settled();
    expect(on.run.world!.groups).toEqual([[1, 2, 4, 5], [3]]);
    press('j');
    await settled();
    expect(on.run.world!.groups).toHaveLength(1);
  });

  it('J joins the largest other island, and Shift+J heals the network', async () => {
    await on.run.command({ type: 'partition', groups: [[1], [2, 3], [4, 5]] });
    await settled();
    press('1');
    press('j');
    await settled();
    expect(on.run.world!.groups).toEqual([
      [1, 2, 3],
      [4, 5],
    ]);
    press('J', { shiftKey: true });
    await settled();
    expect(on.run.world!.groups).toHaveLength(1);
  });

  it('a node shortcut without a selection asks the user to select a node', () => {
    press('c');
    expect(on.ui.toasts.at(-1)!.title).toContain('Select a node first');
    expect(on.bridge.requests.some(({ channel }) => channel === 'session:command')).toBe(false);
  });

  it('P proposes at the first proposer when no node is selected', () => {
    press('p');
    expect(on.ui.dialog).toEqual({ name: 'propose', node: 1 });
  });

  it('a digit without a matching node selects nothing', () => {
    press('9');
    expect(on.selection.node).toBeNull();
  });

  it('Ctrl+Shift+L changes the theme', async () => {
    const before = on.ui.shownTheme;
    press('L', { ctrlKey: true, shiftKey: true });
    await settled();
    expect(on.ui.shownTheme).not.toBe(before);
    expect(document.documentElement.dataset.theme).toBe(on.ui.shownTheme);
  });

  it.each(['field', 'item'])('shortcuts are ignored while the focus is in a %s', async (id) => {
    one(`#${id}`).focus();
    press('2');
    press('?', { shiftKey: true });
    expect(on.selection.node).toBeNull();
    expect(on.ui.dialog).toBeNull();
  });

  it('key presses act as shortcuts after a control is clicked, but reach the control after Tab focuses it', async () => {
    const pressed: string[] = [];
    const button = one('#button');
    button.addEventListener('keydown', ({ key }) => pressed.push(key));
    button.focus();
    button.dispatchEvent(new PointerEvent('pointerdown', { bubbles: true }));
    press(' ');
    await settled();
    expect(on.run.playing).toBe(false);
    expect(pressed).toEqual([]);
    press('Tab');
    press(' ');
    await settled();
    expect(on.run.playing).toBe(false);
    expect(pressed).toEqual(['Tab', ' ']);
    button.dispatchEvent(new PointerEvent('pointerdown', { bubbles: true }));
    press(' ');
    await settled();
    expect(on.run.playing).toBe(true);
  });

  it('the End key leaves a past moment even when a list has the focus, and otherwise goes to the list', async () => {
    const pressed: string[] = [];
    const list = one('#list');
    list.addEventListener('keydown', ({ key }) => pressed.push(key));
    list.focus();
    press(',');
    await settled();
    expect(on.run.past).not.toBeNull();
    press('End');
    await settled();
    expect(on.run.past).toBeNull();
    expect(pressed).toEqual([]);
    press('End');
    await settled();
    expect(pressed).toEqual(['End']);
    expect(on.ui.toasts).toEqual([]);
  });
});

describe('keyboard shortcuts', () => {
  const event = (key: string, modifiers: KeyboardEventInit = {}) => new KeyboardEvent('keydown', { key, ...modifiers });

  it('shortcuts distinguish a key with Shift from one without', () => {
    expect(matches('J', event('j'))).toBe(true);
    expect(matches('J', event('J', { shiftKey: true }))).toBe(false);
    expect(matches('Shift+J', event('J', { shiftKey: true }))).toBe(true);
    expect(matches('?', event('?', { shiftKey: true }))).toBe(true);
  });

  it('a shortcut does not match with an extra Control or Alt', () => {
    expect(matches('C', event('c', { ctrlKey: true }))).toBe(false);
    expect(matches('C', event('c', { altKey: true }))).toBe(false);
    expect(matches('Mod+N', event('n', { ctrlKey: true }))).toBe(true);
    expect(matches('Mod+N', event('n'))).toBe(false);
  });

  it('shortcuts match on Cyrillic, AZERTY and Dvorak layouts', () => {
    expect(matches('C', event('с', { code: 'KeyC' }))).toBe(true);
    expect(matches('1', event('&', { code: 'Digit1' }))).toBe(true);
    expect(matches('1', event('!', { code: 'Digit1', shiftKey: true }))).toBe(false);
    // On Dvorak, the period is on QWERTY's E key.
    expect(matches('.', event('.', { code: 'KeyE' }))).toBe(true);
    expect(matches('E', event('.', { code: 'KeyE' }))).toBe(false);
    expect(matches('Q', event('a', { code: 'KeyQ' }))).toBe(false);
  });

  it('shortcuts are displayed with their key labels', () => {
    expect(keyNames('Mod+Shift+L')).toEqual(['Ctrl', 'Shift', 'L']);
    expect(keyNames('Escape')).toEqual(['Esc']);
  });
});

describe('toasts', () => {
  const error = (title: string) => on.ui.toast({ tone: 'refused', title, detail: '' });

  it('a toast explains why a command was refused', async () => {
    await on.run.command({ type: 'restart', node: 1 }, 'Restart n1');
    await settled();
    expect(one('[role="alert"]').textContent).toMatch(/Could not restart n1.*n1.*\./s);
  });

  it('toasts stay until closed, except for confirmations and hints', async () => {
    on.ui.problem({ title: 'The disk is full', detail: 'n1 cannot save.' });
    on.ui.problem({ title: 'Warning', detail: 'line 3: 30 µs', warning: true });
    error('Save failed');
    on.ui.toast({ tone: 'done', title: 'Saved', detail: '' });
    on.ui.toast({ tone: 'hint', title: 'This is live.', detail: '' });
    await nextTick();
    vi.advanceTimersByTime(3_600_000);
    expect(on.ui.toasts.map(({ title }) => title)).toEqual(['The disk is full', 'Warning', 'Save failed']);
    await settled();
    document.querySelector<HTMLButtonElement>('button[aria-label="Close this message"]')!.click();
    await settled();
    expect(on.ui.toasts.map(({ title }) => title)).toEqual(['Warning', 'Save failed']);
  });

  it('duplicate toasts merge, hints are limited in number, and every error is kept', async () => {
    for (let i = 0; i < 6; i++) error('Save failed');
    expect(on.ui.toasts).toHaveLength(1);
    for (let i = 0; i < 6; i++) on.ui.toast({ tone: 'hint', title: `No ${i}`, detail: '' });
    expect(on.ui.toasts).toHaveLength(4);
    for (let i = 0; i < 6; i++) error(`Crash n${i} failed`);
    expect(on.ui.toasts.filter(({ tone }) => tone === 'refused')).toHaveLength(7);
    await settled();
    on.ui.toast({ tone: 'done', title: 'Saved', detail: '' });
    await settled();
    one<HTMLButtonElement>('button', 'Close all 8 messages').click();
    expect(on.ui.toasts).toEqual([]);
  });
});

it('a compared cluster does not offer By hand, and its key says why without sending a command', async () => {
  let bind: ReturnType<typeof useActions>['bind'];
  show(
    defineComponent(() => {
      ({ bind } = useActions());
      return () => null;
    }),
  );
  const allowed = () => ['by-hand', 'start-by-hand'].map((id) => bind(id).isAllowed);
  expect(allowed()).toEqual([true, true]);
  on.ui.compared = true;
  expect(allowed()).toEqual([false, false]);
  press('h');
  await settled();
  expect(on.run.world.byHand).toBe(false);
  expect(document.body.textContent).toContain('By hand needs a single run');
});
