/** Finds the Raft package in a student's folder. Modules get renamed and files moved, so the code decides, not names. */
import { readdirSync, readFileSync, realpathSync, statSync } from 'node:fs';
import { basename, dirname, join, relative } from 'node:path';
import { Refusal } from '#util/refusal.ts';

const DEPTH_MAX = 3;
const MAKE = /^func Make\([^)]*\bClientEnd\b/m;
const TESTER = /\blabrpc\.MakeNetwork\(|\btester\.MakeConfig\(|^type (?:rfsrv|Rfproxy) struct/m;
const EMPTY_GET_STATE = /\bGetState\(\)[^{]*\{(?:\s*var \w+ \w+){2}\s*return \w+, \w+\s*\}/;
const STRING_OR_COMMENT = /("(?:\\.|[^"\\\n])*"|'(?:\\.|[^'\\\n])*'|`[^`]*`)|\/\/.*|\/\*[^]*?\*\//g;

export interface GoFile {
  readonly path: string;
  /** The text without comments. */
  readonly code: string;
}

export interface LabLayout {
  /** The folder of the lab's packages, usually `src`. */
  readonly root: string;
  /** The name of Raft's folder in `root`, and that of the Persister's. */
  readonly raft: string;
  readonly persister: string;
  /** What precedes `/labrpc` in imports; `..` in 2020. */
  readonly prefix: string;
  /** The student's own code in Raft's package. */
  readonly code: string;
  /** The files of the course's tester in Raft's package. */
  readonly tester: readonly GoFile[];
  /** The first year whose tester matches the lab. It decides which rules apply. */
  readonly year: number;
  readonly usesCondInstall: boolean;
}

/** @throws Refusal if the folder holds no lab that can run */
export function layoutOf(folder: string): LabLayout {
  const home = raftFolderIn(folder);
  const files = goFilesIn(home);
  const tester = files.filter(({ code }) => TESTER.test(code) && !MAKE.test(code));
  const code = codeOf(files.filter((file) => !tester.includes(file)));
  const prefix = /"([^"\s]+)\/labrpc"/.exec(code)?.[1];
  const persister = /^func MakePersister\(/m.test(code) ? basename(home) : /"[^"\s]+\/(tester\w*)"/.exec(code)?.[1];
  if (prefix === undefined || persister === undefined) {
    const lack = prefix
      ? 'has no persister.go, and does not import tester1'
      : 'imports neither "../labrpc" nor "MODULE/labrpc"';
    throw new Refusal(`the layout of ${home} is unknown: it ${lack}. Synod knows the labs from 2020 on.`);
  }
  const skeleton = files.find((file) => EMPTY_GET_STATE.test(file.code));
  if (skeleton !== undefined)
    throw new Refusal(
      `${skeleton.path} is still the skeleton: its GetState returns no state, so no leader could be seen. Write GetState and the election, then try again.`,
    );
  // Later solutions often keep a CondInstallSnapshot that their tester never calls.
  const isAsked =
    tester.length > 0 ? codeOf(tester).includes('.CondInstallSnapshot(') : code.includes(') SaveStateAndSnapshot(');
  const usesCondInstall = isAsked && code.includes(') CondInstallSnapshot(');
  const year = yearOf(code, codeOf(tester), prefix, persister !== basename(home));
  return { root: dirname(home), raft: basename(home), persister, prefix, code, tester, year, usesCondInstall };
}

/** Without its tester, a lab of 2022 looks like one of 2021, whose rules are milder. */
function yearOf(code: string, tester: string, prefix: string, hasTesterPackage: boolean): number {
  if (hasTesterPackage) return tester.includes('Rfproxy') ? 2026 : 2025;
  const asks = tester.includes('.CondInstallSnapshot(');
  if (tester.includes('ingestSnap(')) return asks ? 2022 : 2023;
  if (asks) return 2021;
  if (prefix === '..' || !code.includes('SnapshotValid')) return 2020;
  return code.includes(') SaveStateAndSnapshot(') ? 2021 : 2023;
}

function raftFolderIn(folder: string): string {
  const stats = statSync(folder, { throwIfNoEntry: false });
  if (!stats?.isDirectory())
    throw new Refusal(`${folder} ${stats ? 'is not a folder' : 'does not exist'}. Give the folder of your lab.`);
  const top = realpathSync(folder);
  for (let depth = 0, level = [top]; depth <= DEPTH_MAX; depth++, level = level.flatMap(foldersIn)) {
    const all = level.filter((one) => goFilesIn(one).some(({ code }) => MAKE.test(code)));
    const usual = all.filter((one) => /^raft1?$/.test(basename(one)));
    const found = usual.length > 0 ? usual : all;
    if (found.length === 1) return found[0]!;
    const names = found.map((one) => relative(top, one)).join(', ');
    if (found.length > 1) throw new Refusal(`${folder} has several Rafts: ${names}. Give the folder of one.`);
  }
  throw new Refusal(
    `the layout of ${folder} is unknown: no Go package in it has the lab's func Make(peers []*labrpc.ClientEnd, …). Give the folder that holds src/raft or src/raft1.`,
  );
}

/** Returns the source files of a package, without its tests. */
export function goFilesIn(folder: string): GoFile[] {
  return entriesOf(folder)
    .filter((entry) => !entry.isDirectory() && /(?<!_test)\.go$/.test(entry.name))
    .map(({ name }) => join(folder, name))
    .map((path) => ({ path, code: readFileSync(path, 'utf8').replace(STRING_OR_COMMENT, '$1') }));
}

export const codeOf = (files: readonly GoFile[]): string => files.map(({ code }) => code).join('\n');

function foldersIn(folder: string): string[] {
  return entriesOf(folder).flatMap((entry) => (entry.isDirectory() ? join(folder, entry.name) : []));
}

function entriesOf(folder: string) {
  try {
    return readdirSync(folder, { withFileTypes: true }).filter(
      ({ name }) => !/^[._]|^(?:vendor|node_modules)$/.test(name),
    );
  } catch {
    // A missing or unreadable folder holds nothing that Go could compile.
    return [];
  }
}
