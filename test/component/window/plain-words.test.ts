/** No default view shows bookkeeping, such as `c1.1001#17`, and none but *Checks* names a check. */
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import App from '#renderer/App.vue';
import { useWhy } from '#renderer/stores/why.ts';
import { plainSentence } from '#view/text/log.ts';
import { driveInline } from '#session/terminal/drive/inline.ts';
import type { ReportPart } from '#session/terminal/options/shared.ts';
import { RunReport } from '#session/terminal/run/report.ts';
import type { ScenarioRun } from '#scenario/start.ts';
import { jargonIn } from '#test/support/view/jargon.ts';
import { libraryRun, runOf } from '#test/support/scenarios.ts';
import { SLOW, slowUnless } from '#test/support/tiers.ts';
import { opened } from '../support/headline.ts';
import { advanceClock, play, settled, show } from '../support/mounting.ts';
import { pageTexts } from '../support/page-texts.ts';
import { clearStage, stubStageLayout } from '../stage/stage-scene.ts';
import { unfoldStory } from '../support/unfold-story.ts';
const SECOND = 1_000_000;

beforeEach(stubStageLayout);
afterEach(clearStage);

/** Between them, these have every protocol, traces, mutants, and erased and lying disks. */
const STORIES =
  `broken-hurry trace-erased-disk amnesia lying-disk broken-low-promise lost-disk trace-next-id client-retry
  broken-late-append broken-old-reply raft-client-retry trace-figure-8 zab-truncated trace-truncated one-said-no`.split(
    /\s+/,
  );

/** A server of a log loses its disk and joins again, and another runs out of space. */
const diskFaults = (protocol: string): string => `synod: 1
title: Disks
protocol: ${protocol}
nodes: 3
seed: 2
until: 25 s
config: { load: { pause: 1 s } }
commands:
  - { at: 6 s, type: crash, node: n1 }
  - { at: 7 s, type: restart, node: n1, disk: erased }
  - { at: 18 s, type: fault, node: n2, fault: full-disk, settings: { full: 'yes' } }
`;

async function printed({ header, until, expected }: ScenarioRun, only: ReportPart): Promise<string> {
  let text = '';
  const write = (more: string): void => void (text += more);
  const report = new RunReport(header, { title: '', json: false, only: [only], expected, write });
  const listener = { events: report.events.bind(report), problem: report.problem.bind(report) };
  const { signal } = new AbortController();
  const { end, digest } = await driveInline({ header, until: until!, speed: 'max', signal, listener });
  report.end({ at: end.at, digest });
  return text.replaceAll(/\n {13}(?=\S)/g, ' ');
}

describe('the terminal', () => {
  const runs = [
    ...STORIES.map((name) => [name, () => libraryRun(name)] as const),
    ...['multipaxos', 'raft', 'zab'].map(
      (name) => [`${name} with disk faults`, () => runOf(diskFaults(name))] as const,
    ),
  ];
  for (const [at, [name, run]] of runs.entries())
    it(`tells ${name} in plain words, as a story and as events`, slowUnless(at === 0), async () => {
      for (const only of ['story', 'all'] as const) {
        const lines = (await printed(run(), only))
          .split('\n')
          .filter((line) => !/^ {2}(VIOLATED|expected) |^(Passed|Failed): /.test(line));
        expect(lines.filter((line) => jargonIn(line, run().header.protocol).length > 0)).toEqual([]);
      }
    });
});

it.each(STORIES)('the window tells %s in plain words', SLOW, async (name) => {
  const on = await opened(name);
  const app = show(App);
  const { header, until } = libraryRun(name);
  // A violation pauses the run.
  for (let left = 3; left > 0 && on.run.world!.at < until!; left--) await play(on, Math.min(until!, 20 * SECOND));
  const texts = new Set<string>();
  const look = async (): Promise<void> => {
    await vi.dynamicImportSettled();
    await advanceClock(300);
    // A scenario's description and expectations are its author's own words.
    for (const text of pageTexts(app, (element) => element.closest('section.lesson') === null)) texts.add(text);
  };
  on.ui.tab = 'story';
  await unfoldStory();
  for (const view of on.ui.views.filter((one) => one !== 'log')) {
    on.ui.showBelow(view);
    await look();
  }
  for (const slot of [1, 2]) {
    on.ui.showBelow('rows');
    await look();
    document.querySelector<HTMLElement>('[role="grid"]')?.focus();
    on.selection.selectSlot(slot);
    useWhy().ask({ type: 'slot', slot });
    await look();
  }
  await settled();
  const { rows, protocol } = on.run;
  for (let at = rows.start; at < rows.end; at++) texts.add(plainSentence(protocol, rows.at(at)!));
  for (const { text } of on.timeline.marks()) texts.add(text);
  expect([...texts].filter((text) => jargonIn(text, header.protocol).length > 0)).toEqual([]);
  // Confirms that the sweep sees the telling.
  const isTold = [...texts].some((text) => text.includes('That breaks the rule that'));
  expect(isTold).toBe(/broken|amnesia|(erased|lying)-disk/.test(name));
});
