import { mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished } from 'vitest';
import { outDir } from '#build/setup/paths.mjs';
import { ClusterService } from '#session/run/cluster-service.ts';
import { programProber } from '#features/programs/desktop/prober.ts';
import { realEngine } from '#electron/main/engine.ts';
import { Files } from '#session/files/files.ts';
import { Consents } from '#features/programs/desktop/consents.ts';
import { UserPrograms } from '#features/programs/desktop/user-programs.ts';
import { mainMessages, type MainChannel, type MainMessage } from '#entry/window/contract.ts';
import type { AllowedLaunch } from '#cluster/threads/messages.ts';
import { appInfo } from '#test/unit/session/cluster.ts';
import { eventually } from '../eventually.ts';
import { runningIn, startedIn } from './shell-node.ts';
import { diskAccess } from '#electron/main/files/disk-access.ts';
import { removeData } from '../disks/live-folders.ts';

/**
 * Starts an app that runs the shell script `source` as its program. The app closes after the test, which fails if a
 * process is left or an error was logged.
 */
export function programApp(source: string) {
  const folder = mkdtempSync(join(tmpdir(), 'synod-app-'));
  const path = (name: string): string => join(folder, name);
  const edit = (text: string): void => writeFileSync(path('node.sh'), text);
  edit(source);
  const errors: unknown[] = [];
  const report = (error: unknown): void => void errors.push(error);
  const messages: { channel: MainChannel; message: unknown }[] = [];
  const main = join(outDir, 'main');
  const service = new ClusterService({
    engine: realEngine(main, { journals: path('sessions'), version: '0.1.0', settled: Promise.resolve(), report }),
    directory: path('runs'),
    launch: 'test',
    send: (channel, message) => void messages.push({ channel, message: mainMessages[channel].parse(message) }),
    onDocument: () => {},
  });
  const saved = async () => path('run.synod');
  const files = new Files(service, diskAccess({ open: saved, save: saved, replace: async () => true }), appInfo);
  const user = { allows: false, asked: [] as AllowedLaunch[] };
  const programs = new UserPrograms({
    service,
    files,
    consents: new Consents(path('programs.json'), report),
    probe: programProber(main, path('probe'), console.warn),
    dialogs: {
      file: async () => path('node.sh'),
      folder: async () => folder,
      async consent(launch) {
        user.asked.push(launch);
        return user.allows ? 'run' : 'cancel';
      },
    },
  });
  const started = () => startedIn(folder);
  const running = () => runningIn(folder);
  onTestFinished(async () => {
    await service.close();
    await eventually(() => expect(running()).toEqual([]));
    await removeData(folder);
    expect(errors).toEqual([]);
  });
  const launch = { command: 'sh node.sh', cwd: folder };
  return {
    ...{ service, files, programs, user, launch, path, edit, started, running },
    sent: <C extends MainChannel>(channel: C) =>
      messages.filter((one) => one.channel === channel).map(({ message }) => message as MainMessage<C>),
    async start() {
      await programs.start(launch, { nodes: 2, seed: 1, firstName: 1 });
      return service.attach();
    },
  };
}
