import { onScopeDispose, shallowRef, type Ref } from 'vue';
import type { SessionInfo } from '#cluster/events/frames.ts';
import { followNames } from '#util/names.ts';
import { stableList } from '../lib/stable.ts';

/** The names of every open run. The clusters of a comparison come last, and cover the single run. */
const open = shallowRef<readonly Readonly<Ref<readonly string[]>>[]>([]);

/** Lets the whole window call the servers by this run's names. What has read a name is drawn again when they change. */
export function showNamesOf(session: Readonly<Ref<SessionInfo | null>>): void {
  const names = stableList(() => session.value?.header.names ?? []);
  open.value = [...open.value, names];
  followNames(() => open.value.at(-1)?.value);
  onScopeDispose(() => (open.value = open.value.filter((one) => one !== names)));
}
