import { NEED_A_STEP, type Command } from '#cluster/commands/commands.ts';
import { InlineCluster } from '#cluster/inline/inline.ts';
import { finish, replayTo } from '#cluster/inline/replay.ts';
import { LessonPlayer, type LessonHost } from '#features/teaching/lesson/player.ts';
import type { RunPosition } from '#features/teaching/lesson/position.ts';
import { rehearse, type RehearsedStep } from '#features/teaching/lesson/rehearsal.ts';
import { parseScenario } from '#scenario/parse.ts';

export function stepsOf(text: string): RehearsedStep[] {
  return [...rehearse(parseScenario(text, 'my.yaml').lesson!, 'my.yaml')];
}

export function clusterAt({ run, end }: RunPosition): InlineCluster {
  const cluster = new InlineCluster(run.header);
  const divergence = finish(replayTo(cluster, run.journal, end));
  if (divergence !== null) throw new Error(divergence);
  return cluster;
}

export class Learner implements LessonHost {
  readonly player: LessonPlayer;
  cluster!: InlineCluster;
  /** For each run that the lesson player replaced, whether the replaced run was kept. */
  readonly loads: boolean[] = [];
  #playing = false;
  #stop = 0;

  constructor(steps: readonly RehearsedStep[]) {
    this.player = new LessonPlayer(steps, this);
  }

  position = async () => ({
    run: this.cluster.run(),
    end: { at: this.cluster.now, seq: this.cluster.scheduler.log.seq },
  });
  command = async (command: Command) => this.cluster.command(command);
  play = async () => (this.#playing = true);
  pause = async () => (this.#playing = false);
  pauseAt = async (at: number | null) => (this.#stop = at ?? 0);

  async load(position: RunPosition, _notes?: unknown, keep = true): Promise<void> {
    this.cluster = clusterAt(position);
    this.loads.push(keep);
    this.#playing = false;
    this.#stop = 0;
  }

  async runDue(): Promise<void> {
    while (this.cluster.step(this.cluster.now + 1));
  }

  async move(command: Command): Promise<void> {
    this.cluster.command(command);
    if (!this.#playing && NEED_A_STEP.has(command.type)) await this.runDue();
    await this.player.look();
  }

  /** Advances virtual time by up to `us` if the run is playing. */
  async wait(us = 120_000_000): Promise<void> {
    const { cluster } = this;
    const stop = this.#stop > cluster.now ? this.#stop : Infinity;
    if (this.#playing) cluster.runUntil(Math.min(stop, cluster.now + us));
    if (cluster.now === stop) this.#playing = false;
    await this.player.look();
  }
}
