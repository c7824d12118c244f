/**
 * The .deb as people have it: installed by apt in a bare Debian, used by an ordinary user, removed again. Where no such
 * system can be made, the tests are skipped and say why, and the long suite repeats that at its end.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import { afterAll, describe, expect, it } from 'vitest';
import { withVirtualDisplay } from '../../build/setup/display.mjs';
import { ADMIN, Debian, PERSON } from './debian.ts';
import { distribution } from './distribution.ts';

/** Others may use this machine, and the network. */
const timeout = 900_000;
const SEED = 4711;
/** With a blank and letters of another alphabet, as people name their files. */
const FILE = `${PERSON}/Лекция 3.synod`;
const SESSIONS = `${PERSON}/.config/Synod/sessions`;
/** What every desktop has to open files with. */
const DESKTOP = ['libglib2.0-bin', 'desktop-file-utils'];

const debian = distribution.deb === null ? 'there is no .deb' : await Debian.make();

const why = typeof debian === 'string' ? ` (not here: ${debian})` : '';

describe.runIf(why === '')(`the .deb in a bare Debian${why}`, { timeout }, () => {
  const system = debian as Debian;
  afterAll(() => system.end());

  it('is installed by apt, with every library that it needs', async () => {
    const file = await system.take(distribution.deb!, 'synod.deb');
    const options = ['-o', 'Dpkg::Options::=--force-unsafe-io', '-o', 'Acquire::Retries=3'];
    const installed = await system.root([
      'apt-get',
      ...options,
      'install',
      '--yes',
      '--no-install-recommends',
      file,
      ...DESKTOP,
    ]);
    expect(installed.error).not.toMatch(/^E: /m);
    expect(installed.code).toBe(0);
    const libraries = await system.root(['ldd', '/opt/Synod/synod', '/opt/Synod/libGLESv2.so', '/opt/Synod/libEGL.so']);
    expect(libraries.out).toContain('libgtk-3.so.0 => /');
    expect(libraries.out).not.toContain('not found');
    expect((await system.root(['useradd', '--create-home', `--home-dir=${PERSON}`, '--uid=1000', 'person'])).code).toBe(
      0,
    );
  });

  it('does commands without a display, for root as well', async () => {
    const run = ['synod', 'run', '--until', '5', '--seed', String(SEED), '--json'];
    for (const { code, out, error } of [await system.root(run), await system.person([...run, '--out', FILE])]) {
      expect([code, error]).toEqual([0, '']);
      expect(out).toContain('"type":"chosen"');
    }
  });

  it("opens a run by a double click, in its sandbox, and keeps all of a person's data in one folder", async () => {
    await withVirtualDisplay(async (env: NodeJS.ProcessEnv) => {
      // Its output goes elsewhere: the program has it as well, and stays.
      const opened = await system.person(['sh', '-c', 'gio open "$1" > /dev/null 2>&1', 'sh', FILE], {
        DISPLAY: env.DISPLAY!,
      });
      expect(opened.code).toBe(0);
      let journal = '';
      while (!journal.includes('"seed"')) {
        await sleep(200);
        journal = (await system.person(['sh', '-c', `cat ${SESSIONS}/*.journal`])).out;
      }
      expect(journal).toContain(`"seed":${SEED}`);
      // Chromium's pages have a filter for system calls (2); without the sandbox, no process has one. Pages do not
      // always say in their command line that they are pages, so the others are left out by theirs.
      let filters = '';
      while (!/^Seccomp:\s+2$/m.test(filters)) {
        await sleep(200);
        filters = (
          await system.root([
            'sh',
            '-c',
            'for p in $(pidof synod); do grep -qaE "no-zygote-sandbox|type=(gpu|utility)" /proc/$p/cmdline || grep Seccomp: /proc/$p/status; done',
          ])
        ).out;
      }
      await system.root(['sh', '-c', 'kill $(pidof synod); while pidof synod; do sleep 0.1; done']);
    });
    const folders = await system.person(['ls', '-A', `${PERSON}/.config`, `${PERSON}/.cache`]);
    expect(folders.out.split('\n').filter((name) => /synod/i.test(name))).toEqual(['Synod']);
  });

  it("takes the program away when it is removed, and leaves the person's data", async () => {
    const { code } = await system.root(['apt-get', 'purge', '--yes', 'synod']);
    expect(code).toBe(0);
    const left = await system.root([
      'find',
      '/',
      '-xdev',
      '-iname',
      '*synod*',
      '-not',
      '-path',
      '/tmp/*',
      '-not',
      '-path',
      '/proc/*',
    ]);
    expect(left.out.trim().split('\n').sort()).toEqual([`${ADMIN}/.config/Synod`, `${PERSON}/.config/Synod`, FILE]);
    expect((await system.person(['gio', 'mime', 'application/x-synod-run'])).out).not.toContain('synod.desktop');
  });
});
