/** A lesson in the whole window: what it shows while a question is open, after the answer, and when it is reopened. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest';
import { watch } from 'vue';
import App from '#renderer/App.vue';
import { useLesson } from '#renderer/features/teaching/lesson.ts';
import { useProgress } from '#renderer/features/teaching/progress.ts';
import { useQuorums } from '#renderer/stores/quorums.ts';
import { useShownLesson } from '#renderer/stores/shown-lesson.ts';
import { useWhy } from '#renderer/stores/why.ts';
import { lessonTexts } from '#protocols/lessons.ts';
import { situationOf } from '#view/model/headline/situation.ts';
import { LONG, sample } from '#test/support/breadth.ts';
import { advanceClock, one, play, scene, settled, show, type TestScene } from '../../support/mounting.ts';
import { clearStage, stubStageLayout } from '../../stage/stage-scene.ts';
import { SLOW } from '#test/support/tiers.ts';

const TEXT_ATTRIBUTES = ['aria-label', 'aria-description', 'title', 'data-explain'];

/** The ways in which the window says what is decided, who can decide, or what is broken. */
const VERDICT =
  /\b(?:is|are|be|not|stays) (?:not )?(?:chosen|committed)\b|\bcan(?:not)? (?:choose|commit|decide|elect|reach)|would do|\bneeded\b|\bmajority\b|no quorum|\bunsafe\b|\bviolat|rule is broken|\bblocked\b|\boutdated\b|\bdeposed\b|\bstale\b/i;
/** What a node knows or says is a fact, and so is a definition. */
const FACT =
  /\b(?:knows|learned|answered|says)\b|→|may be chosen already|(?:everybody|n\d) can commit|^ ?can commit |\bgot\b|Until it is committed|^(?:Proposer|Learner): |It can be committed in a later/;
/** In its log, a node also says what it learns, and which votes it has counted. */
const LOGGED_FACT = /\blearns (?:from|that) |\bhas (?:a vote|votes) /;
const LOG_LINE = ':is(.line, .brief) > .summary';
/** The lesson's own words, the legend's definitions of the messages, and the name of the quorum system. */
const EXEMPT = '.lesson-panel, #stage .legend, [data-setting="Quorums"] [role="combobox"]';
const MARKS =
  '.decider, .outdated, .island:not(.able), [data-state="chosen"], [data-state="held"], .violated, .decision, .hulls, .value.chosen, .is-decision, .is-lost, .is-broken';

beforeEach(stubStageLayout);
afterEach(clearStage);

function verdictsShown(): string[] {
  const elements = [...document.querySelectorAll('body *')].filter((element) => !element.closest(EXEMPT));
  const texts = elements.flatMap((element) =>
    [
      [...element.childNodes].some((node) => node.nodeType === Node.TEXT_NODE && node.textContent!.trim() !== '')
        ? element.textContent.trim()
        : '',
      ...TEXT_ATTRIBUTES.map((name) => element.getAttribute(name) ?? ''),
    ].filter((text) => !(LOGGED_FACT.test(text) && element.closest(LOG_LINE))),
  );
  const marks = [...document.querySelectorAll(MARKS)].map(
    (element) => `<${element.getAttribute('class') ?? element.getAttribute('data-state')}>`,
  );
  return [
    ...new Set([
      ...texts.filter((text) => VERDICT.test(text.replace(useLesson().view!.title, '')) && !FACT.test(text)),
      ...marks,
    ]),
  ];
}

async function windowWithLogs(): Promise<TestScene> {
  const on = await scene();
  on.ui.sideOpen = true;
  show(App);
  return on;
}

async function go(step: number): Promise<void> {
  await useLesson().act({ type: 'go', step });
  await advanceClock(700);
}

async function answer(on: TestScene, guess: number): Promise<void> {
  await useLesson().act({ type: 'show', guess });
  await play(on, 1_000_000);
  await advanceClock(700);
}

async function openOwn(on: TestScene, steps: readonly string[], fields = 'protocol: paxos, nodes: 3'): Promise<void> {
  writeFileSync(
    join(on.bridge.folder, (on.bridge.picked = 'own.yaml')),
    `{ synod: 1, title: Own, ${fields}, steps: [${steps.join(', ')}] }`,
  );
  await on.files.open();
  await advanceClock(700);
}

