import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { eventually } from '#test/support/eventually.ts';
import { useActions } from '#renderer/actions/actions.ts';
import SettingsColumn from '#renderer/panels/settings/SettingsColumn.vue';
import { useStage } from '#renderer/stores/stage.ts';
import { directionKey } from '#cluster/network/topology.ts';
import { one, play, press, settled, show, advanceClock } from '../support/mounting.ts';
import { clearStage, drag, stubStageLayout, node, placeOf, pointer, stage } from './stage-scene.ts';
import { SLOW } from '../../support/tiers.ts';

beforeEach(stubStageLayout);
afterEach(clearStage);

function between(a: number, b: number, share = 0.5): { x: number; y: number } {
  const from = placeOf(a);
  const to = placeOf(b);
  return { x: from.x + (to.x - from.x) * share, y: from.y + (to.y - from.y) * share };
}

/** Draws a short stroke across the link, with `a` on its left. Does not release the pointer. */
async function stroke(a: number, b: number, more: PointerEventInit = {}): Promise<void> {
  const at = between(a, b);
  const from = placeOf(a);
  const length = Math.hypot(at.x - from.x, at.y - from.y);
  const along = { x: (at.y - from.y) / length, y: -(at.x - from.x) / length };
  const ends = [-12, 0, 12].map((off) => ({ x: at.x + along.x * off, y: at.y + along.y * off }));
  pointer('pointerdown', one('.stage'), ends[0]!, more);
  for (const end of ends) pointer('pointermove', one('.stage'), end, more);
  await settled();
}

function menuItem(text: string): HTMLElement {
  return one('[role="menuitem"]', text);
}

async function menuOf(target: Element, at: { x: number; y: number }): Promise<void> {
  target.dispatchEvent(
    new MouseEvent('contextmenu', { bubbles: true, cancelable: true, clientX: at.x, clientY: at.y, button: 2 }),
  );
  await settled();
}

it("a drag's captions say what the islands can do after the drop", async () => {
  const made = await stage(0, { client: { enabled: false } });
  await made.run.command({ type: 'propose', node: 1, value: 'red' });
  await play(made, 100_000);
  await drag(5, { x: 900, y: 560 });
  expect(one('.caption[data-island="5"]').textContent).toContain('Cannot choose');
  expect(one('.caption[data-island="1,2,3,4"]').textContent).toContain('Can choose');
});

describe('the knife', () => {
  it('the knife previews and then cuts both directions of the links that it crosses', async () => {
    const made = await stage();
    useActions().perform('knife');
    await settled();
    expect(one('.preview').textContent).toContain('Draw across links to cut them');
    await stroke(1, 2);
    expect(one('.preview').textContent).toBe('cuts n1 ↔ n2');
    expect(made.run.world!.cuts.size).toBe(0);
    pointer('pointerup', one('.stage'), between(1, 2));
    await settled();
    expect([...made.run.world!.cuts].sort()).toEqual([directionKey(1, 2), directionKey(2, 1)].sort());
    useActions().perform('knife');
    await settled();
    one<HTMLButtonElement>('[data-action="heal"]').click();
    await settled();
    expect(made.run.world!.cuts.size).toBe(0);
  });

  it('the knife cuts one way with Shift: from the left of the stroke to its right', async () => {
    const made = await stage();
    useActions().perform('knife');
    await stroke(1, 2, { shiftKey: true });
    expect(one('.preview').textContent).toBe('cuts n1 → n2');
    pointer('pointerup', one('.stage'), between(1, 2), { shiftKey: true });
    await settled();
    expect([...made.run.world!.cuts]).toEqual([directionKey(1, 2)]);
  });

  it('the knife cancels the stroke on Escape, and is put away by a second Escape', async () => {
    const made = await stage();
    useActions().perform('knife');
    await stroke(1, 2);
    press('Escape');
    await settled();
    expect(useStage().knife).toBe('kept');
    pointer('pointerup', one('.stage'), between(1, 2));
    await settled();
    expect(made.run.world!.cuts.size).toBe(0);
    press('Escape');
    expect(useStage().knife).toBe('away');
  });

  it('the knife is active while its key is held, and stays active after a short press', async () => {
    await stage();
    useActions().perform('knife', null, 'k');
    expect(useStage().knife).toBe('held');
    window.dispatchEvent(new KeyboardEvent('keyup', { key: 'k' }));
    expect(useStage().knife).toBe('kept');
    useActions().perform('knife', null, 'k');
    useActions().perform('knife', null, 'k');
    await stroke(1, 2);
    pointer('pointerup', one('.stage'), between(1, 2));
    window.dispatchEvent(new KeyboardEvent('keyup', { key: 'k' }));
    expect(useStage().knife).toBe('away');
  });

  it("a node's context menu offers the same cuts as the knife", SLOW, async () => {
    const made = await stage();
    await menuOf(node(2), placeOf(2));
    menuItem('Cut link to').dispatchEvent(new KeyboardEvent('keydown', { key: 'ArrowRight', bubbles: true }));
    await settled();
    menuItem('n4').click();
    await settled();
    expect([...made.run.world!.cuts].sort()).toEqual([directionKey(2, 4), directionKey(4, 2)].sort());
  });
});

