import { CircleStop, Eraser, FileX, Link2, MessageSquarePlus, Power, Skull, Undo2, Unlink, Unplug } from '@lucide/vue';
import type { Groups } from '#cluster/network/topology.ts';
import { isClient, nameOf, type NodeId } from '#protocols/kit/protocol.ts';
import type { Action, ActionContext } from './action.ts';
import { afterMove, isAlone, islandsOf, moveToIsland, rearrange } from './partition.ts';
import { hostHas } from '../lib/host.ts';

export function needsTcp({ run }: ActionContext): string | null {
  return run.world?.transport === 'tcp' ? null : 'Only over TCP does a power cut differ from a crash.';
}

const crashes = [
  {
    id: 'crash',
    point: 'now',
    title: 'Crash',
    meaning: hostHas('threads')
      ? 'Ends the thread or process between two steps; only what is on disk survives.'
      : 'Stops the node between two steps; only what is on its simulated disk survives.',
  },
  {
    id: 'crash-before-step',
    point: 'before-step',
    title: 'Crash before its next step',
    meaning: 'Its next input is lost.',
  },
  {
    id: 'crash-after-save',
    point: 'after-save',
    title: 'Crash after its next save, before the sends',
    meaning: 'The save is on disk, but the messages that depend on it are never sent.',
  },
  {
    id: 'crash-after-step',
    point: 'after-step',
    title: 'Crash after its next step',
    meaning: 'It sends its messages, then crashes.',
  },
] as const;

/** Restarts with a damaged disk. They are unsafe, because every protocol assumes that synced data survives. */
const badDisks = [
  {
    id: 'restart-last-lost',
    disk: 'last-lost',
    title: 'Restart without its last save (unsafe)',
    meaning: 'Its last save is missing, although it has acted on it. No protocol allows this.',
    icon: Undo2,
  },
  {
    id: 'restart-last-torn',
    disk: 'last-torn',
    title: 'Restart with its last save torn (unsafe)',
    meaning: 'Only half of its last save was written, and the incomplete record is lost. No protocol allows this.',
    icon: FileX,
  },
  {
    id: 'restart-erased',
    disk: 'erased',
    title: 'Restart with an erased disk (unsafe)',
    meaning: 'It forgets everything that others rely on. No protocol allows this: what was decided may be lost.',
    icon: Eraser,
  },
] as const;

const needsNode = 'Select a node first.';

function nodeOf({ run, node }: ActionContext) {
  return node === null ? undefined : run.world?.nodes.get(node);
}

function needsUp(context: ActionContext): string | null {
  const node = nodeOf(context);
  if (node === undefined) return needsNode;
  return node.up ? null : `${nameOf(node.node)} has ${node.isStopped ? 'stopped' : 'crashed'}.`;
}

function needsDown(context: ActionContext): string | null {
  const node = nodeOf(context);
  if (node === undefined) return needsNode;
  return node.up ? `${nameOf(node.node)} is running.` : null;
}

function needsDisk({ node }: ActionContext): string | null {
  return node !== null && isClient(node) ? `${nameOf(node)} keeps nothing on disk.` : null;
}

/** Returns the largest island without the node (the first, on a tie), or `undefined` if there is no other island. */
function joinTarget(groups: Groups, node: NodeId): readonly NodeId[] | undefined {
  const others = groups.filter((group) => !group.includes(node));
  return others.sort((a, b) => b.length - a.length)[0];
}

