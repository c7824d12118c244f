import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from 'vitest';
import { programHeader } from '#cluster/setup/program.ts';
import { runFileText } from '#cluster/run-file/run-file.ts';
import { InlineCluster } from '#cluster/inline/inline.ts';
import type { Programs } from '#protocols/kit/programs.ts';
import type { ProgramMode } from '#protocols/program/config.ts';
import { scene, advanceClock } from './mounting.ts';

/**
 * Returns a program that writes a greeting to standard error, answers `init` (with `report`, if given), and ignores all
 * other messages.
 */
function mute(mode: ProgramMode, report?: object): Programs {
  const accepted = { dest: 'c0', body: { type: 'init_ok', in_reply_to: 1 } };
  const reports = report === undefined ? [] : [{ dest: 'synod', body: { type: 'report', ...report } }];
  return {
    start(node) {
      const first = JSON.stringify(mode === 'lock-step' ? [accepted, ...reports] : accepted);
      const unread = [{ stdout: [first], stderr: [`\u001b[32m<b>hello ${node}\u001b[0m`], error: null }];
      const nothing = { stdout: [], stderr: [], error: null };
      return {
        write() {},
        kill() {},
        read: () => (mode === 'wall-clock' && unread.pop()) || nothing,
        answer: () => unread.pop() ?? { ...nothing, stdout: ['[]'] },
      };
    },
  };
}

export async function opened(
  mode: ProgramMode,
  report?: object,
  programs = mute(mode, report),
  clients = 2,
  texts = {},
) {
  const header = programHeader({ command: 'mute', mode, nodes: 2, clients, seed: 1 });
  const cluster = new InlineCluster(header, { programs, twice: true });
  cluster.runUntil(1000);
  cluster.pump();
  cluster.runUntil(3_000_000);
  cluster.command({ type: 'crash', node: 2, point: 'now' });
  cluster.runUntil(3_100_000);
  const {
    now: at,
    log: { seq, digest },
  } = cluster.scheduler;
  const file = { title: '', app: '0.1.0', run: cluster.run(), end: { at, seq }, digest, marks: [], expect: null };
  const on = await scene({ nodes: 1 });
  writeFileSync(join(on.bridge.folder, on.bridge.picked!), runFileText({ ...file, ...texts }));
  await on.files.open();
  await advanceClock(200);
  expect(on.ui.toasts).toEqual([]);
  return on;
}
