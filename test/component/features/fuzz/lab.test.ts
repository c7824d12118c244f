import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { fuzzJob } from '#features/fuzz/fuzz-job.ts';
import { runJobInline } from '#test/support/jobs.ts';
import { violationText } from '#protocols/violation-text.ts';
import { useActions } from '#renderer/actions/actions.ts';
import LabChip from '#renderer/features/fuzz/LabChip.vue';
import LabDialog from '#renderer/features/fuzz/LabDialog.vue';
import { useSearchForm, parseIntegerInRange } from '#renderer/features/fuzz/lab-form.ts';
import { shortCount } from '#renderer/features/fuzz/lab-text.ts';
import { useLab } from '#renderer/features/fuzz/lab.ts';
import { mutantsOf } from '#protocols/kits.ts';
import { LAB_UPDATE_INTERVAL_MS } from '#features/fuzz/window/lab.ts';
import { mainErrors } from '../../support/harness.ts';
import { clear, one, scene, settled, show, advanceClock, type TestScene } from '../../support/mounting.ts';
import { SLOW } from '#test/support/tiers.ts';

let on: TestScene;
let lab: ReturnType<typeof useLab>;

beforeEach(async () => {
  on = await scene({ nodes: 3, us: 2_000_000 });
  lab = useLab();
});
afterEach(clear);

async function open(): Promise<void> {
  useActions().perform('lab');
  show(LabDialog);
  await settled();
}

async function type(label: string, text: string): Promise<void> {
  const id = [...document.querySelectorAll('label')].find((each) => each.textContent === label)!.htmlFor;
  const field = one<HTMLInputElement>(`[id="${id}"]`);
  field.value = text;
  field.dispatchEvent(new Event('input'));
  await settled();
}

async function press(name: string): Promise<void> {
  [...document.querySelectorAll<HTMLElement>('button')]
    .find((button) => (button.getAttribute('aria-label') ?? button.textContent.trim()).startsWith(name))!
    .click();
  await settled();
}

/** Checks that Start is enabled (or not) and submits the form. happy-dom ignores submit buttons outside their form. */
async function start(possible = true): Promise<void> {
  expect(one('.primary').getAttribute('aria-disabled')).toBe(String(!possible));
  one('[data-state="active"] form').dispatchEvent(new Event('submit', { cancelable: true }));
  await settled();
}

async function work(pieces?: number): Promise<void> {
  on.bridge.lab.runSteps(pieces);
  await advanceClock(LAB_UPDATE_INTERVAL_MS);
}

const asked = (channel: string) =>
  on.bridge.requests.filter((request) => request.channel === channel).map(({ argument }) => argument);
const verdict = () => one('.verdict').textContent;
const count = (name: string) =>
  [...document.querySelectorAll('dl.counts > div')]
    .find((each) => each.querySelector('dt')!.textContent === name)!
    .querySelector('dd')!.textContent;

/** The runs of the full plan change as Synod grows. */
function seedWithoutDecision(): number {
  for (let seed = 1; ; seed++) {
    const request = {
      type: 'fuzz',
      protocol: 'paxos',
      mutant: null,
      plan: 'full',
      runs: 1,
      seed,
      shrink: false,
    } as const;
    if (runJobInline(fuzzJob(request)).result.sometimes.some(({ name, seen }) => name === 'chosen' && !seen))
      return seed;
  }
}

