import { applyEvent, applyView, createWorld, type World } from '#cluster/world/world.ts';
import { createHeader, type RunHeader } from '#cluster/setup/run.ts';
import { readEvents, type LogMark } from '#cluster/events/event-log.ts';
import type { Command } from '#cluster/commands/commands.ts';
import { periodsOf } from '#cluster/results/account.ts';
import type { Period } from '#cluster/results/period.ts';
import { ServiceLog } from '#cluster/results/service-log.ts';
import { causesOf, type Causes } from '#view/model/headline/stall.ts';
import { logRow } from '#view/text/log.ts';
import { InlineCluster } from '#cluster/inline/inline.ts';
import { DiagramLog } from '#view/picture/diagram/trace.ts';
import type { AnyProtocol } from '#protocols/kit/protocol.ts';
import { faceOf, protocolNamed } from '#protocols/kits.ts';

interface Choices {
  readonly protocol?: string;
  readonly nodes?: number;
  readonly seed?: number;
  readonly config?: object;
  /** Each command with its virtual time in µs. */
  readonly commands: readonly (readonly [at: number, command: Command])[];
  readonly until: number;
}

interface Traced {
  readonly trace: DiagramLog;
  readonly world: World;
  readonly periods: readonly Period[];
  readonly causes: Causes;
  readonly protocol: AnyProtocol;
  readonly cluster: InlineCluster;
}

export function traced({ protocol: name = 'paxos', nodes = 5, seed = 1, config, commands, until }: Choices): Traced {
  const protocol = protocolNamed(name);
  const header = createHeader(protocol, { nodes, seed, config, client: { enabled: false } });
  const cluster = new InlineCluster(header, { observe: true });
  const begin = cluster.scheduler.log.mark();
  for (const [at, command] of commands) {
    cluster.runUntil(at);
    cluster.command(command);
  }
  cluster.runUntil(until);
  return { ...replayed(header, cluster, begin), protocol, cluster };
}

export function replayed(
  header: RunHeader,
  cluster: InlineCluster,
  begin: LogMark = cluster.scheduler.log.firstMark,
): Pick<Traced, 'trace' | 'world' | 'periods' | 'causes'> {
  const protocol = protocolNamed(header.protocol);
  const world = createWorld(header);
  const service = new ServiceLog(world);
  const trace = new DiagramLog(protocol, faceOf(protocol));
  for (const event of readEvents(cluster.scheduler.log.since(begin)!)) {
    const row = logRow(world, event);
    trace.take(row.event, row.packet);
    service.take(event, world, applyEvent(world, event));
  }
  cluster.refreshViews();
  for (const [node, view] of cluster.views) applyView(world, node, view);
  const periods = periodsOf(header, service.records(), cluster.now);
  return { trace, world, periods, causes: causesOf(periods.at(-1)!) };
}
