import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, afterEach, beforeAll, describe, expect, it, vi } from 'vitest';
import { UsageError } from '#session/terminal/options/values.ts';
import { readArguments } from '#entry/cli/arguments.ts';
import { check } from '#entry/cli/check/check.ts';
import { EXIT_OK, EXIT_UNKNOWN, EXIT_VIOLATION } from '#session/launch/exit-codes.ts';
import { historyText } from '#cluster/checks/linearizability/file.ts';
import { parseRunFile, runFileText } from '#cluster/run-file/run-file.ts';
import { InlineCluster } from '#cluster/inline/inline.ts';
import { Refusal } from '#util/refusal.ts';
import { libraryText } from '#scenario/library.ts';
import { historyFromNotation } from '#test/support/histories.ts';
import { runOf } from '#test/support/scenarios.ts';

let folder = '';
beforeAll(() => void (folder = mkdtempSync(join(tmpdir(), 'synod-check-'))));
afterAll(() => rmSync(folder, { recursive: true }));
afterEach(() => void vi.restoreAllMocks());

const usual = {
  type: 'check',
  branch: null,
  cluster: null,
  model: null,
  initial: null,
  seconds: 60,
  megabytes: 1000,
  states: null,
  json: false,
  svg: null,
  overwrite: false,
  requireComplete: true,
  strict: false,
} as const;

async function checked(text: string, options: object = {}): Promise<{ code: number; printed: string }> {
  const file = join(folder, 'history.json');
  writeFileSync(file, text);
  let printed = '';
  vi.spyOn(process.stdout, 'write').mockImplementation((chunk) => ((printed += String(chunk)), true));
  const code = await check({ ...usual, file, ...options });
  return { code, printed };
}

const lastLine = (printed: string) => printed.trimEnd().split('\n').at(-1);
const noted = (text: string) => historyText(historyFromNotation(text));