describe('the fuzzer', () => {
  it("the fuzzer starts with the form's values, and reports when it finds no violation", SLOW, async () => {
    await open();
    expect(document.body.textContent).toContain('No results yet');
    await type('Runs', '3');
    await type('First seed', '12');
    await start();
    expect(asked('lab:fuzz')).toEqual([{ protocol: 'paxos', mutant: null, runs: 3, seed: 12, shrink: true }]);
    expect(verdict()).toBe('No violation so far');
    await work();
    expect(verdict()).toMatch(/^No violation3 runs, [\d,]+ events: no violation\. This is not a proof: other seeds/);
    expect(count('Runs')).toBe('3');
    expect([...document.querySelectorAll('.sometimes li')].map(({ textContent }) => textContent)).toContain(
      'Chosenseen',
    );
  });

  it('a job in which nothing was decided is incomplete', SLOW, async () => {
    await open();
    await type('Runs', '1');
    await type('First seed', String(seedWithoutDecision()));
    await start();
    await work();
    expect(verdict()).toMatch(/^Incomplete.*nothing was decided in any run/);
  });

  it('the fuzzer form rejects an invalid number, and restores a stored one', SLOW, async () => {
    await open();
    await type('Runs', 'many');
    expect(document.body.textContent).toContain('A whole number from 1 to 1,000,000.');
    await start(false);
    expect(asked('lab:fuzz')).toEqual([]);
    await type('Runs', '40');
    clear();
    on = await scene({ nodes: 3 });
    localStorage.setItem('synod.lab.runs', '"40"');
    await open();
    expect([...document.querySelectorAll('input')].map(({ value }) => value)).toContain('40');
  });

  it('a cancelled fuzzer reports its partial result', SLOW, async () => {
    await open();
    await type('Runs', '5000');
    await start();
    await work(3);
    await press('Cancel fuzzing');
    expect(verdict()).toMatch(/^Cancelled\d+ of 5,000 runs were completed\. No violation in what was searched\.$/);
    expect(lab.running).toBeNull();
  });

  it("the fuzzer's findings are listed, and can be opened and saved", async () => {
    on.bridge.picked = 'found';
    localStorage.setItem('synod.lab.fuzz.mutant', '"promise-not-stored"');
    await open();
    await type('Runs', '400');
    await start();
    expect(asked('lab:fuzz')).toMatchObject([{ mutant: 'promise-not-stored' }]);
    let found = on.bridge.lab.runSteps(1);
    while (found.length === 0) found = on.bridge.lab.runSteps(20);
    await work(0);
    const { violation, seed, size, before } = found[0]!;
    const text = one('[data-finding="1"]').textContent;
    expect(text).toContain(`${violationText(violation.text)}. That breaks the rule that `);
    expect(text).not.toContain(violation.check);
    expect(one('.results').textContent).toContain(`that failed: ${violation.check}`);
    expect(text).toContain(`seed ${seed}`);
    expect(text).toContain(`${size.packets} packets`);
    expect(size.packets).toBeLessThan(before!.packets);
    await press('Cancel fuzzing');
    await press('Save as test');
    expect(on.bridge.saved('found.yaml')).toContain('violated');
    await press('Save run');
    expect(JSON.parse(on.bridge.saved('found.synod'))).toMatchObject({ header: { mutant: 'promise-not-stored' } });
    await press('Open');
    expect(on.run.session!.header.mutant).toBe('promise-not-stored');
    expect(on.run.liveSeq).toBe(found[0]!.end.seq);
    expect(on.run.playing).toBe(false);
  });

  it('the fuzzer reports the error when its thread dies', SLOW, async () => {
    await open();
    await start();
    on.bridge.lab.die(new Error('a thread of the job ended by itself, with code 1'));
    await settled();
    expect(mainErrors.splice(0)).toHaveLength(1);
    expect(verdict()).toContain('The job failed');
    expect(verdict()).toContain('a thread of the job ended by itself');
  });
});

