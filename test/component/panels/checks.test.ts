import { afterEach, describe, expect, it, vi } from 'vitest';
import ViolationDetails from '#renderer/panels/checks/ViolationDetails.vue';
import ChecksPanel from '#renderer/panels/checks/ChecksPanel.vue';
import SidePanel from '#renderer/panels/side/SidePanel.vue';
import LogPanel from '#renderer/panels/log/LogPanel.vue';
import BrokenBanner from '#renderer/stage/BrokenBanner.vue';
import { useActions } from '#renderer/actions/actions.ts';
import { timeAxis } from '#renderer/panels/timeline/axis.ts';
import { clusterMarks } from '#renderer/panels/timeline/mark-clusters.ts';
import { Announcer } from '#renderer/stage/announcements.ts';
import { useByHand } from '#renderer/stores/by-hand/by-hand.ts';
import { useChecks } from '#renderer/stores/checks.ts';
import { mutantOf } from '#view/text/checks.ts';
import type { ViolationWorld } from '#cluster/world/world.ts';
import { checksOf } from '#protocols/proofs.ts';
import { clear, one, play, scene, settled, show, type TestScene } from '../support/mounting.ts';
import { begin } from '../support/laws.ts';
import { runOf } from '#test/support/scenarios.ts';
import { SLOW } from '#test/support/tiers.ts';
import TaskPanel from '#renderer/panels/side/TaskPanel.vue';
import { momentText } from '#util/format.ts';
import { h, watch } from 'vue';
import { useColumn } from '#renderer/stores/column.ts';

const SECOND = 1_000_000;

const row = (name: string) => one(`[data-check="${name}"]`);
const stateOf = (name: string) => row(name).querySelector('.state')!.textContent;
const head = (name: string) => row(name).querySelector<HTMLButtonElement>('.head')!;
const card = () => document.querySelector<HTMLElement>('[role="alert"]');
const button = (text: string) => one<HTMLButtonElement>('button', text);
const events = () => [...document.querySelectorAll<HTMLButtonElement>('.event')];

/** Opens a story whose quorums (2 of 4) do not intersect, so each half chooses a different value. */
async function disagreement(): Promise<TestScene> {
  const on = await scene();
  await on.run.switchRun('Open', on.bridge.request('library:open', { name: 'quorums-that-miss' }));
  return on;
}

function showColumns(): void {
  show(SidePanel);
  show(TaskPanel);
}

async function violated(): Promise<{ readonly on: TestScene; readonly violation: ViolationWorld }> {
  const on = await disagreement();
  on.ui.tab = 'checks';
  showColumns();
  await play(on, 6 * SECOND);
  return { on, violation: on.run.world!.violations.find(({ check }) => check === 'Agreement')! };
}

afterEach(clear);

it('a run that is still loading does not show the violations of the last one', SLOW, async () => {
  const { on } = await violated();
  const checks = useChecks();
  const shown = [checks.undismissed.length > 0];
  const isViolated = () => shown.push(checks.undismissed.length > 0);
  watch(() => on.run.session?.run, isViolated, { flush: 'pre', once: true });
  await on.run.switchRun('Open', on.bridge.request('library:open', { name: 'majority-and-minority' }));
  await settled();
  expect(shown).toEqual([true, false]);
});

