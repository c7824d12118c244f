/**
 * Drives a scheduler one time slice after another, like the router but synchronously, so that a seed gives one run.
 * Commands can arrive between slices, and a node can die during its batch.
 */
import { createMonitor } from '#cluster/checks/monitor.ts';
import { protocolOf } from '#protocols/kits.ts';
import type { AnyProtocol, NodeId } from '#protocols/kit/protocol.ts';
import type { NodeOutput } from '#cluster/scheduler/batch.ts';
import type { Command } from '#cluster/commands/commands.ts';
import type { Run, RunHeader } from '#cluster/setup/run.ts';
import { Scheduler } from '#cluster/scheduler/scheduler.ts';
import { NodeRunner } from '#cluster/runner/runner.ts';
import type { RunnerData } from '#cluster/runner/data.ts';
import { Disk, type DiskData } from '#cluster/disk/disk.ts';

export interface NodesData {
  readonly runners: readonly (readonly [NodeId, RunnerData])[];
  readonly disks: readonly (readonly [NodeId, DiskData])[];
}

export class Driver {
  readonly scheduler: Scheduler;
  private readonly runners = new Map<NodeId, NodeRunner>();
  private readonly disks = new Map<NodeId, Disk>();

  constructor(header: RunHeader, protocol?: AnyProtocol) {
    this.scheduler = new Scheduler(header, protocol ?? protocolOf(header), undefined, undefined, createMonitor);
    this.executeCommand();
  }

  get digest(): string {
    return this.scheduler.log.digest;
  }

  run(): Run {
    return { header: this.scheduler.header, journal: [...this.scheduler.journal] };
  }

  /** @throws CommandError */
  command(command: Command): void {
    this.scheduler.command(command);
    this.executeCommand();
  }

  /**
   * Runs one time slice and returns whether there was one.
   * @param dies selects the nodes that die during their batch
   */
  runNextSlice(limit: number, single: boolean, dies: (node: NodeId) => boolean = () => false): boolean {
    const slice = this.scheduler.plan(limit, single);
    if (slice === null) return false;
    const outputs: NodeOutput[] = [];
    for (const batch of slice.batches) {
      if (dies(batch.node)) {
        this.scheduler.command({ type: 'died', node: batch.node, error: 'the thread ended' });
        continue;
      }
      const { output, saves } = this.runners.get(batch.node)!.run(batch.writer.view());
      this.disks.get(batch.node)!.commit(saves);
      outputs.unshift(output);
    }
    this.scheduler.merge(slice, outputs);
    this.executeCommand();
    return true;
  }

  save(): NodesData {
    return {
      runners: [...this.runners].map(([node, runner]) => [node, runner.save()]),
      disks: [...this.disks].map(([node, disk]) => [node, disk.save()]),
    };
  }

  /** Replaces every node and disk with one restored from saved state, as a resumed thread would. */
  restore({ runners, disks }: NodesData): void {
    const { protocol } = this.scheduler;
    for (const [node, data] of runners) this.runners.set(node, NodeRunner.resume({ protocol, observe: false }, data));
    for (const [node, data] of disks) this.disks.set(node, new Disk(data));
  }

  private executeCommand(): void {
    const { operations, protocol } = this.scheduler;
    this.scheduler.operations = [];
    for (const operation of operations) {
      if (operation.type === 'terminate') {
        this.runners.delete(operation.node);
        this.disks.get(operation.node)!.crash();
      } else {
        const { setup, disk: how } = operation;
        const disk = this.disks.get(setup.node) ?? new Disk();
        this.disks.set(setup.node, disk);
        disk.start(how);
        this.runners.set(setup.node, new NodeRunner({ protocol, setup, stored: disk.load(), observe: false }));
      }
    }
  }
}
