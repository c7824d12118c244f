import { CirclePlus, Replace, Trash2, Undo2, Zap } from '@lucide/vue';
import { isMember } from '#cluster/members/membership.ts';
import { isClient, nameOf } from '#protocols/kit/protocol.ts';
import type { Action, ActionContext } from './action.ts';

const fixed = 'This protocol cannot change its servers.';

function needsServer({ run, node }: ActionContext): string | null {
  if (!run.protocol.membership) return fixed;
  if (node === null) return 'Select a server first.';
  if (isClient(node)) return `${nameOf(node)} is a client.`;
  return run.world?.nodes.has(node) === true ? null : `${nameOf(node)} no longer exists.`;
}

function needsStaying(context: ActionContext): string | null {
  const why = needsServer(context);
  if (why !== null) return why;
  if (context.members.leaving.has(context.node!)) return `${nameOf(context.node!)} is already being removed.`;
  return context.run.nodes.length === 1 ? 'The last server cannot be removed.' : null;
}

function needsVoter({ run, node }: ActionContext): string | null {
  return run.world!.nonVoting.includes(node!)
    ? 'A non-voting member cannot be replaced: a new server would vote.'
    : null;
}

function needsSpare({ members }: ActionContext): string | null {
  return members.spare === null ? 'The cluster already has the maximum number of servers.' : null;
}

const named =
  (verb: string, rest = '') =>
  ({ node }: ActionContext): string =>
    `${verb} ${node === null ? 'a server' : nameOf(node)}${rest}`;

export const memberActions: readonly Action[] = [
  {
    id: 'add-server',
    group: 'Network',
    title: ({ members: { spare } }) => (spare === null ? 'Add a server' : `Add a server, ${nameOf(spare)}`),
    meaning:
      'Adds a server to the island of the selected one, or to the largest. It catches up, then joins through the log.',
    icon: CirclePlus,
    moves: ['members'],
    needs: 'members',
    chords: ['A'],
    blocked: (context) => (context.run.protocol.membership ? needsSpare(context) : fixed),
    perform: ({ members, node }) => members.add(node ?? undefined),
  },
  {
    id: 'remove-server',
    group: 'Node',
    title: named('Remove'),
    nodeInTitle: 'named',
    meaning: 'Removes the server from the cluster through the log, then shuts it down.',
    icon: Trash2,
    moves: ['members'],
    needs: 'members',
    chords: ['Delete'],
    perNode: true,
    blocked: needsStaying,
    perform: ({ members, node }) => members.remove([node!]),
  },
  {
    id: 'replace-server',
    group: 'Node',
    title: named('Replace', ' with a new server'),
    nodeInTitle: 'named',
    meaning: 'Adds a new server, and removes this one when the new one is a member.',
    icon: Replace,
    moves: ['members'],
    perNode: true,
    blocked: (context) => needsStaying(context) ?? needsVoter(context) ?? needsSpare(context),
    perform: ({ members, node }) => members.replace(node!),
  },
  {
    id: 'keep-server',
    group: 'Node',
    title: named('Keep'),
    nodeInTitle: 'named',
    meaning: 'Cancels the removal, unless the log has already decided it.',
    icon: Undo2,
    moves: ['members'],
    perNode: true,
    blocked: (context) => {
      const why = needsServer(context);
      return (
        why ?? (context.members.leaving.has(context.node!) ? null : `${nameOf(context.node!)} is not being removed.`)
      );
    },
    perform: ({ members, node }) => members.cancelRemoval(node!),
  },
  {
    id: 'pull-out-server',
    group: 'Node',
    title: named('Remove', ' at once (unsafe)'),
    nodeInTitle: 'named',
    meaning: 'Stops the node and deletes its disk while the log still counts it as a member.',
    icon: Zap,
    moves: ['members'],
    perNode: true,
    tone: 'danger',
    blocked: (context) => {
      const why = needsServer(context);
      if (why !== null) return why;
      if (context.run.nodes.length === 1) return 'The last server cannot be removed.';
      return isMember(context.members.membership, context.node!)
        ? null
        : `${nameOf(context.node!)} is not a member: remove it the normal way.`;
    },
    perform: ({ members, node }) => members.forceRemove(node!),
  },
];