it('after an answer, a Multi-Paxos cell shows the ballot of its server’s own vote', SLOW, async () => {
  const on = await windowWithLogs();
  const given = 'given: { n1: { accepted: [A@1.1] }, n2: { accepted: [A@1.1] }, n3: {} }';
  const commands = '[{ type: crash, node: n1 }, { type: request, node: n3, request: { type: campaign } }]';
  const answers =
    '[{ text: It does, expect: n3 applies slot 1 }, { text: It does not, expect: never n3 applies slot 1 }]';
  const step = `{ say: Does n3 apply A?, commands: ${commands}, answers: ${answers}, for: 2 s }`;
  await openOwn(on, [step], `protocol: multipaxos, nodes: 3, network: { latency: 100 ms }, ${given}`);
  await answer(on, 0);
  const ballots = [1, 2, 3].map((node) => one(`[data-log-cell="${node}:1"]`).getAttribute('data-rank'));
  expect(ballots).toEqual(['1.1', expect.stringMatching(/\.3$/), expect.stringMatching(/\.3$/)]);
});

it('the search for verdicts excuses what a node learns only in a line of its log', SLOW, async () => {
  await scene();
  await useLesson().open('lesson-1');
  await settled();
  const texts = ['n1 learns that "red" is chosen', 'has votes from n1 and n2: "red" is chosen'];
  const holder = document.body.appendChild(document.createElement('div'));
  onTestFinished(() => holder.remove());
  holder.className = 'line';
  holder.innerHTML = [...texts, '"red" is chosen'].map((text) => `<p class="summary">${text}</p>`).join('');
  expect(verdictsShown()).toEqual(['"red" is chosen']);
  holder.className = '';
  expect(verdictsShown()).toEqual([...texts, '"red" is chosen']);
});

describe('while a question is open', () => {
  const practice = ['raft practice', 'paxos practice', 'multipaxos practice'];

  it.each(sample([...practice, ...Object.keys(lessonTexts)], 0, 3))(
    'the window states no verdict in %s',
    SLOW,
    async (name) => {
      const on = await windowWithLogs();
      const lesson = useLesson();
      await (practice.includes(name) ? lesson.practise(name.split(' ')[0]!, 7) : lesson.open(name));
      await advanceClock(700);
      const found: Record<string, string> = {};
      const questions = lesson.view!.outline.flatMap(({ isQuestion }, step) => (isQuestion ? [step] : []));
      expect(questions).not.toEqual([]);
      for (const step of questions) {
        const look = async (where: string) => {
          await advanceClock(300);
          for (const text of verdictsShown()) found[text] ??= `step ${step + 1}, ${where}`;
        };
        await go(step);
        useWhy().explain(1, true);
        await look('the stage');
        // Such a step has no headline and no panels to look through.
        if (useShownLesson().isBare) continue;
        expect(one('.headline .now').textContent).toContain('What do you think?');
        on.ui.showBeside('story');
        await look('the story');
        expect(one('.side h2').textContent).toBe('Story');
        if (!LONG && step !== questions.at(-1)) continue;
        on.selection.selectNode(2);
        on.selection.selectSlot(1);
        on.ui.columnOpen = true;
        useQuorums().toggle();
        for (on.ui.tab of on.ui.panels) await look(on.ui.tab);
        for (const view of on.ui.views) {
          on.ui.showBelow(view);
          await look(view);
        }
        useQuorums().toggle();
        on.selection.selectSlot(null);
        on.ui.showFrame();
      }
      expect(found).toEqual({});
    },
  );

  it.each([
    ['lesson-12', 9, ['1 server up', '2 servers up']],
    ['lesson-13', 4, ['1 server up', '2 servers up']],
    ['lesson-13', 6, ['2 servers up', '3 servers up']],
    ['lesson-13', 12, ['2 servers up']],
  ])('the islands of %s, step %i, count against no membership', SLOW, async (name, step, expected) => {
    await windowWithLogs();
    await useLesson().open(name);
    await advanceClock(700);
    await go(step - 1);
    await advanceClock(700);
    const captions = [...document.querySelectorAll('.caption[data-island]')];
    expect(captions.map(({ textContent }) => textContent!.trim()).sort()).toEqual(expected);
    for (const caption of captions) expect(caption.getAttribute('aria-label')).not.toMatch(/\d of \d/);
  });

  it('given logs show their entries but not which are committed, until the answer', async () => {
    const on = await windowWithLogs();
    const given = 'given: { n1: { term: 2, log: [1, 2] }, n2: { term: 2, log: [1, 2] }, n3: { term: 1, log: [1] } }';
    const answers = '[{ text: It can, expect: n3 leads }, { text: It cannot, expect: never n3 leads }]';
    await openOwn(on, [`{ say: Can n3 win?, answers: ${answers}, for: 100 ms }`], `protocol: raft, nodes: 3, ${given}`);
    expect(verdictsShown()).toEqual([]);
    expect(document.querySelectorAll('[data-state="stored"]')).toHaveLength(5);
    expect(one('.caption').textContent).toContain('3 servers up');

    await answer(on, 1);
    expect(verdictsShown()).toContain('<chosen>');
    expect(one('.headline .now').textContent).toContain(situationOf(on.run.world!).text);
    useWhy().explain(1, true);
    expect(useWhy().question).not.toBeNull();
  });
});

