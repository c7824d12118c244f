/** Measures frame times while the full-height diagram scrolls and zooms, against an empty page. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { BARE, Electron, SYNOD } from './electron.ts';
import { watchFrames } from './frame-lengths.ts';
import { median, type BenchRow } from './row.ts';

const ROUNDS = 3;
const EVENTS = [10_000, 100_000];
const CLUSTERS = [
  { nodes: 8, clients: 1 },
  { nodes: 15, clients: 8 },
] as const;
const FRAME_MS = 16.7;

interface ScrollFrameStats {
  readonly late: number;
  readonly p95: number;
}

type Bridge = {
  request(channel: string, argument: unknown): Promise<{ readonly ok: boolean; readonly value?: unknown }>;
};

/** Runs in the page. Sends a wheel event every frame and returns the frame times in ms. */
function move({ ctrl, ms }: { readonly ctrl: boolean; readonly ms: number }): Promise<number[]> {
  const field = document.querySelector('.field-of-packets')!;
  const { left, top, width, height } = field.getBoundingClientRect();
  return new Promise((done) => {
    const lengths: number[] = [];
    const begun = performance.now();
    let last = begun;
    const look = (): void => {
      const now = performance.now();
      lengths.push(now - last);
      last = now;
      if (now - begun > ms) return done(lengths);
      const deltaY = (ctrl ? 40 : 60) * Math.sign(Math.cos((now - begun) / 400));
      field.dispatchEvent(
        new WheelEvent('wheel', {
          deltaY,
          ctrlKey: ctrl,
          clientX: left + width / 2,
          clientY: top + height / 2,
          bubbles: true,
          cancelable: true,
        }),
      );
      requestAnimationFrame(look);
    };
    requestAnimationFrame(look);
  });
}

async function press(electron: Electron, name: string): Promise<void> {
  await electron.evaluate(async (called) => {
    for (;;) {
      const found = [...document.querySelectorAll<HTMLElement>('[role="menuitem"], button')].find(
        (each) => each.textContent?.trim() === called || each.getAttribute('aria-label') === called,
      );
      if (found !== undefined) {
        found.dispatchEvent(new MouseEvent('mousedown', { bubbles: true, button: 0 }));
        return found.click();
      }
      await new Promise((done) => requestAnimationFrame(done));
    }
  }, name);
}

function framesOf(lengths: readonly number[]): ScrollFrameStats {
  const sorted = [...lengths].sort((a, b) => a - b);
  return {
    late: lengths.filter((length) => length > FRAME_MS * 1.1).length / lengths.length,
    p95: sorted[Math.floor(sorted.length * 0.95)]!,
  };
}

export async function inApp<T>(
  folder: string,
  work: (electron: Electron) => Promise<T>,
  args: readonly string[] = [],
): Promise<T> {
  const userData = mkdtempSync(join(tmpdir(), 'synod-bench-'));
  const electron = await Electron.launch(folder, userData, args);
  try {
    return await work(electron);
  } finally {
    await electron.close();
    rmSync(userData, { recursive: true, force: true });
  }
}

async function runUntilEvents(
  electron: Electron,
  { nodes, clients }: (typeof CLUSTERS)[number],
  events: number,
): Promise<void> {
  await electron.evaluate(
    async (wanted) => {
      const bridge = (window as unknown as { synod: Bridge }).synod;
      await bridge.request('session:new', {
        protocol: 'multipaxos',
        nodes: wanted.nodes,
        clients: wanted.clients,
        seed: 1,
      });
      await bridge.request('playback:set', { playing: true, speed: 'max' });
      const count = (): number => Number(document.querySelector('[aria-label="Moment of the run"]')?.ariaValueMax ?? 0);
      while (count() < wanted.events) await new Promise((done) => setTimeout(done, 20));
      await bridge.request('playback:set', { playing: false });
    },
    { nodes, clients, events },
  );
}

export async function measureFrames(): Promise<BenchRow[]> {
  const found = new Map<string, ScrollFrameStats[]>();
  const bare: ScrollFrameStats[] = [];
  const keep = (name: string, moved: ScrollFrameStats): void =>
    void found.set(name, [...(found.get(name) ?? []), moved]);
  for (let round = 0; round < ROUNDS; round++) {
    bare.push(await inApp(BARE, watchFrames));
    for (const cluster of CLUSTERS) {
      for (const events of EVENTS) {
        await inApp(SYNOD, async (electron) => {
          await runUntilEvents(electron, cluster, events);
          await press(electron, 'Diagram');
          await press(electron, 'More views');
          await press(electron, 'Full height');
          const name = `${events.toLocaleString('en')} events, ${cluster.nodes + cluster.clients} lanes`;
          keep(`${name}: going through time`, framesOf(await electron.evaluate(move, { ctrl: false, ms: 3000 })));
          await press(electron, 'Show all');
          keep(`${name}: all in sight, zooming`, framesOf(await electron.evaluate(move, { ctrl: true, ms: 3000 })));
        });
      }
    }
  }
  const of = (moved: readonly ScrollFrameStats[], what: keyof ScrollFrameStats): number =>
    median(moved.map((one) => one[what]));
  return [...found].flatMap(([name, moved]): BenchRow[] => [
    {
      bench: 'diagram',
      metric: `${name}, late frames`,
      value: 100 * of(moved, 'late'),
      unit: '%',
      reference: 100 * of(bare, 'late'),
    },
    {
      bench: 'diagram',
      metric: `${name}, 95 % of frames take at most`,
      value: of(moved, 'p95'),
      unit: 'ms',
      reference: of(bare, 'p95'),
    },
  ]);
}