describe('links', () => {
  it('clicking a link opens it in the settings, which cut and heal it', async () => {
    const made = await stage();
    pointer('pointerdown', one('.stage'), between(1, 2));
    pointer('pointerup', one('.stage'), between(1, 2));
    expect(made.ui.settingsOpen).toBe(true);
    show(SettingsColumn);
    await settled();
    expect(one('.link-scope h3').textContent).toBe('Link n1 ↔ n2');
    one<HTMLButtonElement>('.link-scope .state button', 'Cut').click();
    await settled();
    expect(made.run.world!.cuts.size).toBe(2);
    one<HTMLButtonElement>('.link-scope .state button', 'Heal').click();
    await settled();
    expect(made.run.world!.cuts.size).toBe(0);
  });

  it('an edit of both directions is labelled, and is one step to undo', SLOW, async () => {
    const made = await stage();
    pointer('pointerdown', one('.stage'), between(1, 2));
    pointer('pointerup', one('.stage'), between(1, 2));
    show(SettingsColumn);
    await settled();
    const field = document.querySelector<HTMLInputElement>('.fault input')!;
    field.focus();
    field.value = '80';
    field.dispatchEvent(new Event('input', { bubbles: true }));
    field.dispatchEvent(new KeyboardEvent('keydown', { key: 'Enter', bubbles: true }));
    await advanceClock(200);
    await settled();
    expect(made.run.world!.links.size).toBe(2);
    expect(one('.link-label').textContent).toBe('80 % lost');
    expect(one('[aria-label="Changed links"]').textContent).toBe('Link n1–n2 loses 80 %.');
    useActions().perform('undo');
    await expect.poll(() => made.run.world!.links.size).toBe(0);
  });

  it("a node's menu makes all its links slow in one command, and normal again", SLOW, async () => {
    const made = await stage();
    async function choose(text: string): Promise<void> {
      await menuOf(node(2), placeOf(2));
      menuItem('Make all its links').dispatchEvent(new KeyboardEvent('keydown', { key: 'ArrowRight', bubbles: true }));
      await settled();
      menuItem(text).click();
      await settled();
    }
    await choose('Slow: 3 s');
    expect([made.run.world!.links.size, made.run.changes]).toEqual([8, 1]);
    expect(one('.link-label').textContent).toBe('n2 ↔ all: 3 s');
    expect(one('.headline .now').textContent).toContain('Links of n2 take 3 s.');
    await choose('Normal again');
    expect(made.run.world!.links.size).toBe(0);
    expect(document.querySelector('.link-label')).toBeNull();
  });

  it('the tooltip of a focused node has the keys for that node, and says once whom it follows', async () => {
    const made = await stage(6_000_000, { protocol: 'raft', seed: 3 });
    const follower = made.run.nodes.findLast((id) => id !== made.run.world!.terms.at(-1)!.node)!;
    node(follower).focus();
    await advanceClock(600);
    expect(one('.tip').textContent).toContain(`Remove n${follower}`);
    expect(one('.tip').textContent.match(/follows/g)).toHaveLength(1);
  });

  it('the tooltip of a server that knows no leader does not say that it follows', async () => {
    await stage(1000, { protocol: 'raft' });
    node(1).focus();
    await advanceClock(600);
    expect(one('.tip').textContent).toContain('no leader known');
    expect(one('.tip').textContent).not.toContain('follows');
  });

  it('the tooltip of a crashed node says what it did last, and nothing that it does', async () => {
    const made = await stage();
    await made.run.command({ type: 'crash', node: 1 });
    await play(made, 20_000_000);
    node(1).focus();
    await advanceClock(600);
    expect(one('.tip').textContent).toMatch(/was last busy with instance \d/);
    expect(one('.tip').textContent).not.toContain('proposes values');
  });

  it('a link shows its faults in a tooltip', async () => {
    const made = await stage();
    await made.run.command({ type: 'link', from: 1, to: 2, settings: { loss: { probability: 0.5 } } });
    pointer('pointermove', one('.stage'), between(1, 2));
    await advanceClock(600);
    expect(one('.tip').textContent).toContain('Link n1 ↔ n2');
    expect(one('.tip').textContent).toContain('n1 → n2: loses 50 %, about 550 ms, own settings');
    expect(one('.tip').textContent).toContain('n2 → n1: loses nothing, about 550 ms');
  });

  it("a link's menu cuts it one way, and a node's menu cuts links in patterns", SLOW, async () => {
    const made = await stage();
    await menuOf(one('.stage'), between(1, 2));
    menuItem('Cut only n2 → n1').click();
    await settled();
    expect([...made.run.world!.cuts]).toEqual([directionKey(2, 1)]);
    await made.run.command({ type: 'mend' });
    await menuOf(node(3), placeOf(3));
    menuItem('Cut around n3').dispatchEvent(new KeyboardEvent('keydown', { key: 'ArrowRight', bubbles: true }));
    await settled();
    one<HTMLElement>('.pattern b', 'Bridge').closest<HTMLElement>('[role="menuitem"]')!.click();
    await settled();
    expect(made.run.world!.cuts.has(directionKey(1, 5))).toBe(true);
    expect([...made.run.world!.cuts].some((key) => key >> 4 === 3 || (key & 15) === 3)).toBe(false);
  });
});

