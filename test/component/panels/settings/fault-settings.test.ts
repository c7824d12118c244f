import { afterEach, describe, expect, it } from 'vitest';
import NetworkPanel from '#renderer/panels/settings/NetworkPanel.vue';
import NodeFaults from '#renderer/panels/settings/NodeFaults.vue';
import SettingsColumn from '#renderer/panels/settings/SettingsColumn.vue';
import { useStage } from '#renderer/stores/stage.ts';
import type { LinkFault } from '#cluster/network/faults/fault.ts';
import { linkFaults, nodeFaults } from '#cluster/network/faults/registry.ts';
import { defaultNetwork } from '#cluster/network/settings.ts';
import { directionKey, type Direction } from '#cluster/network/topology.ts';
import { clear, one, play, press, scene, settled, show, advanceClock, type TestScene } from '../../support/mounting.ts';
import { type } from '../../support/typing.ts';
import { SLOW } from '#test/support/tiers.ts';

afterEach(clear);

describe('network faults', () => {
  it('network fault controls are collapsed until the fault is active', SLOW, async () => {
    const on = await scene();
    show(SettingsColumn);
    expect(document.querySelector('[data-fault="flapping"]')).toBeNull();
    expect(one('.more').textContent).toContain('flapping');
    await on.run.command({ type: 'network', settings: { flapping: { down: 0.25 } } });
    await settled();
    expect(one('[data-fault="flapping"]')).not.toBeNull();
    expect(one('.more').textContent).not.toContain('flapping');
    // The control stays when the fault is turned off, so that the layout does not jump.
    await on.run.command({ type: 'network', settings: { flapping: { down: 0 } } });
    await settled();
    expect(one('[data-fault="flapping"]')).not.toBeNull();
  });

  it("a network fault's controls are generated from its declaration", async () => {
    const on = await scene();
    const fog: LinkFault = {
      kind: 'link',
      name: 'fog',
      label: 'Fog',
      meaning: 'Packets lose their way.',
      fields: {
        density: {
          type: 'number',
          label: 'Density',
          unit: 'share',
          min: 0,
          max: 1,
          default: 0,
          meaning: 'How thick it is.',
        },
        kind: {
          type: 'choice',
          label: 'Kind of fog',
          choices: [
            { value: 'sea', label: 'Sea fog' },
            { value: 'valley', label: 'Valley fog' },
          ],
          default: 'sea',
          meaning: 'Where it comes from.',
        },
      },
      active: ({ density }) => (density as number) > 0,
      judge: () => {},
      swarm: () => ({ density: 0, kind: 'sea' }),
    };
    on.run.world!.network = { ...defaultNetwork(), fog: { density: 0.2, kind: 'valley' } };
    show(NetworkPanel, { faults: [...linkFaults, fog] });
    await settled();
    expect(one<HTMLInputElement>('[data-fault="fog"] input').value).toBe('20');
    expect(one('[data-fault="fog"] [data-state="on"]').textContent.trim()).toBe('Valley fog');
    one<HTMLButtonElement>('[data-fault="fog"] button', 'Sea fog').click();
    await advanceClock(150);
    expect(on.bridge.commands).toEqual([{ type: 'network', settings: { fog: { density: 0.2, kind: 'sea' } } }]);
  });
});

describe('the settings of a read-only run', () => {
  it('the settings of a read-only run are disabled, with the reason in a tooltip', SLOW, async () => {
    const on = await scene();
    show(SettingsColumn);
    const locked = () =>
      [...document.querySelectorAll<HTMLFieldSetElement>('fieldset')].map(({ disabled }) => disabled);
    const thumbs = () =>
      [...document.querySelectorAll('[role="slider"]')].map((thumb) => thumb.getAttribute('tabindex') === null);
    expect(new Set([...locked(), ...thumbs()])).toEqual(new Set([false]));
    on.run.session = { ...on.run.session!, readOnly: 'it was written by a newer Synod' };
    await settled();
    expect(new Set([...locked(), ...thumbs()])).toEqual(new Set([true]));
    expect(document.querySelector('fieldset')!.title).toContain('newer Synod');
    one<HTMLButtonElement>('.more').click();
    await settled();
    expect(one('[data-fault="flapping"]')).not.toBeNull();
  });
});

