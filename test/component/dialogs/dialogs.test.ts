import { afterEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { allActions } from '#renderer/actions/actions.ts';
import HelpDialog from '#renderer/dialogs/manual/HelpDialog.vue';
import NewRunDialog from '#renderer/dialogs/NewRunDialog.vue';
import ProposeDialog from '#renderer/dialogs/ProposeDialog.vue';
import { parseSeedText } from '#renderer/dialogs/seed.ts';
import { presets } from '#cluster/network/settings.ts';
import { clear, one, scene, settled, show } from '../support/mounting.ts';
import { SLOW } from '#test/support/tiers.ts';

function type(input: HTMLInputElement, text: string): void {
  input.value = text;
  input.dispatchEvent(new Event('input', { bubbles: true }));
}

const submit = (): boolean => one('form').dispatchEvent(new Event('submit', { cancelable: true, bubbles: true }));

afterEach(clear);

describe('the New run dialog', () => {
  it('the New run dialog starts a run with the chosen seed and network', async () => {
    const on = await scene({ nodes: 3, us: 9_000_000 });
    let closed = 0;
    show(NewRunDialog, { onClose: () => closed++ });
    await settled();
    type(one('#new-run-seed'), '77');
    one<HTMLButtonElement>('[role="dialog"] button', 'LAN').click();
    await settled();
    submit();
    await settled();
    expect(on.run.session!.run).toBe(2);
    expect(on.run.session!.header.seed).toBe(77);
    expect(on.run.session!.header.client).toMatchObject({ demo: true, everyIsland: true });
    expect(on.run.session!.header.config).toMatchObject({ adaptiveTimeout: true });
    expect(on.run.nodes).toEqual([1, 2, 3]);
    expect(on.run.world!.network).toEqual(presets[1]!.network);
    expect(on.run.frameNow).toBe(0);
    expect(closed).toBe(1);
  });

  it.each([
    ['raft', 'PreVote', { preVote: true, checkQuorum: false }],
    ['etcd', null, { preVote: true, checkQuorum: true }],
  ])('the New run dialog starts %s, with the switch %s, as %o', SLOW, async (protocol, label, config) => {
    const on = await scene();
    show(NewRunDialog, { protocol });
    await settled();
    if (label !== null) document.getElementById(one<HTMLLabelElement>('label', label).htmlFor)!.click();
    submit();
    await settled();
    expect(on.run.session!.header.config).toMatchObject(config);
  });

  it('the New run dialog rejects an invalid seed and states the valid range', async () => {
    const on = await scene();
    show(NewRunDialog);
    await settled();
    type(one('#new-run-seed'), '4294967296');
    await settled();
    expect(one('#new-run-seed').getAttribute('aria-invalid')).toBe('true');
    expect(one('#new-run-seed-error').textContent).toContain('0 to 4294967295');
    submit();
    await settled();
    expect(on.run.session!.run).toBe(1);
  });

  it('the New run dialog generates a new random seed', SLOW, async () => {
    await scene();
    show(NewRunDialog);
    await settled();
    const seed = one<HTMLInputElement>('#new-run-seed');
    const first = seed.value;
    one<HTMLButtonElement>('button[aria-label="Random seed"]').click();
    await settled();
    expect(seed.value).not.toBe(first);
    expect(parseSeedText(seed.value)).not.toBeNull();
  });

  it.each([
    ['0', 0],
    [' 12 ', 12],
    ['4294967295', 4294967295],
    ['4294967296', null],
    ['-1', null],
    ['1.5', null],
    ['1e3', null],
    ['', null],
  ])('the New run dialog reads the seed "%s" as %s', (text, seed) => expect(parseSeedText(text)).toBe(seed));
});

describe('the Propose dialog', () => {
  it('the Propose dialog proposes a value at a node', async () => {
    const on = await scene({ us: 1000 });
    let closed = 0;
    show(ProposeDialog, { node: 2, onClose: () => closed++ });
    await settled();
    type(one('#propose-value'), ' mine ');
    submit();
    await settled();
    expect(on.bridge.commands.at(-1)).toEqual({ type: 'propose', node: 2, value: 'mine', slot: 1, priority: true });
    expect(closed).toBe(1);
    on.bridge.play(20_000_000);
    await settled();
    expect([...on.run.world!.chosen.values()].map(({ value }) => value)).toContain('mine');
  });

  it('the Propose dialog lets the engine pick the value when the field is empty', async () => {
    const on = await scene({ us: 1_000_000 });
    show(ProposeDialog, { node: 1, priority: true });
    await settled();
    submit();
    await settled();
    expect(on.bridge.commands.at(-1)).toEqual({ type: 'propose', node: 1, slot: 2, priority: true });
  });

  it('the Propose dialog stays open with an error when the proposal is refused', async () => {
    const on = await scene({ us: 1_000_000 });
    let closed = 0;
    show(ProposeDialog, { node: 1, onClose: () => closed++ });
    on.bridge.cluster.command({ type: 'crash', node: 1, point: 'now' });
    await settled();
    submit();
    await settled();
    expect(closed).toBe(0);
    expect(on.ui.toasts.at(-1)!.title).toBe('Could not propose at n1');
  });
});

describe('the help’s page of shortcuts', () => {
  it('the help’s page of shortcuts lists every registered shortcut', async () => {
    await scene();
    show(HelpDialog, { first: 'shortcuts' });
    await settled();
    const keys = [...document.querySelectorAll('[role="dialog"] dd')].map((each) =>
      each.textContent.replace(/\s/g, ''),
    );
    const inEveryRun = allActions().filter(({ chords, offered }) => chords !== undefined && offered === undefined);
    expect(keys.length).toBeGreaterThanOrEqual(inEveryRun.length);
    expect(keys).toContain('CtrlShiftL');
    expect(keys).toContain('1–9');
  });
});

describe('the help’s About page', () => {
  it('the help’s About page shows the platform', async () => {
    await scene();
    show(HelpDialog, { first: 'about' });
    await settled();
    expect(one('dl').textContent).toContain('linux x64');
  });
});

it.each([true, false])('in a frame, a dialog takes the focus only if the frame has it (%s)', async (hasFocus) => {
  await scene();
  vi.stubGlobal('parent', {});
  const spy = vi.spyOn(document, 'hasFocus').mockReturnValue(hasFocus);
  onTestFinished(() => {
    spy.mockRestore();
    vi.unstubAllGlobals();
  });
  show(ProposeDialog, { node: 1 });
  await settled();
  expect(document.activeElement).toBe(hasFocus ? one('#propose-value') : document.body);
});