describe('synod check', () => {
  const write = (end: string) =>
    ['invoke', end].map((type) => `{:process 0 :type :${type} :f :write :value 1}`).join('\n');

  it('synod check exits with 7 if no operation succeeded, unless that is accepted', async () => {
    expect((await checked(write('ok'))).code).toBe(EXIT_OK);
    for (const text of [write('info'), write('fail'), noted('c1 1- put x = 1')]) {
      const { code, printed } = await checked(text);
      expect(code).toBe(EXIT_UNKNOWN);
      expect(printed).not.toContain('Linearizable');
      expect(lastLine(printed)).toBe('Incomplete: no operation succeeded. To accept that, give --no-require-complete.');
      expect(JSON.parse((await checked(text, { json: true })).printed)).toMatchObject({ verdict: 'unanswered' });
      const accepted = await checked(
        text,
        readArguments(['check', join(folder, 'history.json'), '--no-require-complete']),
      );
      expect(accepted.code).toBe(EXIT_OK);
      expect(lastLine(accepted.printed)).toBe('Passed: no violation was found. Accepted: no operation succeeded.');
    }
  });

  it('synod check --svg does not call an incomplete history linearizable', async () => {
    const svg = join(folder, 'incomplete.svg');
    await checked(write('info'), { svg });
    expect(readFileSync(svg, 'utf8')).toContain('Incomplete: no operation succeeded');
    expect(readFileSync(svg, 'utf8')).not.toContain('Linearizable');
  });

  it('synod check says that nobody had written a value, and names --initial only for the first operation', async () => {
    const early = noted('c1 1- put x = 7; c2 2-3 get x: 3; c3 4-5 put x = 3: done');
    const { printed } = await checked(early);
    expect(printed).toContain('It is wrong by itself: nobody had written 3.');
    expect(printed).toContain('give --initial 3.');
    expect(JSON.parse((await checked(early, { json: true })).printed).violation).toMatchObject({
      clash: [],
      text: expect.stringContaining('nobody had written 3'),
    });
    expect((await checked(early, { initial: '3' })).code).toBe(EXIT_OK);
    const late = await checked(noted('c1 0-1 put x = 7: done; c2 2-3 get x: 3'));
    expect(late.printed).toContain('nobody had written 3');
    expect(late.printed).not.toContain('--initial');
  });

  it("synod check finds the history in a test's, a workload's or a store's folder", async () => {
    const inStore = (path: string) => checked('', { file: join(folder, 'store', path) });
    for (const name of ['lin-kv', 'other']) mkdirSync(join(folder, 'store', name, 'latest'), { recursive: true });
    await expect(inStore('.')).rejects.toThrow('is a folder without a history.edn');
    writeFileSync(join(folder, 'store/lin-kv/latest/history.edn'), write('ok'));
    for (const path of ['.', 'lin-kv', 'lin-kv/latest']) expect((await inStore(path)).code).toBe(EXIT_OK);
    writeFileSync(join(folder, 'store/other/latest/history.edn'), write('ok'));
    await expect(inStore('.')).rejects.toThrow('holds 2 histories');
  });

  it('synod check parses a file, a model and search limits', () => {
    expect(readArguments(['check', 'a.json'])).toEqual({ ...usual, file: 'a.json' });
    expect(
      readArguments([
        'check',
        '--json',
        '--model',
        'register',
        '--states',
        '100000000',
        '--seconds',
        '5',
        '--memory',
        '7',
        'a.json',
      ]),
    ).toEqual({
      type: 'check',
      requireComplete: true,
      strict: false,
      branch: null,
      initial: null,
      cluster: null,
      file: 'a.json',
      model: 'register',
      seconds: 5,
      megabytes: 7,
      states: 100_000_000,
      json: true,
      svg: null,
      overwrite: false,
    });
    expect(() => readArguments(['check'])).toThrow('missing required argument');
    expect(() => readArguments(['check', 'a', 'b'])).toThrow(UsageError);
    expect(() => readArguments(['check', 'a', '--model', 'queue'])).toThrow('database, register, transactions');
  });

  it('synod check prints a linearization of a linearizable history', async () => {
    const { code, printed } = await checked(noted('c1 1-9 put x = 1: done; c2 2-3 get x: nothing'));
    expect(code).toBe(EXIT_OK);
    expect(
      printed
        .split('\n')
        .slice(1, 4)
        .map((line) => line.trim()),
    ).toEqual([
      'Linearizable: this order explains every answer (3 states)',
      '1  c2  get x: nothing, from 2 to 3',
      '2  c1  put x = 1: done, from 1 to 9',
    ]);
  });

  it('synod check leaves a long order to --json', async () => {
    const writes = Array.from({ length: 30 }, (_, at) => `c1 ${2 * at}-${2 * at + 1} put x = ${at}: done`);
    const { printed } = await checked(noted(writes.join('; ')));
    expect(printed).toMatch(
      /^30 operations .*\nLinearizable: one order explains every answer .* --json lists it\.\nPassed: .*\n$/,
    );
  });

  it('synod check lists the unanswered commit that a read has seen in part', async () => {
    const writes = 'c1 1-2 begin: #1; c1 3-4 write x = a in #1: done; c1 5-6 write y = b in #1: done';
    const { printed } = await checked(noted(`${writes}; c1 7- commit #1; c2 8-9 get x: a; c2 10-11 get y: nothing`));
    expect(printed).toContain('    c1  commit #1: no answer, from 7 on\n');
    expect(printed).not.toContain(' more');
  });

  it('synod check names the operation that cannot be linearized', async () => {
    const stale = noted('c1 1-2 put x = 1: done; c1 3-4 put x = 2: done; c2 5-6 get x: 1');
    const { code, printed } = await checked(stale);
    expect(code).toBe(EXIT_VIOLATION);
    expect(printed).toContain(
      [
        '  The first wrong reply, of 3 operations on key x:',
        '    c2  get x: 1, from 5 to 6',
        '  It clashes with:',
        '    c1  put x = 1: done, from 1 to 2',
        '    c1  put x = 2: done, from 3 to 4',
        '  In one order of the other operations, it would be answered 2.',
      ].join('\n'),
    );
    vi.restoreAllMocks();
    const json = await checked(stale, { json: true });
    expect(JSON.parse(json.printed)).toMatchObject({
      verdict: 'violation',
      model: 'database',
      order: null,
      violation: {
        property: 'Linearizability',
        objects: ['key x'],
        calls: [0, 1, 2],
        longest: [{ order: [0, 1], blocked: 2 }],
      },
    });
  });

  it('synod check reports a linearizable history as JSON', async () => {
    const { printed } = await checked(noted('c1 1-2 put x = 1: done'), { json: true });
    expect(JSON.parse(printed)).toMatchObject({
      type: 'summary',
      verdict: 'linearizable',
      operations: 1,
      order: [0],
      violation: null,
    });
  });

  it('synod check reports an unknown verdict with the limit reached and the option that raises it', async () => {
    const history = noted('c1 1-2 put x = 1: done; c2 3-4 get x: 1');
    const { code, printed } = await checked(history, { states: 1 });
    expect(code).toBe(EXIT_UNKNOWN);
    expect(printed).toContain('Not known: no order of 2 operations was found, and not all were tried (1 state, ');
    expect(printed).toContain('The search stopped at its limit of states. Raise it with --states.');
    vi.restoreAllMocks();
    const json = await checked(history, { states: 1, json: true });
    expect(JSON.parse(json.printed)).toMatchObject({
      verdict: 'unknown',
      limit: { reached: 'states', option: '--states' },
    });
  });

  it('synod check gives the verdict "none" for an empty history', async () => {
    const { code, printed } = await checked(noted(''), { json: true });
    expect(code).toBe(EXIT_UNKNOWN);
    expect(JSON.parse(printed)).toMatchObject({
      verdict: 'none',
      operations: 0,
      states: 0,
      order: null,
      violation: null,
    });
  });

  it('synod check rejects an invalid history and operations that the model lacks', async () => {
    await expect(checked('{}')).rejects.toThrow(Refusal);
    await expect(checked(noted('c1 1-2 begin: #1'), { model: 'register' })).rejects.toThrow('has no operation begin');
  });
});

