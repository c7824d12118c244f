/** The files that Go compiles in place of those on disk, so that the student's folder stays untouched. */
import { existsSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import apply from './labrpc/apply.go?raw';
import course from './labrpc/course.go?raw';
import crypto from './labrpc/crypto.go?raw';
import disk from './labrpc/disk.go?raw';
import failures from './labrpc/failures.go?raw';
import lockstep from './labrpc/lockstep.go?raw';
import node from './labrpc/node.go?raw';
import rpc from './labrpc/rpc.go?raw';
import service from './labrpc/service.go?raw';
import wallclock from './labrpc/wallclock.go?raw';
import { codeOf, goFilesIn, type GoFile, type LabLayout } from './layout.ts';

/** The text of each file by its path; null hides the file. */
export type Overlay = Record<string, string | null>;

const adapter = { apply, course, crypto, disk, failures, lockstep, node, rpc, service, wallclock };

export const MAIN_PACKAGE = './labrpc/synod';
/** The adapter's source needs this version of the language. */
const LANGUAGE_MIN = 13;

/** @param notice a line that each node logs at its start; may be empty */
export function labOverlay(layout: LabLayout, notice: string): Overlay {
  const { root, raft, persister, tester } = layout;
  const overlay: Overlay = {};
  for (const { path } of goFilesIn(join(root, 'labrpc'))) overlay[path] = null;
  for (const [name, text] of Object.entries(adapter)) overlay[join(root, 'labrpc', `synod_${name}.go`)] = text;
  const framework = persister === raft ? [] : goFilesIn(join(root, persister));
  for (const file of [...tester, ...framework])
    if (!file.code.includes('func MakePersister(')) overlay[file.path] = remnantOf(file);
  overlay[join(root, MAIN_PACKAGE, 'main.go')] = mainOf(layout, notice);
  return overlay;
}

/** Reduces a file of the course's tester to what solutions use: some constants, and annotations that do nothing. */
function remnantOf({ code }: GoFile): string {
  const constants = code.matchAll(/^(?:const)?\s+(SnapShotInterval|COLOR_\w+|TAG_\w+)[ \w]*= *(\d+|".*")/gm);
  return [
    /\bpackage \w+/.exec(code)?.[0],
    ...[...constants].map(([, name, value]) => `const ${name} = ${value}`),
    ...(code.match(/^func (?:Get|Post)?Annotat\w+/gm) ?? []).map(
      (head) => `${head}(...interface{}) int64 { return 0 }`,
    ),
  ].join('\n');
}

function mainOf({ root, raft, persister, prefix, year, usesCondInstall }: LabLayout, notice: string): string {
  const path = (name: string): string => JSON.stringify(`${prefix === '..' ? '../..' : prefix}/${name}`);
  return `package main

import labrpc ${path('labrpc')}
import raft ${path(raft)}
import disk ${path(persister)}

func main() {
	labrpc.Run(labrpc.Lab{
		Make:        raft.Make,
		Persister:   disk.MakePersister(),
		Root:        ${JSON.stringify(`${root.replaceAll('\\', '/')}/`)},
		Year:        ${year},
		CondInstall: ${usesCondInstall},
		Notice:      ${JSON.stringify(notice && `${notice}\n`)},
	})
}
`;
}

export function moduleFileOf(folder: string): string | null {
  const file = join(folder, 'go.mod');
  if (existsSync(file)) return file;
  return dirname(folder) === folder ? null : moduleFileOf(dirname(folder));
}

/**
 * Returns a go.mod that matches the imports and needs no downloads. It keeps the student's version of the language,
 * which decides how loop variables and timers behave.
 * @param release the minor version of the installed Go
 */
export function moduleOverlay({ root, prefix, raft, persister }: LabLayout, release: number): Overlay {
  if (prefix === '..') return {};
  const own = moduleFileOf(root);
  const declared = /^go 1\.(\d+)/m.exec(own === null ? '' : readFileSync(own, 'utf8'))?.[1];
  // The labs with a separate tester package were the first to declare Go 1.22.
  const language = Math.max(LANGUAGE_MIN, Math.min(release, Number(declared ?? (persister === raft ? 21 : 22))));
  return { [join(root, 'go.mod')]: `module "${prefix}"\n\ngo 1.${language}\n` };
}

/** Whether Raft, or a package of the student's that it imports, draws from crypto/rand. */
export function usesCrypto({ root, prefix, persister, code }: LabLayout): boolean {
  const imported = code
    .split(`"${prefix}/`)
    .slice(1)
    .map((rest) => rest.slice(0, rest.indexOf('"')));
  const helpers = [...new Set(imported)].filter((name) => name !== persister && name !== 'labrpc');
  return (code + codeOf(helpers.flatMap((name) => goFilesIn(join(root, name))))).includes('"crypto/rand"');
}
