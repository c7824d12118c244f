/** Reads the run's state from the window's store: what every part of the screen must agree with. */
import type { Page } from '@playwright/test';
import type { World } from '#cluster/world/world.ts';

export interface ChosenRow {
  readonly slot: number;
  readonly value: string;
  /** The nodes whose votes chose the value. */
  readonly quorum: readonly number[];
  readonly knownTo: readonly number[];
}

export interface RunFacts {
  readonly run: number;
  /** The event at which the latest step By hand ended: 0 before the first step, and `null` during one. */
  readonly stepEnd: number | null;
  /** Newest first. */
  readonly chosen: readonly ChosenRow[];
  /** The servers that believe that they lead, the latest last. */
  readonly leaders: readonly number[];
  readonly hasLeaders: boolean;
  /** Whether a lesson's question hides the verdicts. */
  readonly withholds: boolean;
}

export function factsOf(page: Page): Promise<RunFacts> {
  return page.evaluate(() => {
    const { $pinia } = Reflect.get(document.querySelector('#app')!, '__vue_app__').config.globalProperties;
    const { world, frameRun, liveSeq, hasLeaders, withholds } = Reflect.get($pinia, '_s').get('run') as RunFacts & {
      world: World | null;
      frameRun: number;
      liveSeq: number;
    };
    const { end } = world?.steps.at(-1) ?? { end: 0 };
    const chosen = [...(world?.chosen.values() ?? [])].map(({ slot, value, quorum, knownTo }) => ({
      slot,
      value,
      quorum: [...quorum],
      knownTo: [...knownTo.keys()].sort((a, b) => a - b),
    }));
    return {
      run: frameRun,
      // The world changes in place, ahead of the throttled text.
      stepEnd: end !== null && end <= liveSeq ? end : null,
      chosen: chosen.sort((a, b) => b.slot - a.slot),
      leaders: (world?.terms ?? []).filter(({ until }) => until === null).map(({ node }) => node),
      hasLeaders,
      withholds,
    };
  });
}
