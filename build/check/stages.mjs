import { VITEST_PROJECTS } from './vitest.mjs';

/** The stages of `npm test`. The workflow for pull requests must name each. */
export const QUICK_STAGES = ['types', 'lint', 'format', ...VITEST_PROJECTS, 'packaging', 'e2e'];