describe('packets', () => {
  it('held packets stay held while time advances, and are delivered oldest first', SLOW, async () => {
    const made = await stage(0);
    await made.run.command({ type: 'hold', on: true });
    await play(made, 6_000_000);
    const held = [...made.run.world!.packets.values()].filter((packet) => packet.held);
    expect(held.length).toBeGreaterThan(2);
    expect(one('[aria-label="Held packets"]').textContent).toContain(`${held.length} packets held`);
    one<HTMLButtonElement>('[data-action="deliver-next"]').click();
    await play(made, 1000);
    const oldest = Math.min(...held.map(({ packet }) => packet));
    expect(made.bridge.commands.at(-1)).toMatchObject({ type: 'packet', packet: oldest, action: 'deliver' });
    expect(made.run.world!.packets.has(oldest)).toBe(false);
  });

  it("a packet's menu describes, holds and drops it", async () => {
    const made = await stage();
    await play(made, 5_300_000);
    const packet = [...made.run.world!.packets.values()].find(({ from, to }) => from !== to)!;
    useStage().openPacket(packet.packet, { x: 300, y: 300 });
    await settled();
    const menu = one('[role="menu"]');
    expect(menu.textContent).toContain(`n${packet.from} → n${packet.to}`);
    menuItem('Hold').click();
    await settled();
    expect(made.run.world!.packets.get(packet.packet)!.held).toBe(true);
    useStage().openPacket(packet.packet, { x: 300, y: 300 });
    await settled();
    menuItem('Drop').click();
    await settled();
    expect(made.run.world!.packets.has(packet.packet)).toBe(false);
    one('.legend button').click();
    await eventually(() => expect(one('.lost').textContent).toContain('1 dropped by hand'));
  });

  it("a packet's menu says when it is no longer in flight", async () => {
    await stage();
    useStage().openPacket(999_999, { x: 300, y: 300 });
    await settled();
    expect(one('[role="menu"]').textContent).toContain('This packet is no longer in flight.');
  });
});