export const nodeActions: readonly Action[] = [
  {
    id: 'propose',
    group: 'Node',
    title: ({ run, node }) => {
      if (run.protocol.propose !== null) return 'Propose a value…';
      return node === null || isClient(node) ? 'Send a request…' : 'Send it a request…';
    },
    meaning: 'Submits a value or, in a run with a database, sends a client request.',
    icon: MessageSquarePlus,
    moves: (run) => [run.protocol.propose === null ? 'request' : 'propose'],
    chords: ['P'],
    perNode: true,
    blocked: (context) => {
      const node = nodeOf(context);
      if (node === undefined) return null;
      if (isClient(node.node) && context.run.protocol.propose !== null) return `${nameOf(node.node)} is a client.`;
      if (!node.up) return `${nameOf(node.node)} has crashed.`;
      if (context.run.protocol.propose === null) return null;
      if (context.run.lastSlot === 0) return 'The program proposes by itself, and takes no requests.';
      const { proposer } = context.run.face.words;
      return node.view === null || node.view.roles.includes(proposer)
        ? null
        : `${nameOf(node.node)} is not a ${proposer}.`;
    },
    perform: ({ ui, run, database, node }) => {
      if (run.protocol.propose === null) {
        if (node !== null && isClient(node)) database.client = node;
        else if (node !== null) database.server = node;
        ui.showBelow('database');
        return database.focusForm();
      }
      const asked =
        node ?? run.nodes.find((id) => run.world?.nodes.get(id)?.view?.roles.includes(run.face.words.proposer));
      if (asked !== undefined) ui.open({ name: 'propose', node: asked });
    },
  },
  {
    id: 'stop-node',
    group: 'Node',
    title: 'Shut down',
    meaning: 'An orderly stop, as for maintenance: a leader first hands over, if its protocol can.',
    icon: CircleStop,
    moves: ['crash'],
    perNode: true,
    offered: (run) => run.program === null,
    blocked: (context) =>
      needsUp(context) ?? (nodeOf(context)!.isStopped ? `${nameOf(context.node!)} is already stopping.` : null),
    perform: ({ run, node }) =>
      run.command({ type: 'crash', node: node!, point: 'now', orderly: true }, `Shut down ${nameOf(node!)}`),
  },
  ...crashes.map(({ id, point, title, meaning }): Action => ({
    id,
    group: 'Node',
    title,
    ...(point === 'now' && { nodeInTitle: 'object' }),
    meaning,
    icon: Skull,
    moves: ['crash'],
    ...(point === 'now' ? { chords: ['C'] } : { needs: 'crash-points' }),
    perNode: true,
    tone: 'danger',
    blocked: needsUp,
    perform: ({ run, node }) => run.command({ type: 'crash', node: node!, point }, `Crash ${nameOf(node!)}`),
  })),
  {
    id: 'power-cut',
    group: 'Node',
    title: 'Cut power',
    meaning: 'Stops the whole machine. Unlike a crash, it resets no connection, so the others notice only by timeout.',
    icon: Unplug,
    moves: ['crash'],
    perNode: true,
    tone: 'danger',
    offered: (run) => run.world?.transport === 'tcp',
    blocked: (context) => needsTcp(context) ?? needsUp(context),
    perform: ({ run, node }) =>
      run.command({ type: 'crash', node: node!, point: 'now', power: true }, `Cut the power of ${nameOf(node!)}`),
  },
  {
    id: 'restart',
    group: 'Node',
    title: 'Restart',
    nodeInTitle: 'object',
    meaning: hostHas('threads')
      ? 'Starts a new thread or process with what is on disk.'
      : 'Starts the node again with what is on its simulated disk.',
    icon: Power,
    moves: ['restart'],
    chords: ['R'],
    perNode: true,
    blocked: needsDown,
    perform: ({ run, node }) => run.command({ type: 'restart', node: node! }, `Restart ${nameOf(node!)}`),
  },
  ...badDisks.map(({ id, disk, title, meaning, icon }): Action => ({
    id,
    group: 'Node',
    title,
    meaning,
    icon,
    moves: ['damage-disk'],
    ...(disk !== 'erased' && { needs: 'damaged-disk' }),
    perNode: true,
    tone: 'danger',
    blocked: (context) => needsDown(context) ?? needsDisk(context),
    perform: ({ run, node }) => run.command({ type: 'restart', node: node!, disk }, `Restart ${nameOf(node!)}`),
  })),
  {
    id: 'isolate',
    group: 'Network',
    title: 'Isolate',
    nodeInTitle: 'object',
    meaning: 'Moves this node to an island of its own: a partition that cuts all its links.',
    icon: Unlink,
    moves: ['partition'],
    chords: ['I'],
    perNode: true,
    blocked: ({ node, run }) => {
      if (node === null) return needsNode;
      return isAlone(run, node) ? `${nameOf(node)} is already alone on its island.` : null;
    },
    perform: ({ run, node }) => rearrange(run, afterMove(run, [node!], []), `Isolate ${nameOf(node!)}`),
  },
  {
    id: 'join',
    group: 'Network',
    title: 'Join the others',
    meaning: 'Moves this node to the largest other island.',
    icon: Link2,
    moves: ['partition'],
    chords: ['J'],
    perNode: true,
    blocked: ({ node, run }) => {
      if (node === null) return needsNode;
      if (run.world === null || joinTarget(islandsOf(run), node) !== undefined) return null;
      return islandsOf(run).length === 1 ? 'All nodes are on one island.' : `${nameOf(node)} is on both islands.`;
    },
    perform: ({ run, node }) => {
      const island = joinTarget(islandsOf(run), node!);
      return island === undefined ? null : moveToIsland(run, [node!], island);
    },
  },
];