describe('the Checks panel', () => {
  it('the Checks panel lists every check with its meaning, and reports that all hold', async () => {
    const on = await scene({ us: 20 * SECOND });
    on.ui.tab = 'checks';
    showColumns();
    await settled();
    const checks = checksOf('paxos');
    expect(checks.length).toBeGreaterThan(9);
    for (const { name, meaning } of checks) {
      expect(row(name).querySelector('.meaning')!.textContent).toBe(meaning);
      expect(stateOf(name)).toBe('holds');
    }
    expect(one('.figure h2').textContent).toBe(`All ${checks.length} checks hold`);
    expect(document.querySelector('.alert-dot')).toBeNull();
    expect(card()).toBeNull();
  });

  it('the Checks panel notes when a check violated in an older engine has since been corrected', async () => {
    const on = await scene({ protocol: 'raft' });
    show(ViolationDetails, { violations: [{ check: 'EntriesDurable', seq: 0, at: 0, slot: 1, text: '', events: [] }] });
    expect(document.querySelector('.correction')).toBeNull();
    const session = on.run.session!;
    on.run.session = { ...session, header: { ...session.header, engine: 4 } };
    await settled();
    expect(one('.correction').textContent).toContain('EntriesDurable has been corrected since');
  });

  it('the Checks panel lists the checks of a replicated log', async () => {
    const on = await scene({ protocol: 'multipaxos', us: 5 * SECOND });
    on.ui.tab = 'checks';
    showColumns();
    await settled();
    expect(stateOf('AppliedInOrder')).toBe('holds');
  });

  it('the Checks panel lists violated checks first, with their count and time', async () => {
    const { on, violation } = await violated();
    expect(stateOf('Agreement')).toBe('violated');
    expect(row('Agreement').querySelector('.since')!.textContent).toContain(`since ${momentText(violation.at)}`);
    expect(one('section.group:first-of-type h3').textContent).toContain('Violated in this run');
    const failed = new Set(on.run.world!.violations.map(({ check }) => check));
    expect(one('.figure h2').textContent).toContain(`${failed.size} of ${checksOf('paxos').length} checks`);
    expect(stateOf('P1a')).toBe('holds');
    one('[data-back]').click();
    await settled();
    expect(one('.alert-dot').title).toBe('A check has failed');
  });

  it("at a past moment, the Checks panel shows that moment's state and mentions later violations", SLOW, async () => {
    const { on, violation } = await violated();
    on.timeline.seek(violation.events[0]!);
    await settled();
    expect(stateOf('Agreement')).toBe('holds here');
    expect(row('Agreement').querySelector('.since')!.textContent).toContain('violated at');
    expect(one('.figure').textContent).toMatch(/All \d+ checks hold.*Later in this run/);
    expect(document.querySelector('.alert-dot')).toBeNull();
    on.timeline.seek(violation.seq + 1);
    await settled();
    expect(stateOf('Agreement')).toBe('violated');
    on.timeline.goLive();
    await settled();
    expect(stateOf('Agreement')).toBe('violated');
  });

  it('a violation expands to its facts and events, and clicking one seeks to it', async () => {
    const { on, violation } = await violated();
    useChecks().close();
    head('Agreement').click();
    await settled();
    expect(head('Agreement').getAttribute('aria-expanded')).toBe('true');
    expect(row('Agreement').querySelector('.text')!.textContent).toContain(violation.text.slice(1));
    expect(events()).toHaveLength(violation.events.length);
    for (const event of events()) expect(event.querySelector('.sentence')!.textContent).toMatch(/n\d/);
    expect(violation.events.length).toBeGreaterThan(1);
    events()[0]!.click();
    await settled();
    expect(on.timeline.position).toBe(violation.events[0]! + 1);
    expect(events()[0]!.getAttribute('aria-current')).toBe('true');
    expect(on.selection.node).not.toBeNull();
    button('Show the moment').click();
    await settled();
    expect(on.timeline.position).toBe(violation.seq + 1);
    head('Agreement').click();
    await settled();
    expect(events()).toHaveLength(0);
  });

  it('a violation loads events that the log has dropped, and highlights their nodes', SLOW, async () => {
    const { on, violation } = await violated();
    useChecks().close();
    await on.run.setPlayback({ playing: true });
    await settled();
    // Simulates a long run whose log has dropped these rows. They are loaded from the replayer only while paused.
    on.run.liveRows().clear();
    head('Agreement').click();
    await settled();
    expect(events().map(({ textContent }) => textContent)).toEqual(violation.events.map((seq) => `event ${seq + 1}`));
    await on.run.setPlayback({ playing: false });
    await settled();
    for (const event of events())
      expect(event.querySelector('.sentence')!.textContent).toMatch(/^n\d saved promised .*accepted/);
    expect(on.run.past).toBeNull();
    events()[0]!.dispatchEvent(new FocusEvent('focus'));
    expect(on.selection.hoveredNode).not.toBeNull();
  });

  it('playback shows as paused when a check fails before a frame has confirmed Play', async () => {
    const on = await disagreement();
    const stale = on.bridge.frame();
    const ask = vi.spyOn(on.bridge, 'request').mockResolvedValue({ ok: true, value: stale.frame as never });
    await on.run.setPlayback({ playing: true });
    ask.mockRestore();
    expect(stale.playback.playing).toBe(false);
    on.bridge.emit('frame', stale);
    await settled();
    expect(on.run.playing).toBe(true);
    await play(on, 6 * SECOND);
    expect(on.run.world!.violations).not.toEqual([]);
    expect(on.run.playing).toBe(false);
  });

  it('the timeline marks the events of an expanded violation', SLOW, async () => {
    const { violation } = await violated();
    const checks = useChecks();
    checks.close();
    head('Agreement').click();
    await settled();
    button('On the timeline').click();
    expect(checks.marked).toEqual(violation.events);
    head('Agreement').click();
    await settled();
    expect(checks.marked).toEqual([]);
  });
});

