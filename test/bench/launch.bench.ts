/** Measures the time from process start until nodes are painted, against a bare Electron page. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { BARE, BARE_NAME, SYNOD } from './electron.ts';
import { launch, RUNNING } from './painted.ts';
import { median, type BenchRow } from './row.ts';

const ROUNDS = 9;
const NODE = '[data-node]';
const BARE_CONTENT = '.content';

async function run(): Promise<BenchRow[]> {
  const synodData = mkdtempSync(join(tmpdir(), 'synod-bench-'));
  const bareData = mkdtempSync(join(tmpdir(), 'synod-bench-'));
  const synod: number[] = [];
  const running: number[] = [];
  const bare: number[] = [];
  try {
    const firstBare = await launch(BARE, bareData, BARE_CONTENT);
    const firstSynod = await launch(SYNOD, synodData, NODE);
    for (let round = 0; round < ROUNDS; round++) {
      bare.push(await launch(BARE, bareData, BARE_CONTENT));
      synod.push(await launch(SYNOD, synodData, NODE));
      running.push(await launch(SYNOD, synodData, RUNNING));
    }
    const row = (metric: string, value: number, reference: number, aim?: string): BenchRow => ({
      bench: 'launch',
      metric,
      value,
      unit: 'ms',
      reference,
      referenceName: BARE_NAME,
      ratio: value / reference,
      ...(aim !== undefined && { aim }),
    });
    return [
      row('launch until the nodes are in sight', median(synod), median(bare), '<= 1.5'),
      row('launch until the cluster runs', median(running), median(bare), '<= 2'),
      row('nodes in sight, best of each', Math.min(...synod), Math.min(...bare)),
      row('nodes in sight, in a new data folder, once', firstSynod, firstBare),
    ];
  } finally {
    rmSync(synodData, { recursive: true, force: true });
    rmSync(bareData, { recursive: true, force: true });
  }
}

export default { name: 'launch', run };
