import { execFileSync } from 'node:child_process';
import { expect, test } from 'vitest';
import { commandWithHome, withoutHome } from '#util/system/home-folder.ts';
import { POSIX } from '#test/support/system.ts';

const wordsOf = (line: string): string =>
  execFileSync('sh', ['-c', `printf '[%s]' ${line}`], { encoding: 'utf8', env: { HOME: '/elsewhere' } });

test.runIf(POSIX).each([
  ['/data/ada', `node /data/ada/a.mjs --config=/data/ada/c -I/data/ada/lib -cp a:/data/ada/b.jar file:///data/ada/m`],
  ['/data/ada', `"/data/ada/a b" '/data/ada/c d' "it's" '\\' /data/ada/e '$1 ~ /x/'`],
  ['/data/ada l', `"/data/ada l/a" '/data/ada l/b' /data/ada\\ l/c`],
  ["/data/ada'l", `"/data/ada'l/a" '/data/ada'\\''l/b' /data/ada\\'l/c`],
])('a command loses the home folder %s, and the shell still gets the same words', (home, command) => {
  const saved = withoutHome(command, home, false);
  expect(saved).not.toContain('ada');
  expect(wordsOf(commandWithHome(saved, home, false))).toBe(wordsOf(command));
});

test('only the home folder itself is replaced', () => {
  const others = 'a /data/adam/b /data/ada.old/c /mnt/data/ada/d ./data/ada/e';
  expect(withoutHome(`${others} /data/ada`, '/data/ada', false)).toBe(`${others} ~/`);
});

test('on Windows, a home folder is found in any case, and quoted where it must be', () => {
  const home = String.raw`D:\People\Ada L`;
  const saved = withoutHome(String.raw`node "d:\people\ada l\a.mjs" "D:/People/Ada L/b"`, home, true);
  expect(saved).toBe(String.raw`node "~\a.mjs" "~/b"`);
  expect(commandWithHome(String.raw`${saved} ~\c`, home, true)).toBe(`node "${home}\\a.mjs" "${home}/b" "${home}"\\c`);
});