it('the show-checks action opens the Checks panel', async () => {
  const on = await scene();
  useActions().perform('show-checks');
  expect(on.ui.tab).toBe('checks');
});

describe('the violation card', () => {
  it('the violation card tells the contradicting facts and the rule', async () => {
    const { violation } = await violated();
    expect(card()!.getAttribute('aria-label')).toBe('A rule is broken');
    expect(card()!.textContent).toContain('That breaks the rule that a chosen value never changes.');
    expect(card()!.textContent).toContain(violation.text.slice(1));
    expect(card()!.textContent).toContain('instance 1');
  });

  it('the card repeats no step in sight, and names the one in which a mutant made its mistake', SLOW, async () => {
    const on = await scene();
    const trace = [
      'C prepares 4 for red with C',
      'deliver prepare from C to A',
      'C prepares 5 with C',
      'deliver promise from A to C',
      'C sends accept to A, C',
    ];
    const fields = { protocol: 'paxos', mutant: 'older-promise-counted', names: ['A', 'B', 'C'], trace };
    const { header, until } = runOf(JSON.stringify({ synod: 1, title: 'Late', ...fields }));
    await begin(on, header, until);
    showColumns();
    await settled();
    const text = () => document.body.textContent.replaceAll(/\s+/g, ' ');
    expect(text()).toContain('Step 5 tells what happened. It began in step 4.');
    expect(text().match(/no quorum of promises/g)).toHaveLength(1);
    useByHand().prefersStory = true;
    await settled();
    expect(card()!.textContent).toMatch(/It began in step 4: A.s promise was for ballot 4\.C, but C counts it/);
    expect(text()).toContain(
      'This run lacks rule 4: Count only this ballot’s promises. An older promise is out of date',
    );
  });

  it.each(['story', 'node'] as const)('a violation is told once, and the panel %s stays open', SLOW, async (tab) => {
    const on = await disagreement();
    on.selection.selectNode(1);
    await settled();
    on.ui.tab = tab;
    on.ui.sideOpen = true;
    const column = useColumn();
    show(() => [column.hasSide && h(SidePanel), h(TaskPanel)]);
    await play(on, 6 * SECOND);
    const { textContent } = document.body;
    expect([on.ui.tab, textContent.match(/wo values are chosen in instance 1/g)]).toEqual([tab, [expect.any(String)]]);
    expect(textContent).not.toContain('Agreement');
  });

  it('the violation card has buttons to seek, list the events, open the panel and save the run', SLOW, async () => {
    const { on, violation } = await violated();
    on.ui.tab = 'branches';
    await settled();
    button('Show the moment').click();
    await settled();
    expect(on.timeline.position).toBe(violation.seq + 1);
    button('Events that led to it').click();
    await settled();
    expect(events()).toHaveLength(violation.events.length);
    events()[0]!.click();
    await settled();
    expect(on.timeline.position).toBe(violation.events[0]! + 1);
    expect(card()).not.toBeNull();
    button('Save this run').click();
    await settled();
    expect(JSON.parse(on.bridge.saved('counter.synod')).digest).toBe(on.bridge.cluster.digest);
    button('Open Checks').click();
    await settled();
    expect(on.ui.tab).toBe('checks');
    expect(head('Agreement').getAttribute('aria-expanded')).toBe('true');
  });

  it('Continue closes the violation card and resumes the run until the next violation', async () => {
    const { on } = await violated();
    await on.run.setPlayback({ playing: false });
    button('Continue').click();
    await settled();
    expect(on.bridge.playback.playing).toBe(true);
    expect(card()).toBeNull();
    await play(on, SECOND);
    on.timeline.seek(10);
    await settled();
    on.timeline.goLive();
    await settled();
    expect(card()).toBeNull();
    for (const [node, value] of [
      [1, 'left'],
      [3, 'right'],
    ] as const)
      await on.run.command({ type: 'propose', node, value, slot: 2 });
    await play(on, 6 * SECOND);
    expect(card()!.textContent).toContain('instance 2');
    one<HTMLButtonElement>('[role="alert"] button[aria-label="Close"]').click();
    await settled();
    expect(card()).toBeNull();
  });

  it('the violation card ignores a violation that a branch inherits, and opens for a new one', SLOW, async () => {
    const { on, violation } = await violated();
    useChecks().close();
    await on.run.fork();
    await settled();
    expect(stateOf('Agreement')).toBe('violated');
    expect(card()).toBeNull();
    on.timeline.seek(violation.events[0]!);
    await settled();
    await on.run.fork();
    await settled();
    expect(stateOf('Agreement')).toBe('holds');
    await play(on, 6 * SECOND);
    expect(card()).not.toBeNull();
  });

  it('a violation is announced once to screen readers', async () => {
    const { on } = await violated();
    const announcer = new Announcer();
    const world = on.bridge.worldNow;
    const { violations } = world;
    announcer.changes({ ...world, violations: [] }, 'instance');
    expect(announcer.changes({ ...world, violations }, 'instance')).toContain(
      `T${violations[0]!.text.slice(1)}. That breaks the rule that a chosen value never changes.`,
    );
    expect(announcer.changes({ ...world, violations }, 'instance')).toEqual([]);
  });
});

