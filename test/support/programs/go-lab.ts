/** Writes a fixture of test/go into a folder that is laid out like one year's lab. */
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { root } from '#build/setup/paths.mjs';

export const labYears = [2020, 2021, 2022, 2023, 2025] as const;
export type LabYear = (typeof labYears)[number];
export type LabEdit = readonly [find: string, put: string];

const prefixes = { 2020: '..', 2021: 'renamed/src', 2022: '6.824', 2023: '6.5840', 2025: '6.5840' };

const PERSISTER = `import "sync/atomic"
type Persister struct{ both atomic.Value }
func MakePersister() *Persister { p := &Persister{}; p.Save(nil, nil); return p }
func (p *Persister) Save(a, b []byte) { p.both.Store([2][]byte{a, b}) }
func (p *Persister) ReadRaftState() []byte { return p.both.Load().([2][]byte)[0] }
func (p *Persister) ReadSnapshot() []byte { return p.both.Load().([2][]byte)[1] }`;

const APPLY = `type ApplyMsg struct {
  CommandValid, SnapshotValid bool
  Command interface{}
  Snapshot []byte
  CommandIndex, SnapshotIndex, SnapshotTerm int
}`;

/** The testers do not compile, so a build succeeds only if they are hidden. */
function frameOf(year: LabYear): Record<string, string> {
  if (year === 2025)
    return {
      'go.mod': 'module 6.5840\ngo 1.22\nrequire example.invalid/checker v1.0.0',
      'raftapi/api.go': `package raftapi\n${APPLY}\ntype Raft interface{ GetState() (int, bool) }`,
      'tester1/persister.go': `package tester\n${PERSISTER}`,
      'tester1/annotation.go': 'package tester\nimport "example.invalid/checker"\nfunc Annotate(a, b, c string) {}',
      'raft1/server.go': 'package raft\ntype rfsrv struct{ missing }',
      'raft1/config.go': `package raft\nimport ("LAB/raftapi"; "LAB/tester1")
type (Persister = tester.Persister; ApplyMsg = raftapi.ApplyMsg; Peer = raftapi.Raft)
func init() { tester.Annotate("a", "b", "c") }`,
    };
  const asks = year === 2021 || year === 2022;
  return {
    ...(year === 2023 && { 'go.mod': 'module 6.5840\ngo 1.15' }),
    'raft/persister.go': `package raft\n${PERSISTER}`,
    'raft/config.go': `package raft\nfunc test() { labrpc.MakeNetwork(); ${asks ? 'peer.CondInstallSnapshot()' : ''}; ${year > 2021 ? 'ingestSnap()' : ''} }`,
    'raft/types.go': `package raft\n${year === 2020 ? APPLY.replace(', SnapshotTerm', '') : APPLY}\ntype Peer = *Raft
func (r *Raft) CondInstallSnapshot(int, int, []byte) bool { return ${asks} }`,
  };
}

/** Returns the text of raft.go. */
export function writeLab(folder: string, year: LabYear, fixture: 'elects' | 'replicates', ...edits: LabEdit[]): string {
  let source = readFileSync(join(root, 'test/go/fixtures', `${fixture}.go`), 'utf8');
  for (const [find, put] of edits) {
    if (!source.includes(find)) throw new Error(`${fixture}.go has no ${find}`);
    source = source.replace(find, put);
  }
  const files = {
    ...frameOf(year),
    'labrpc/labrpc.go': 'package labrpc\ntype ClientEnd struct{}',
    [`raft${year === 2025 ? 1 : ''}/raft.go`]: source,
  };
  for (const [name, text] of Object.entries(files)) {
    const path = join(folder, 'src', name);
    const save = year < 2023 ? 'SaveStateAndSnapshot(' : 'Save(';
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, `${text.replaceAll('LAB/', `${prefixes[year]}/`).replaceAll('Save(', save)}\n`);
  }
  return source;
}
