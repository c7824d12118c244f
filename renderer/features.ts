/** The window's features. No other file outside `features` imports one. */
import { experiments } from './features/experiments/feature.ts';
import { fuzz } from './features/fuzz/feature.ts';
import { programs } from './features/programs/feature.ts';
import { search } from './features/search/feature.ts';
import { teaching } from './features/teaching/feature.ts';
import type { WindowFeature } from './lib/feature.ts';

export const features: readonly WindowFeature[] = [programs, experiments, search, fuzz, teaching];
