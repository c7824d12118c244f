/** Mounts components with their stores, tooltips and a real cluster behind the bridge. */
import { mount, type VueWrapper } from '@vue/test-utils';
import { createPinia, disposePinia, setActivePinia, type Pinia } from 'pinia';
import { TooltipProvider } from 'reka-ui';
import { vi } from 'vitest';
import { h, nextTick, type Component } from 'vue';
import { useBranches } from '#renderer/stores/time/branches.ts';
import { useFiles } from '#renderer/stores/files.ts';
import { useTimeline } from '#renderer/stores/time/timeline.ts';
import { useRun } from '#renderer/stores/run.ts';
import { useSelection } from '#renderer/stores/selection.ts';
import { useUi } from '#renderer/stores/ui.ts';
import { waitForReplies, InlineBridge, type BridgeOptions } from './harness.ts';

export interface TestScene {
  readonly bridge: InlineBridge;
  readonly run: ReturnType<typeof useRun>;
  readonly selection: ReturnType<typeof useSelection>;
  readonly ui: ReturnType<typeof useUi>;
  readonly timeline: ReturnType<typeof useTimeline>;
  readonly branches: ReturnType<typeof useBranches>;
  readonly files: ReturnType<typeof useFiles>;
}

const FRAME_MS = 16;

const scenes: TestScene[] = [];
const pinias: Pinia[] = [];
const wrappers: VueWrapper[] = [];
/** The current test's Pinia, kept here because pending work from an earlier test can change the active one. */
let pinia: Pinia = createPinia();

/** Fakes timers and frames, so that no test waits for a throttle or an animation. */
function useVirtualClock(): void {
  if (vi.isFakeTimers()) return;
  vi.useFakeTimers({
    toFake: ['setTimeout', 'clearTimeout', 'requestAnimationFrame', 'cancelAnimationFrame', 'performance'],
  });
}

/** Creates stores on a cluster that has run for `us` of virtual time. */
export async function scene(options: BridgeOptions & { readonly us?: number } = {}): Promise<TestScene> {
  useVirtualClock();
  localStorage.clear();
  const bridge = await InlineBridge.start(options);
  Object.defineProperty(window, 'synod', { configurable: true, value: bridge });
  setActivePinia((pinia = createPinia()));
  pinias.push(pinia);
  const made = {
    bridge,
    run: useRun(),
    selection: useSelection(),
    ui: useUi(),
    timeline: useTimeline(),
    branches: useBranches(),
    files: useFiles(),
  };
  scenes.push(made);
  bridge.cluster.runUntil(options.us ?? 0);
  await made.run.attach();
  await settled();
  return made;
}

export function show(component: Component, props: Record<string, unknown> = {}): VueWrapper {
  const wrapper = mount(
    { render: () => h(TooltipProvider, { delayDuration: 0 }, { default: () => h(component, props) }) },
    { attachTo: document.body, global: { plugins: [pinia] } },
  );
  wrappers.push(wrapper);
  return wrapper;
}

/** Waits until all sent frames are applied and rendered. */
export async function settled(): Promise<void> {
  useVirtualClock();
  // In a busy run, the DOM lags behind the canvas.
  for (let frames = 0; frames < 3 || scenes.some(isBehind); frames++) {
    await vi.advanceTimersByTimeAsync(FRAME_MS);
    await waitForReplies();
    await vi.dynamicImportSettled();
    await nextTick();
  }
  setActivePinia(pinia);
}

function isBehind({ run }: TestScene): boolean {
  return run.past === null && (run.painted()?.seq ?? 0) > run.liveSeq;
}

/** Advances the page's clock by `ms`, for throttled updates. */
export async function advanceClock(ms: number): Promise<void> {
  useVirtualClock();
  await vi.advanceTimersByTimeAsync(ms);
  await settled();
}

/** Waits for the throttled story, headline and timeline, since no further frame will flush them. */
export function flushThrottled(): Promise<void> {
  return advanceClock(450);
}

export async function play({ bridge }: TestScene, us: number): Promise<void> {
  await waitForReplies();
  bridge.play(us);
  await settled();
}

/** Unmounts all components, detaches their runs and stops their stores. Call after each test. */
export function clear(): void {
  for (const wrapper of wrappers.splice(0)) wrapper.unmount();
  for (const { run } of scenes.splice(0)) run.detach();
  pinias.splice(0).forEach(disposePinia);
  document.body.innerHTML = '';
}

export function press(key: string, modifiers: KeyboardEventInit = {}): void {
  for (const type of ['keydown', 'keyup'])
    (document.activeElement ?? window).dispatchEvent(
      new KeyboardEvent(type, { key, bubbles: true, cancelable: true, ...modifiers }),
    );
}

/** Opens a menu with the keyboard, and picks its items in turn. A menu of checkboxes is closed afterwards. */
export async function pick(button: string, ...items: string[]): Promise<void> {
  one(button).dispatchEvent(new KeyboardEvent('keydown', { key: 'Enter', bubbles: true }));
  await settled();
  for (const item of items) {
    [...document.querySelectorAll<HTMLElement>('[role^="menuitem"]')]
      .find(({ textContent }) => textContent.trim().endsWith(item))!
      .click();
    await nextTick();
  }
  document
    .querySelector('[role="menu"]')
    ?.dispatchEvent(new KeyboardEvent('keydown', { key: 'Escape', bubbles: true }));
  await settled();
}

/**
 * Returns the only matching element.
 * @throws Error if there is none or more than one.
 */
export function one<T extends HTMLElement>(selector: string, text?: string): T {
  const found = [...document.querySelectorAll<T>(selector)].filter(
    (element) => text === undefined || element.textContent.trim() === text,
  );
  if (found.length !== 1)
    throw new Error(`${found.length} elements match ${selector}${text === undefined ? '' : ` with "${text}"`}`);
  return found[0]!;
}