it('the card says why the picked answer is wrong, and on request why the others are', async () => {
  const on = await scene();
  show(App);
  const answers = [
    '{ text: Red, expect: red chosen, why: Nobody wants red. }',
    '{ text: Nothing, expect: nothing chosen }',
    '{ text: Blue, expect: blue chosen, why: Nobody wants blue. }',
  ];
  await openOwn(on, [`{ say: What is chosen?, answers: [${answers.join(', ')}], for: 100 ms }`]);
  const text = () => one('.lesson-panel').textContent;
  expect(JSON.stringify(useLesson().view)).not.toContain('Nobody wants');
  await answer(on, 0);
  expect(text()).toContain('Nobody wants red.');
  expect(text()).not.toContain('Nobody wants blue.');
  one('button', 'Why not the other answers?').click();
  await settled();
  expect(one('.whys').textContent).toBe('BlueNobody wants blue.');
});

it('in an open task, a typed value competes with the lesson’s own proposal', SLOW, async () => {
  const on = await windowWithLogs();
  await useLesson().open('lesson-2');
  await go(10);
  const field = one<HTMLInputElement>('.propose input');
  field.value = 'green';
  field.dispatchEvent(new Event('input'));
  one('.propose').dispatchEvent(new Event('submit'));
  await settled();
  await play(on, 5_000_000);
  expect(on.run.world!.chosen.get(1)?.value).toBe('green');
});

describe('a question about a given state', () => {
  const cluster = 'protocol: raft, nodes: 3, given: { n1: { log: [1, 2] }, n2: { log: [1, 2] }, n3: { log: [1] } }';
  const question = (point: string) =>
    `{ say: Can n3 win?, point: ${point}, answers: [{ text: It can, expect: n3 can be elected }, { text: It cannot, expect: n3 cannot be elected }] }`;

  it('keeps the stage on its slot, also when its run is loaded again, and no longer', SLOW, async () => {
    const on = await windowWithLogs();
    await openOwn(on, [question('entry 1'), '{ say: Done. }'], cluster);
    expect(on.selection.slot).toBe(1);
    await play(on, 100_000);
    await go(0);
    expect(on.selection.slot).toBe(1);
    await answer(on, 1);
    expect(on.selection.slot).toBe(1);
    await go(1);
    expect(on.selection.slot).toBeNull();
  });

  it('can withhold its slot until the answer, and does not blame the run for a wrong one', SLOW, async () => {
    const on = await windowWithLogs();
    await openOwn(on, [question('entry 1 after the answer')], cluster);
    expect(on.selection.slot).toBeNull();
    await answer(on, 0);
    expect(on.selection.slot).toBe(1);
    expect(one('.lesson-panel .wrong').textContent).toBe('That is wrong.');
  });
});

