/** Polls a background job of the main process while its view is shown. */
import { onUnmounted, shallowRef } from 'vue';
import type { IpcResult } from '#session/contract/contract.ts';
import type { JobState } from '#features/experiments/window/contract.ts';
import type { SessionInfo } from '#cluster/events/frames.ts';
import { useComparison } from './store.ts';

const POLL_MS = 300;

export function useJob<State extends JobState>(ask: () => Promise<IpcResult<State>>) {
  const comparison = useComparison();
  const state = shallowRef<State | null>(null);
  let timer: ReturnType<typeof setTimeout> | undefined;
  let [latest, shown, opening] = [0, true, false];
  onUnmounted(() => (shown = false));
  // Pause the hidden clusters to leave the CPU to the job.
  if (comparison.status?.playback.playing === true) void comparison.setPlayback({ playing: false });

  async function refresh(): Promise<void> {
    clearTimeout(timer);
    if (!shown) return;
    const [request, began] = [++latest, performance.now()];
    const answer = await ask();
    if (request !== latest || !answer.ok) return;
    state.value = answer.value;
    // Large results take long to summarise, so poll them less often.
    if (answer.value.running) timer = setTimeout(refresh, Math.max(POLL_MS, 4 * (performance.now() - began)));
  }

  /** Ignores calls while a run is opening, so a double click opens it once. */
  async function openRun(request: () => Promise<IpcResult<SessionInfo>>): Promise<void> {
    if (opening) return;
    opening = true;
    await comparison.openRun('Open the run', request());
    opening = false;
  }

  return { state, refresh, openRun };
}
