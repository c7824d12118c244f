/** What the features add, for the window's core, which imports none of them. It is the same for every run on screen. */
import { shallowRef } from 'vue';
import type { FeatureAction, FeatureParts, WindowFeature } from './feature.ts';
import type { FeatureStores } from '../stores/feature-stores.ts';
import type { ActionContext } from '../actions/action.ts';

const installed = shallowRef<readonly WindowFeature[]>([]);
const loaded = shallowRef<readonly FeatureParts[]>([]);

/** Call it before anything is mounted. */
export function installFeatures(features: readonly WindowFeature[]): void {
  installed.value = features;
}

export function featureActions(): FeatureAction[] {
  return installed.value.flatMap(({ actions }) => actions);
}

export function featureMenuEntries(menu: NonNullable<FeatureAction['menu']>): string[] {
  return featureActions().flatMap((action) => (action.menu === menu ? action.id : []));
}

/** Returns the ID of the action that takes this one's place in the run, or else its own. */
export function actionInPlaceOf(id: string, run: ActionContext['run']): string {
  return featureActions().find(({ replaces, offered }) => replaces === id && (offered?.(run) ?? true))?.id ?? id;
}

export function useFeatureStores(): FeatureStores {
  const stores = {};
  for (const { useStores } of installed.value) Object.assign(stores, useStores?.());
  return stores as FeatureStores;
}

export function beginFeatures(stores: FeatureStores): void {
  for (const { onBegun } of installed.value) onBegun?.(stores);
}

export async function loadFeatureParts(): Promise<void> {
  loaded.value = await Promise.all(installed.value.map(async ({ loadParts }) => (await loadParts()).parts));
}

/** Returns what the features put in a place, in their order; nothing until `loadFeatureParts` is done. */
export function featureParts<Place extends keyof FeatureParts>(place: Place): NonNullable<FeatureParts[Place]>[] {
  return loaded.value.flatMap(({ [place]: part }) => (part === undefined ? [] : [part]));
}