describe('outside the Checks panel', () => {
  it('a violation appears as an alarm in the log', SLOW, async () => {
    const on = await disagreement();
    show(LogPanel);
    await play(on, 6 * SECOND);
    const field = one<HTMLInputElement>('input');
    field.value = 'breaks the rule';
    field.dispatchEvent(new Event('input'));
    await settled();
    const alarms = [...document.querySelectorAll('.line.violation .sentence')].map(({ textContent }) => textContent);
    expect(alarms[0]).toMatch(/That breaks the rule that /);
    expect(alarms.join()).not.toContain('Agreement');
  });

  it('a violation is one alarm on the timeline, and Next mark seeks to it', SLOW, async () => {
    const { on, violation } = await violated();
    on.bridge.flushTimeline();
    await settled();
    const alarms = on.timeline
      .marks()
      .filter(({ kind, at }) => (kind === 'violation' || kind === 'conflict') && at === violation.at);
    expect(alarms.every(({ kind }) => kind === 'violation')).toBe(true);
    // The violations of one step form one alarm at any zoom.
    const clusters = clusterMarks(on.timeline.marks(), timeAxis(on.timeline.total), 20_000);
    expect(clusters.filter(({ kind }) => kind === 'violation').map(({ count }) => count)).toEqual([alarms.length]);
    on.timeline.seek(violation.seq);
    await settled();
    expect(on.timeline.markAfter()).toMatchObject({ kind: 'violation', seq: violation.seq });
  });

  it('a mutant is labelled as broken on purpose', async () => {
    await scene({ mutant: 'node-number-first' });
    show(BrokenBanner);
    expect(one('.mutant').textContent).toBe('Broken on purpose: node-number-first');
    expect(mutantOf({ protocol: 'paxos' })).toBeNull();
  });

  it('checks that a run leaves out are listed as not run, and not among those that hold', async () => {
    await scene({ mutant: 'one-phase-final-votes' });
    show(ChecksPanel);
    expect(one('header h2').textContent).toBe('1 check holds, 16 not run');
    expect(one('[aria-label="Invariants"]').textContent).not.toContain('P1a');
    expect(one('[aria-label="Not run"]').textContent).toContain('P1a');
  });

  it('a standard protocol has no mutant label', async () => {
    await scene();
    show(BrokenBanner);
    expect(document.querySelector('.mutant')).toBeNull();
  });
});
