/** Playwright's `expect`, whose `poll` would otherwise back off to one look a second. */
import { expect as base } from '@playwright/test';

const INTERVALS_MS = [20, 50, 100];

const poll: typeof base.poll = (actual, options) =>
  base.poll(actual, { intervals: INTERVALS_MS, ...(typeof options === 'string' ? { message: options } : options) });

export const expect = Object.assign(base.configure({}), { poll });
