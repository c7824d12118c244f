// npm test: set-up, then the quick tests of every feature. Its last line is `N passed, N failed`.
// npm run test:slow (--slow): the tests that npm test leaves out.
// npm run test:long (--long): both, over more seeds, sizes and themes, and with installations.
// For developers: npm test -- --only types,unit,e2e runs those stages; --grep PATTERN narrows vitest and Playwright;
// --changed runs the tests of files that differ from the last commit, --watch does so again at every save. The last
// three choose among quick and slow tests alike.
import { parseArgs } from 'node:util';
import { build, PACKAGE_TARGETS } from './build.mjs';
import { budgetReport, timeWorkload } from './check/budget.mjs';
import { checkFormat, lint } from './check/lint.mjs';
import { STAGES } from './check/stages.mjs';
import { forgetCounts, saveCounts } from './check/sum.mjs';
import { Tally } from './check/tally.mjs';
import { checkTypes } from './check/types.mjs';
import { runPlaywright } from './check/playwright.mjs';
import { VITEST_PROJECTS, runVitest, watchTests } from './check/vitest.mjs';
import { withUnpackedDeb } from './deb.mjs';
import { makeDistribution } from './dist.mjs';
import { electronVariables, ensureElectron } from './setup/electron.mjs';
import { ensureBrowsers } from './setup/browsers.mjs';
import { ensureGo } from './setup/go.mjs';
import { ensureDependencies } from './setup/npm.mjs';
import { SetupError, runCommand, say } from './setup/steps.mjs';
import { ensureSystemPackages } from './setup/system.mjs';
import { ensureWine } from './setup/wine.mjs';

const WINDOWS = 'windows';
const GO = 'go';
const PAGE = 'page';
const PACKAGING = 'packaging';

await runCommand(async () => {
  const { values } = parseArgs({
    options: {
      only: { type: 'string' },
      grep: { type: 'string' },
      changed: { type: 'boolean' },
      watch: { type: 'boolean' },
      slow: { type: 'boolean', default: false },
      long: { type: 'boolean', default: false },
    },
  });
  process.env.SYNOD_LONG = values.long ? '1' : '0';
  const name = values.long ? 'long' : values.slow ? 'slow' : 'quick';
  const tier = values.long || values.grep || values.changed || values.watch ? 'both' : name;
  process.env.SYNOD_TIER = tier;
  const suite = STAGES[name];
  const wanted = values.only?.split(',') ?? (values.changed ? ['types', 'lint', 'format', ...VITEST_PROJECTS] : suite);
  const unknown = wanted.filter((name) => !STAGES.long.includes(name));
  if (unknown.length > 0) {
    process.stderr.write(`unknown stage ${unknown.join(', ')}; there are: ${STAGES.long.join(', ')}\n`);
    return 2;
  }
  const runs = (name) => wanted.includes(name);
  if (values.watch) {
    if (VITEST_PROJECTS.some(runs)) return watchTests(VITEST_PROJECTS.filter(runs), values.grep);
    process.stderr.write(`--watch works with these stages: ${VITEST_PROJECTS.join(', ')}\n`);
    return 2;
  }
  const drawn = runs('e2e') || runs(PAGE) || runs(PACKAGING);

  forgetCounts(name);
  const workloadMs = tier === 'quick' ? timeWorkload() : null;
  const tally = new Tally();
  const { times } = tally;
  const electron = await times.stage('set-up', async () => {
    await ensureDependencies();
    // The tidy tests ask git which files there are, and the packaging tests install from a git address.
    const git = runs('tidy') || runs(PACKAGING) || values.changed === true;
    // Some of the example nodes are written in Python.
    const python = drawn || runs('threads');
    if (git || python) await ensureSystemPackages({ libraries: drawn, display: drawn, git, python });
    return drawn ? ensureElectron() : null;
  });

  if (runs('format')) await times.stage('format', () => checkFormat(tally));
  if (runs('lint')) await times.stage('lint', () => lint(tally));
  if (runs('types')) await times.stage('types', () => checkTypes(tally));
  await attempt(tally, () => runTests({ ...values, runs, electron }, tally));
  say(times.text());
  if (workloadMs !== null && times.tests.length > 0) say(budgetReport(times.tests, (workloadMs + timeWorkload()) / 2));
  const left = suite.filter((name) => !runs(name));
  if (left.length > 0) say(`Stages not run: ${left.join(', ')}.`);
  if (tier === 'quick') say('Left to npm run test:slow: the tests marked slow, the live page, and packaging.');
  if (!values.long) say('Left to npm run test:long: more seeds, every size in every theme, the .deb, installations, Windows under Wine, Go labs, Firefox and WebKit.');
  if (values.grep && tally.tests === 0 && tally.failed === 0) {
    tally.check(false, `No test ran whose name matches /${values.grep}/.`);
  }
  if (tier === name) saveCounts(name, tally);
  say(tally.line());
  return tally.failed === 0 ? 0 : 1;
});

async function runTests({ runs, electron, grep, changed, long }, tally) {
  const { times } = tally;
  // Projects of vitest build the bundles that they need themselves.
  if (electron) await times.stage('build', () => build());
  const projects = VITEST_PROJECTS.filter(runs);
  if (projects.length > 0) await times.stage('vitest', () => runVitest(projects, tally, { grep, changed }));
  // Tiers divide only the stages that npm test has.
  const whole = { grep, env: { ...process.env, SYNOD_TIER: 'both' } };
  if (runs(WINDOWS)) {
    const tests = () => runVitest([WINDOWS], tally, whole);
    await times.stage(WINDOWS, () => tally.whereAvailable("the command line on Windows' Node, under Wine", ensureWine, tests));
  }
  if (runs(GO)) await times.stage(GO, () => tally.whereAvailable('Go labs', ensureGo, () => runVitest([GO], tally, whole)));
  if (!electron) return;
  const env = { ...process.env, ...electronVariables(electron) };
  if (runs('e2e')) await times.stage('e2e', () => runPlaywright(tally, { grep, env }));
  if (runs(PAGE)) {
    const tests = () => runPlaywright(tally, { ...whole, project: PAGE });
    await times.stage(PAGE, () => tally.whereAvailable('the live page in browsers', () => ensureBrowsers(long), tests));
  }
  if (!runs(PACKAGING)) return;
  await times.stage(PACKAGING, async () => {
    await build(PACKAGE_TARGETS);
    const { testProgram, deb } = await makeDistribution(electron, { deb: long });
    env.SYNOD_PACKAGED_PATH = testProgram;
    env.SYNOD_TIER = 'both';
    await runVitest([PACKAGING], tally, { grep, env });
    await runPlaywright(tally, { grep, env, project: 'packaged' });
    if (!long || deb === null) return;
    await withUnpackedDeb(deb, (program) =>
      runPlaywright(tally, { grep, env: { ...env, SYNOD_INSTALLED_PATH: program }, project: 'installed' }));
  });
}

// What keeps the rest from running is a failed check, told in full; the counts so far still close the output.
async function attempt(tally, work) {
  try {
    await work();
  } catch (error) {
    if (!(error instanceof SetupError)) throw error;
    say(`\n${error.step}: ${error.message}\nRun this:  ${error.command}`);
    tally.check(false, error.step);
  }
}