describe('synod check on a saved run', () => {
  const readsFromLog = (text: string) => text.replace('reads: local', 'reads: log');

  function savedRun(name: string, change: (text: string) => string = (text) => text): string {
    const { title, header, until } = runOf(change(libraryText(name)));
    const cluster = new InlineCluster(header);
    cluster.runUntil(until!);
    const end = { at: cluster.now, seq: cluster.scheduler.log.seq };
    return runFileText({ title, app: '', run: cluster.run(), end, digest: cluster.digest, marks: [], expect: null });
  }

  it('synod check checks the client history of the run', async () => {
    const stale = await checked(savedRun('stale-read'), { json: true });
    expect(stale.code).toBe(EXIT_VIOLATION);
    expect(JSON.parse(stale.printed)).toMatchObject({ operations: 4, violation: { property: 'Linearizability' } });
    vi.restoreAllMocks();
    const careful = await checked(savedRun('stale-read', readsFromLog), { json: true });
    expect(careful.code).toBe(EXIT_OK);
    expect(JSON.parse(careful.printed)).toMatchObject({ operations: 4, violation: null });
  });

  it('synod check gives the verdict "none" for a run without clients', async () => {
    const { code, printed } = await checked(savedRun('majority-and-minority'), { json: true });
    expect(code).toBe(EXIT_UNKNOWN);
    expect(JSON.parse(printed)).toMatchObject({ verdict: 'none', operations: 0 });
  });

  it('synod check --svg draws the faults and the operation that cannot be linearized', async () => {
    const svg = join(folder, 'history.svg');
    expect((await checked(savedRun('stale-read'), { svg })).code).toBe(EXIT_VIOLATION);
    expect(readFileSync(svg, 'utf8')).toMatch(/^<svg [^]*n1 n2 c1 \| n3 n4 n5 c2[^]*✕ get x → old[^]*<\/svg>\n$/);
    await expect(checked(savedRun('stale-read'), { svg: join(folder, 'nowhere', 'a.svg') })).rejects.toThrow('--svg: ');
  });

  it('synod check does not pass a run without a digest, and still finds its violation', async () => {
    const without = (text: string) => text.replace(/"digest": "\w+"/, '"digest": null');
    const careful = without(savedRun('stale-read', readsFromLog));
    const { code, printed } = await checked(careful);
    expect([code, lastLine(printed)]).toEqual([EXIT_UNKNOWN, expect.stringContaining('has no digest')]);
    expect((await checked(careful, { requireComplete: false })).code).toBe(EXIT_OK);
    expect((await checked(without(savedRun('stale-read')))).code).toBe(EXIT_VIOLATION);
  });

  it('synod check judges every branch, unless one is named', async () => {
    const file = parseRunFile(savedRun('stale-read'), 'run');
    const whole = { ...file.tree.branches[0]!, name: 'Whole' };
    const cluster = new InlineCluster(file.run.header);
    cluster.runUntil(5_500_000);
    const early = {
      run: cluster.run(),
      end: { at: cluster.now, seq: cluster.scheduler.log.seq },
      digest: cluster.digest,
    };
    const branches = [whole, { ...whole, ...early, id: 2, name: 'Early', parent: 1, forkedAt: early.end }];
    const text = runFileText({ ...file, ...early, tree: { branches, front: 2 } });
    const { code, printed } = await checked(text);
    expect(code).toBe(EXIT_VIOLATION);
    expect(lastLine(printed)).toBe('Failed: in the branch "Whole", the history is not linearizable.');
    expect((await checked(text, { branch: 'Early' })).code).toBe(EXIT_OK);
  });

  it('synod check rejects a run that does not replay to its digest', async () => {
    const changed = savedRun('stale-read').replace(
      /"digest": "[0-9a-f]/,
      (found) => found.slice(0, -1) + (found.endsWith('0') ? '1' : '0'),
    );
    await expect(checked(changed)).rejects.toThrow(
      'it does not replay exactly; synod replay history.json says where it differs',
    );
  });
});