describe('the links in the settings', () => {
  async function editor(link?: Direction, options: Parameters<typeof scene>[0] = {}): Promise<TestScene> {
    const on = await scene({ us: 1000, ...options });
    useStage().openLink(link, false);
    show(SettingsColumn);
    await settled();
    return on;
  }

  const listed = (group = '') =>
    [...document.querySelectorAll(`.links${group && `[aria-label="${group}"]`} button`)].map(
      (link) => link.textContent,
    );

  it('the list describes the faults of each link, and of each direction where they differ', SLOW, async () => {
    const on = await editor();
    expect(listed('loses nothing, about 550 ms')).toHaveLength(10);
    await on.run.command({ type: 'cut', links: [{ from: 1, to: 2 }] });
    await on.run.command({ type: 'link', from: 3, to: 1, settings: { loss: { probability: 0.4 } } });
    await settled();
    expect(listed('cut, loses nothing, about 550 ms')).toEqual(['n1 → n2']);
    expect(listed('loses 40 %, about 550 ms, own settings')).toEqual(['n3 → n1']);
    expect(listed('loses nothing, about 550 ms').slice(0, 3)).toEqual(['n2 → n1', 'n1 → n3', 'n1 ↔ n4']);
    one<HTMLButtonElement>('button', 'Reset all links').click();
    await settled();
    expect(on.run.world!.links.size).toBe(0);
  });

  it('the list takes the focus, and arrow keys move through it', SLOW, async () => {
    await editor();
    for (const [key, link] of [
      ['ArrowDown', 'n1 ↔ n3'],
      ['ArrowRight', 'n1 ↔ n4'],
      ['End', 'n4 ↔ n5'],
      ['ArrowRight', 'n4 ↔ n5'],
    ] as const) {
      press(key);
      await settled();
      expect(document.activeElement!.textContent).toBe(link);
    }
  });

  it('the list includes links between clients and servers, but none between clients', SLOW, async () => {
    await editor(undefined, { protocol: 'multipaxos', nodes: 3 });
    expect(listed()).toHaveLength(9);
    expect(document.body.textContent).not.toMatch(/\bn1[6-9]\b/);
    one<HTMLButtonElement>('.links button', 'n3 ↔ c1').click();
    await settled();
    expect(document.activeElement).toBe(one('[aria-label="Link n3 ↔ c1"]'));
  });

  it('a setting that Find names is that of the whole network', SLOW, async () => {
    const on = await editor({ from: 1, to: 2 });
    on.ui.wantedSetting = { name: 'Loss', within: undefined };
    await settled();
    expect(useStage().scope).toBe('network');
    expect(document.activeElement).toBe(one('[data-fault="loss"] input'));
  });

  it('a challenge offers only its moves, and tells the other values', SLOW, async () => {
    const on = await editor({ from: 1, to: 2 });
    const session = on.run.session!;
    on.run.session = { ...session, header: { ...session.header, challenge: { moves: ['link'] } as never } };
    await settled();
    const loss = () => one<HTMLFieldSetElement>('[data-fault="loss"]');
    expect([loss().disabled, document.querySelector('.state button')]).toEqual([false, null]);
    one<HTMLButtonElement>('button', 'Whole network').click();
    await settled();
    expect(document.querySelector('fieldset:not([disabled]), [aria-label="Presets"]')).toBeNull();
    expect(loss().querySelector('input')!.value).toBe('0');
  });

  it('the editor sets a fault for one or both directions, and resets it to the network default', async () => {
    const on = await editor({ from: 1, to: 2 });
    const loss = () => one<HTMLInputElement>('[data-fault="loss"] input');
    type(loss(), '40');
    await advanceClock(200);
    expect(on.run.world!.links.get(directionKey(1, 2))!.loss).toEqual({ probability: 0.4 });
    expect(on.run.world!.links.has(directionKey(2, 1))).toBe(false);
    one<HTMLButtonElement>('[aria-label="Direction"] button', 'Both ways').click();
    await settled();
    expect(one('.link-scope .origin').textContent).toContain('The two directions differ.');
    type(loss(), '70');
    await advanceClock(200);
    expect(on.run.world!.links.get(directionKey(2, 1))!.loss).toEqual({ probability: 0.7 });
    one<HTMLButtonElement>('.link-scope .origin button').click();
    await settled();
    expect(on.run.world!.links.size).toBe(0);
    expect(loss().value).toBe('0');
  });

  it('the editor cuts and heals a link', async () => {
    const on = await editor({ from: 1, to: 2 });
    one<HTMLButtonElement>('.link-scope .state button', 'Cut').click();
    await settled();
    expect([...on.run.world!.cuts]).toEqual([directionKey(1, 2)]);
    one<HTMLButtonElement>('.link-scope .state button', 'Heal').click();
    await settled();
    expect(on.run.world!.cuts.size).toBe(0);
  });
});

describe('faults of a node', () => {
  async function faults(): Promise<TestScene> {
    const on = await scene({ us: 1_000_000 });
    show(NodeFaults, { node: 2 });
    one<HTMLButtonElement>('[aria-label="Clock, disk and timers"] .head').click();
    await settled();
    return on;
  }

  it('the inspector lists all node faults, and marks the unsafe ones', async () => {
    await faults();
    for (const { name } of nodeFaults) expect(one(`[data-fault="${name}"]`)).not.toBeNull();
    expect(document.querySelectorAll('.unsafe')).toHaveLength(nodeFaults.filter(({ unsafe }) => unsafe).length);
    expect(one('.summary').textContent).toBe('no faults');
  });

  it('node faults apply at once, except one-shot faults, which need a click', async () => {
    const on = await faults();
    type(one('[data-fault="clock"] input'), '0.5');
    await advanceClock(150);
    expect(on.run.world!.nodes.get(2)!.faults.get('clock')).toEqual({ rate: 0.5 });
    expect(one('.summary').textContent).toBe('has a clock that runs at 0.5 times normal speed');
    type(one('[data-fault="freeze"] input'), '3000');
    await advanceClock(150);
    expect(on.run.world!.nodes.get(2)!.faults.has('freeze')).toBe(false);
    one<HTMLButtonElement>('button', 'Freeze n2 now').click();
    await settled();
    expect(on.run.world!.nodes.get(2)!.faults.get('freeze')).toEqual({ duration: 3_000_000 });
    expect(one('.summary').textContent).toContain('is frozen for 3 s');
    await play(on, 3_100_000);
    expect(one('.summary').textContent).not.toContain('stands still');
  });

  it("the inspector lists a node's timers, and can fire one at once", async () => {
    const on = await faults();
    const timer = [...on.run.world!.nodes.get(2)!.timers.keys()][0]!;
    one<HTMLButtonElement>(`[aria-label="Fire timer: ${on.run.protocol.describeTimer(timer)}"]`).click();
    await settled();
    expect(on.bridge.commands).toEqual([{ type: 'fire', node: 2, timer }]);
  });
});
