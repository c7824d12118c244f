/**
 * Plays random attempts through the main process, and saves them at random moments. The challenge card must say what
 * `synod grade` says about the file. An independent evaluator checks the claim that a goal is out of reach.
 */
import { expect, it } from 'vitest';
import { CommandError, commandSchema, type Command } from '#cluster/commands/commands.ts';
import { actorsOf } from '#cluster/setup/run.ts';
import type { InlineCluster } from '#cluster/inline/inline.ts';
import { challenges } from '#protocols/challenges.ts';
import { readChallenge } from '#features/teaching/challenge/library.ts';
import type { ChallengeHeader } from '#features/teaching/challenge/setup.ts';
import { verdictMomentText } from '#util/format.ts';
import { createRandom, nextInteger, nextItem, type Random } from '#util/random.ts';
import { InlineBridge, useBridges } from '#test/component/support/harness.ts';
import { breadth } from '#test/support/breadth.ts';
import { challengeNamed, gradeText, Player, plays } from '#test/support/teaching/challenges.ts';
import { eventsOf } from '#test/support/events.ts';
import { ReferenceEvaluator } from '../../view/claims/sentences.ts';
import { SLOW, slowUnless } from '#test/support/tiers.ts';

useBridges();

const SECOND = 1_000_000;

/** Draws an allowed move, or now and then a crash, which some challenges forbid. */
function randomMove(random: Random, header: ChallengeHeader, { scheduler }: InlineCluster): Command {
  const node = nextItem(random, header.nodes);
  const kind = nextInteger(random, 1, 12) === 1 ? 'crash' : nextItem(random, header.challenge.moves);
  const side = actorsOf(header).filter((one) => one === node || nextInteger(random, 0, 2) === 0);
  const other = header.nodes.filter((one) => one !== node);
  const packet = {
    type: 'packet',
    action: kind,
    packet: (scheduler.router.next()?.packet ?? 1) + nextInteger(random, 0, 2),
  };
  const commands: Record<string, object> = {
    propose: { type: 'propose', node, value: nextItem(random, ['X', 'Y']), slot: 1 },
    partition: { type: 'partition', groups: [side, actorsOf(header).filter((one) => !side.includes(one))] },
    cut: { type: 'cut', links: [{ from: node, to: nextItem(random, other) }] },
    fire: { type: 'fire', node, timer: nextItem(random, ['election', 'retry/1']) },
    crash: { type: 'crash', node },
    restart: { type: 'restart', node },
  };
  return commandSchema.parse(commands[kind] ?? packet);
}

function ignoreRefusal(error: unknown): void {
  if (!(error instanceof CommandError)) throw error;
}

