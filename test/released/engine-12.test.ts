/**
 * The recorded defaults of engine 12 are those that 2.0.0 used. runs.test.ts replays its runs, flags.test.ts reads its
 * help, and engine-7.test.ts and engine-8.test.ts use its library.
 */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { releasedDefaults } from '#features/teaching/challenge/released-defaults.ts';
import { openRunFile } from '#scenario/run-file.ts';
import { ENGINE_12 } from './released.ts';

it.each(['rivals', 'stand-ins'])('the recorded defaults of engine 12 are the settings of %s', (name) => {
  const { header } = openRunFile(readFileSync(join(ENGINE_12, `${name}.synod`), 'utf8'), name).run;
  const { clients, config } = releasedDefaults[12].protocols[header.protocol];
  // A header omits `joining` while it has the value that earlier engines implied.
  const stored = header.protocol === 'raft' ? { joining: 'catch-up', ...header.config } : header.config;
  // Roles are derived from the number of nodes.
  const { roles: _roles, ...settings } = stored;
  expect({ clients: header.clients, config: settings }).toEqual({ clients, config });
});
