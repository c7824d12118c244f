/** Programs read the events of `--json`, whose sentences are all that a message's content has there. */
import { createHash } from 'node:crypto';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { slowUnless } from '../support/tiers.ts';
import { inProcess } from './in-process.ts';
import { ENGINE_4, ENGINE_9, TRACES_9 } from './released.ts';

/** The start of the SHA-256 of the event lines that 1.2.0 printed. */
const PRINTED = [
  [ENGINE_4, 'joint-consensus', '66da7e84cd8a42ed'],
  [ENGINE_4, 'added-then-removed-zab', 'dc633305f431196a'],
  [ENGINE_4, 'erased-ghost-entry', '73a4d6851617f145'],
  [ENGINE_4, 'deaf-leader', 'db0050d41baa0890'],
  [ENGINE_9, 'multipaxos-log-steps', '1c5ef0f6493a732e'],
  [TRACES_9, 'trace-erased-disk', '0cb8d11eb9402bf9'],
];

for (const [at, [folder, name, hash]] of PRINTED.entries())
  it(`--json prints the events of ${name} as released`, slowUnless(at === 0), async () => {
    const { output } = await inProcess('replay', join(folder, `${name}.synod`), '--json');
    const events = output.split(/(?<=\n)/).filter((line) => line.startsWith('{"seq"'));
    expect(createHash('sha256').update(events.join('')).digest('hex').slice(0, 16)).toBe(hash);
  });