describe('faults of nodes on the stage', () => {
  it("node faults are offered in the node's menu, and shown on its disc", async () => {
    const made = await stage();
    await menuOf(node(2), placeOf(2));
    menuItem('Clock, disk and pauses').dispatchEvent(
      new KeyboardEvent('keydown', { key: 'ArrowRight', bubbles: true }),
    );
    await settled();
    const offers = [...document.querySelectorAll('[role="menuitem"]')].map((item) => item.textContent.trim());
    expect(offers).toEqual(
      expect.arrayContaining(['FFreeze for 2 s', 'CSlow clock: half speed', 'LDDisk that lies about syncs (unsafe)']),
    );
    menuItem('FFreeze for 2 s').click();
    await settled();
    expect(node(2).classList).toContain('frozen');
    expect(node(2).getAttribute('aria-label')).toContain(', frozen,');
    await play(made, 2_100_000);
    expect(node(2).classList).not.toContain('frozen');
  });

  it('the menu marks a restart without the last save as unsafe', SLOW, async () => {
    const made = await stage();
    await made.run.command({ type: 'crash', node: 3 });
    await settled();
    await menuOf(node(3), placeOf(3));
    menuItem('Restart without its last save (unsafe)').click();
    await play(made, 1000);
    expect(node(3).getAttribute('aria-label')).toContain('without its last save, unsafe');
    expect(node(3).querySelector('.again')!.classList).toContain('unsafe');
  });

  it("a node's menu can fire a timer", SLOW, async () => {
    const made = await stage();
    const timer = [...made.run.world!.nodes.get(2)!.timers.keys()][0]!;
    await menuOf(node(2), placeOf(2));
    menuItem('Fire timer').dispatchEvent(new KeyboardEvent('keydown', { key: 'ArrowRight', bubbles: true }));
    await settled();
    menuItem(made.run.protocol.describeTimer(timer)).click();
    await settled();
    expect(made.bridge.commands.at(-1)).toEqual({ type: 'fire', node: 2, timer });
  });
});

describe('a popup opened from a context menu', () => {
  it('a popup opened from a context menu stays open after the menu closes', SLOW, async () => {
    const made = await stage();
    await play(made, 5_300_000);
    const packet = [...made.run.world!.packets.values()].find(({ from, to }) => from !== to)!;
    await menuOf(node(packet.from), placeOf(packet.from));
    menuItem('Packets in flight').dispatchEvent(new KeyboardEvent('keydown', { key: 'ArrowRight', bubbles: true }));
    await settled();
    const name = made.run.protocol.messages[packet.kind]!.name;
    document.querySelectorAll<HTMLElement>('[role="menuitem"]').forEach((item) => {
      if (item.textContent.startsWith(`${name} · n${packet.from} → n${packet.to}`)) item.click();
    });
    await advanceClock(100);
    expect(one('[role="menu"][aria-label="Packet"]').textContent).toContain(`n${packet.from} → n${packet.to}`);
    press('Escape');
    await advanceClock(100);
    await menuOf(one('.stage'), between(1, 2));
    menuItem('Loss, latency and other faults…').click();
    await advanceClock(100);
    expect(useStage().link).toEqual({ from: 1, to: 2, both: true });
  });
});