describe('saved progress', () => {
  const [a, b, c] = ['{ say: First. }', '{ say: Second. }', '{ say: Third. }'];

  it.each([
    ['follows its step when one is added before it', ['{ say: New. }', a, b, c], 'Second.'],
    ['follows its step when one is removed before it', [b, c], 'Second.'],
    ['keeps its place when the step is reworded', [a, '{ say: Reworded. }', c], 'Reworded.'],
  ])('%s', async (_, edited, say) => {
    const on = await scene();
    useLesson();
    await openOwn(on, [a, b, c]);
    await go(1);
    await openOwn(on, edited);
    expect(useLesson().view).toMatchObject({ say });
  });

  it('of a practice set outlasts another set, and the first question is not shown on the way back', SLOW, async () => {
    const on = await scene();
    show(App);
    const lesson = useLesson();
    const practise = async (seed: number) => {
      await lesson.practise('paxos', seed);
      await advanceClock(700);
    };
    await practise(5);
    await go(3);
    await practise(6);
    expect(lesson.view).toMatchObject({ id: 'practice paxos 6', index: 0 });
    const shown: unknown[] = [];
    watch(
      () => lesson.view,
      (view) => view?.id === 'practice paxos 5' && shown.push(view.index),
      { flush: 'sync' },
    );
    // With slow replies, a second look at the first question is under way when the window asks for the saved one.
    const request = on.bridge.request.bind(on.bridge);
    vi.spyOn(on.bridge, 'request').mockImplementation((async (...given: Parameters<typeof request>) => {
      const reply = await request(...given);
      if (given[0] === 'lesson:act') await new Promise((resolve) => setTimeout(resolve, 200));
      return reply;
    }) as never);
    await practise(5);
    for (let i = 0; i < 3; i++) await advanceClock(700);
    expect(new Set(shown)).toEqual(new Set([3]));
    expect(on.run.session?.title).toContain('seed 5');
  });

  it('of a set that an older version drew is dropped, and first answers then make the result', SLOW, async () => {
    await scene();
    localStorage.setItem('synod.progress', '[{"id":"practice paxos 7","step":1,"key":"2fd2a868","finished":false}]');
    show(App);
    await useLesson().practise('paxos', 7);
    await advanceClock(700);
    expect(one('.lesson-panel').textContent).toMatch(/Step 1 of 10.*starts again/s);
    await useLesson().act({ type: 'show', guess: 1 });
    await go(0);
    await useLesson().act({ type: 'show', guess: 2 });
    await settled();
    expect(one('.lesson-panel').textContent).not.toContain('starts again');
    expect(useProgress().of('practice paxos 7').picks).toEqual([1]);
    const score = Number(useLesson().view!.right === 1);
    await go(9);
    await useLesson().act({ type: 'show' });
    await useLesson().practise('paxos', 7);
    await advanceClock(700);
    expect(one('.lesson-panel .result').textContent).toMatch(RegExp(`${score} of 10 right.*9 unanswered`, 's'));
    await useLesson().review(0);
    expect(useLesson().view).toMatchObject({ index: 0, phase: 'done', guess: 1 });
    await useLesson().startAgain();
    expect(useLesson().view).toMatchObject({ index: 0, phase: 'task', guess: null });
  });

  it('is kept for the last 50 practice sets, every answered set and every lesson', async () => {
    await scene();
    const progress = useProgress();
    const ids = ['lesson-2', ...Array.from({ length: 51 }, (_, seed) => `practice raft ${seed}`)];
    progress.keep('practice paxos 1', { step: 1, finished: false, picks: [2] });
    for (const id of ids) progress.keep(id, { step: 2, finished: false });
    expect(progress.of('practice paxos 1').picks).toEqual([2]);
    expect(ids.filter((id) => progress.of(id).step === 0)).toEqual(['practice raft 0']);
  });

  it('of a released version, which has no key, opens at its step', SLOW, async () => {
    await scene();
    localStorage.setItem('synod.progress', '[{"id":"lesson-2","step":2,"finished":false}]');
    expect(useProgress().of('lesson-2').step).toBe(2);
    await useLesson().open('lesson-2');
    await advanceClock(700);
    expect(useLesson().view).toMatchObject({ index: 2, kind: 'action' });
  });
});