/** An attempt in the window. Every action is followed by a comparison of the card with the saved file's grade. */
async function attempt(name: string, seed: number, seen: Set<string>): Promise<void> {
  const setup = readChallenge(challenges[name]!, name);
  const { header } = setup;
  const random = createRandom(seed);
  const bridge = await InlineBridge.start();
  const { service, handlers } = bridge;
  await service.begin({ title: name, header, paused: true });
  let best = Infinity;
  let gradedText: string | undefined;

  async function compare(): Promise<void> {
    bridge.flushTimeline();
    const status = (await handlers['challenge:status']({ run: bridge.run }))!;
    // The card writes moments as the window's clock does.
    const grade = gradeText(setup, await service.document.serialize(), verdictMomentText);
    const where = `${name}, seed ${seed}, at ${bridge.cluster.now} µs`;
    expect(status.grade, where).toEqual(grade);
    const { outcome, moves, reason } = status;
    if (grade.branch === null)
      expect({ outcome, moves: outcome === 'solved' ? moves : null, reason, branch: null }, where).toEqual(grade);
    best = Math.min(best, grade.moves || Infinity);
    const kept = (await handlers['progress:load'](undefined)).entries[0]?.solution;
    expect(kept?.moves ?? Infinity, where).toBe(best);
    if (kept !== undefined && kept.text !== gradedText) expect(gradeText(setup, kept.text).moves, where).toBe(best);
    gradedText = kept?.text;
    seen.add(grade.branch === null ? outcome : 'solved in another branch');
  }
  async function playTo(at: number): Promise<void> {
    // Single steps stop between the events of one microsecond.
    for (let steps = nextInteger(random, 0, 2); steps > 0 && bridge.cluster.step(at); steps--) await compare();
    bridge.cluster.runUntil(nextInteger(random, Math.min(at, bridge.cluster.now), at));
    await compare();
    bridge.cluster.runUntil(at);
    bridge.flushTimeline();
  }
  async function move(command?: Command): Promise<void> {
    await service.command(command ?? randomMove(random, header, bridge.cluster)).catch(ignoreRefusal);
    await compare();
  }

  // Random moves alone hardly ever solve a challenge, so they disturb a known attempt. The first seed does not.
  const plan = plays[name]![(['par', 'wrong', 'other'] as const)[seed % 3]!](new Player(header)).file;
  const disturbs = (): boolean => seed > 0 && nextInteger(random, 1, 5) === 1;
  for (const { at, command } of plan.run.journal.filter(({ scripted }) => scripted === undefined)) {
    if (at > bridge.cluster.now) await playTo(at);
    if (disturbs()) await move();
    if (!disturbs()) await move(command);
  }
  if (seed % 3 === 1 && bridge.cluster.scheduler.hand !== null) await move({ type: 'by-hand', on: false });
  await playTo(seed % 3 === 1 ? header.challenge.until : Math.max(plan.end.at, bridge.cluster.now));
  await compare();
  for (let turn = 0; turn < breadth(3, 8); turn++) {
    const other = service.document.tree.list().find(({ current }) => !current);
    const fork = () => service.fork({ run: bridge.run, seq: nextInteger(random, 0, bridge.cluster.scheduler.log.seq) });
    const edits: (() => Promise<unknown>)[] = [fork, () => service.undo(), () => service.redo()];
    if (other)
      edits.push(
        () => service.switchTo(other.id),
        () => service.delete(other.id),
      );
    await (turn === 0 ? fork : nextItem(random, edits))().catch(ignoreRefusal);
    await compare();
    await move();
    await playTo(bridge.cluster.now + nextInteger(random, 0, 5 * SECOND));
  }
  await service.close();
}

for (const name of Object.keys(challenges))
  it(
    `in ${name}, the card and the grade agree whenever the run is saved`,
    slowUnless(name === 'leave-in-doubt'),
    async () => {
      const seen = new Set<string>();
      for (let seed = 0; seed < breadth(2, 6); seed++) await attempt(name, seed, seen);
      expect([...seen]).toEqual(expect.arrayContaining(['solved', 'unfinished', 'solved in another branch']));
      expect(seen.has('failed') || seen.has('forbidden-move')).toBe(true);
      expect(seen).not.toContain('damaged');
    },
  );

it.each(['accepted-not-chosen', 'leave-in-doubt'])('in %s, a goal that is out of reach stays unmet', SLOW, (name) => {
  const header = challengeNamed(name);
  const { goal, until } = header.challenge;
  let outOfReach = 0;
  for (let seed = 0; seed < breadth(30, 1000); seed++) {
    const random = createRandom(seed);
    const player = new Player(header);
    for (let moves = 0; moves < 14; moves++) {
      player.cluster.runUntil(player.cluster.now + nextInteger(random, 0, 1.2 * SECOND));
      try {
        player.command(randomMove(random, header, player.cluster));
      } catch (error) {
        ignoreRefusal(error);
      }
    }
    const { outcome, reason } = gradeText(header, player.at(until / SECOND).text);
    const reference = new ReferenceEvaluator(header, eventsOf(player.cluster.scheduler.log));
    const lost = /^“(.+)” is out of reach/.exec(reason)?.[1]?.replace(/[‘’]/g, '"');
    if (lost !== undefined) outOfReach++;
    if (lost !== undefined) expect(reference.holds(lost), `seed ${seed}: ${reason}`).toBe(false);
    else expect(outcome, `seed ${seed}`).toBe(goal.every((text) => reference.holds(text)) ? 'solved' : 'failed');
  }
  expect(outOfReach).toBeGreaterThan(3);
});
