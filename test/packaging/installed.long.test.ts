/**
 * Installs the .deb with apt in a minimal Debian, uses it as an ordinary user, and removes it. If no such system can be
 * created, the tests are skipped and the long suite reports why.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import { afterAll, describe, expect, it } from 'vitest';
import { withVirtualDisplay } from '#build/setup/display.mjs';
import { ROOT_HOME, Debian, USER_HOME } from './debian.ts';
import { distribution } from './distribution.ts';

/** The timeout is generous, since the machine and the network may be busy. */
const timeout = 900_000;
const SEED = 4711;
/** A file name with a space and non-Latin letters. */
const FILE = `${USER_HOME}/Лекция 3.synod`;
const SESSIONS = `${USER_HOME}/.config/Synod/sessions`;
/** The packages with which a desktop opens files. */
const DESKTOP = ['libglib2.0-bin', 'desktop-file-utils'];

const debian = distribution.deb === null ? 'there is no .deb' : await Debian.make();

const why = typeof debian === 'string' ? ` (not here: ${debian})` : '';

describe.runIf(why === '')(`the .deb in a bare Debian${why}`, { timeout }, () => {
  const system = debian as Debian;
  afterAll(() => system.end());

  it('apt installs the .deb with every library that it needs', async () => {
    const file = await system.copyIn(distribution.deb!, 'synod.deb');
    const options = ['-o', 'Dpkg::Options::=--force-unsafe-io', '-o', 'Acquire::Retries=3'];
    const installed = await system.runAsRoot([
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
    const libraries = await system.runAsRoot([
      'ldd',
      '/opt/Synod/synod',
      '/opt/Synod/libGLESv2.so',
      '/opt/Synod/libEGL.so',
    ]);
    expect(libraries.out).toContain('libgtk-3.so.0 => /');
    expect(libraries.out).not.toContain('not found');
    expect(
      (await system.runAsRoot(['useradd', '--create-home', `--home-dir=${USER_HOME}`, '--uid=1000', 'person'])).code,
    ).toBe(0);
  });

  it('the installed program runs commands without a display, also as root', async () => {
    const run = ['synod', 'run', '--until', '5', '--seed', String(SEED), '--json'];
    for (const { code, out, error } of [await system.runAsRoot(run), await system.runAsUser([...run, '--out', FILE])]) {
      expect([code, error]).toEqual([0, '']);
      expect(out).toContain('"type":"chosen"');
    }
  });

  it('the installed program exports a run as a whole live page', async () => {
    const line = 'synod export "$1" --format page --out /tmp/page.html && tail -c 8 /tmp/page.html';
    expect(await system.runAsUser(['sh', '-c', line, 'sh', FILE])).toMatchObject({
      code: 0,
      out: expect.stringContaining('</html>'),
    });
  });

  it('the installed program opens a run by a double click, runs sandboxed, and keeps all user data in one folder', async () => {
    await withVirtualDisplay(async (env: NodeJS.ProcessEnv) => {
      // Redirects the output, because the app would inherit the pipe and keep it open.
      const opened = await system.runAsUser(['sh', '-c', 'gio open "$1" > /dev/null 2>&1', 'sh', FILE], {
        DISPLAY: env.DISPLAY!,
      });
      expect(opened.code).toBe(0);
      let journal = '';
      while (!journal.includes('"seed"')) {
        await sleep(200);
        journal = (await system.runAsUser(['sh', '-c', `cat ${SESSIONS}/*.journal`])).out;
      }
      expect(journal).toContain(`"seed":${SEED}`);
      // Sandboxed renderers have a seccomp filter (mode 2). Their command line does not always identify them, so the
      // other process types are excluded instead.
      let filters = '';
      while (!/^Seccomp:\s+2$/m.test(filters)) {
        await sleep(200);
        filters = (
          await system.runAsRoot([
            'sh',
            '-c',
            'for p in $(pidof synod); do grep -qaE "no-zygote-sandbox|type=(gpu|utility)" /proc/$p/cmdline || grep Seccomp: /proc/$p/status; done',
          ])
        ).out;
      }
      await system.runAsRoot(['sh', '-c', 'kill $(pidof synod); while pidof synod; do sleep 0.1; done']);
    });
    const inside = async (folder: string) => (await system.runAsUser(['ls', '-A', folder])).out.trim().split('\n');
    const ours = async (folder: string) => (await inside(folder)).filter((name) => /synod/i.test(name));
    expect(await ours(`${USER_HOME}/.config`)).toEqual(['Synod']);
    // The cache holds only the commands' compiled code, and the hashes of the files that they wrote.
    expect(await ours(`${USER_HOME}/.cache`)).toEqual(['synod']);
    expect(await inside(`${USER_HOME}/.cache/synod`)).toEqual(['compiled', 'outputs']);
  });

  it("removing the .deb leaves only the user's data and cache", async () => {
    const { code } = await system.runAsRoot(['apt-get', 'purge', '--yes', 'synod']);
    expect(code).toBe(0);
    const left = await system.runAsRoot([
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
    expect(left.out.trim().split('\n').sort()).toEqual([
      `${ROOT_HOME}/.cache/synod`,
      `${ROOT_HOME}/.config/Synod`,
      `${USER_HOME}/.cache/synod`,
      `${USER_HOME}/.config/Synod`,
      FILE,
    ]);
    expect((await system.runAsUser(['gio', 'mime', 'application/x-synod-run'])).out).not.toContain('synod.desktop');
  });
});