describe('the search', () => {
  beforeEach(() => (lab.tab = 'explore'));

  it('the exhaustive search reports when it has covered a small scope', async () => {
    await open();
    await type('Nodes', '2');
    await type('Proposers', '1');
    await type('Values', '1');
    await start();
    expect(asked('lab:explore')).toMatchObject([
      { nodes: 2, proposers: 1, values: 1, rounds: 2, crashes: 0, here: false, symmetry: true, reduction: true },
    ]);
    await work();
    expect(verdict()).toMatch(/^No violationAll [\d,]+ states within this scope were searched: no violation\./);
    expect(Number(count('Distinct states').replaceAll(',', ''))).toBeGreaterThan(5);
  });

  it("the exhaustive search defaults to the protocol's quick scope", async () => {
    clear();
    on = await scene({ protocol: 'raft', nodes: 3 });
    expect(useSearchForm().request.value).toMatchObject({
      protocol: 'raft',
      nodes: 3,
      values: 1,
      rounds: 2,
      crashes: 0,
    });
  });

  it('the exhaustive search reports an incomplete result at the state limit', SLOW, async () => {
    await open();
    await type('Maximum states', '1000');
    await type('Highest round', '2');
    await start();
    await work();
    expect(verdict()).toContain('The search is not complete');
    expect(verdict()).toContain('the limit is 1,000');
  });

  it('the exhaustive search refuses more proposers than nodes', SLOW, async () => {
    await open();
    await type('Nodes', '2');
    await type('Proposers', '3');
    expect(document.body.textContent).toContain('Cannot exceed the number of nodes.');
    await start(false);
    expect(asked('lab:explore')).toEqual([]);
  });

  it('the exhaustive search can start from the state of the current run', SLOW, async () => {
    useActions().perform('explore-here');
    show(LabDialog);
    await settled();
    expect(document.body.textContent).toContain('Single-decree Paxos with 3 nodes, after the');
    await start();
    expect(asked('lab:explore')).toMatchObject([{ here: true }]);
  });

  it('the exhaustive search cannot start from the past, or for a protocol without a model', async () => {
    await on.timeline.seek(5);
    await settled();
    expect(useActions().bind('explore-here').blocked).toContain('This is the past');
    clear();
    on = await scene({ protocol: 'multipaxos', nodes: 3 });
    expect(useActions().bind('explore-here').blocked).toBe('The search cannot start from a run of Multi-Paxos.');
  });
});

describe('a background job of the lab', () => {
  const chip = () => document.querySelector('[aria-label^="Fuzz and search:"]')?.getAttribute('aria-label');

  it('a background job shows its status in the bar until the lab is opened', SLOW, async () => {
    show(LabChip);
    expect(chip()).toBeUndefined();
    await lab.fuzz({ protocol: 'paxos', mutant: null, runs: 4, seed: 1, shrink: false });
    await settled();
    expect(chip()).toBe('Fuzz and search: Fuzzing');
    await work();
    expect(chip()).toBe('Fuzz and search: Fuzzed');
    one('[aria-label^="Fuzz and search:"]').click();
    await settled();
    expect(on.ui.dialog).toEqual({ name: 'lab' });
    expect(chip()).toBeUndefined();
  });

  it('a background job reports a finding in a toast that opens the lab', async () => {
    await lab.fuzz({ protocol: 'paxos', mutant: 'promise-not-stored', runs: 400, seed: 1, shrink: false });
    while (on.bridge.lab.runSteps(20).length === 0);
    await work(0);
    await settled();
    const toast = on.ui.toasts.at(-1)!;
    expect(toast.title).toBe('Fuzzing: a rule is broken');
    toast.action!.perform();
    expect(on.ui.dialog).toEqual({ name: 'lab' });
  });

  it('a running lab job blocks a second one, and the other tab explains why', SLOW, async () => {
    await open();
    await start();
    lab.tab = 'explore';
    await settled();
    expect(one('.note').textContent).toBe('The fuzzer is running. Only one job can run at a time.');
    await start(false);
    expect(asked('lab:explore')).toEqual([]);
  });
});

it('the lab describes the selected mutant', SLOW, async () => {
  await open();
  for (const mutant of mutantsOf('paxos').slice(0, 2)) {
    localStorage.setItem('synod.lab.fuzz.mutant', JSON.stringify(mutant.name));
    clear();
    on = await scene({ nodes: 3 });
    localStorage.setItem('synod.lab.fuzz.mutant', JSON.stringify(mutant.name));
    await open();
    expect(document.body.textContent).toContain(mutant.meaning);
  }
});

it.each([
  ['12', 12],
  ['1,000', 1000],
  ['1 000', 1000],
  ['', null],
  ['1.5', null],
  ['-1', null],
  ['1,00', null],
  ['1001', null],
])('the number input %j is parsed as %j', (text, value) => {
  expect(parseIntegerInRange(text, { min: 0, max: 1000 })).toBe(value);
});

it('counts and durations are abbreviated', () => {
  expect([999_999, 3_140_000, 2_500_000_000].map(shortCount)).toEqual(['999,999', '3.1 M', '2.5 G']);
});
