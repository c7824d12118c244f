import { nodesIn } from '#cluster/step-syntax/step-text.ts';
import { isOneNode, type LinkEnd } from '#cluster/network/link-ends.ts';
import { isClient, NODES_MAX, type NodeId } from '#protocols/kit/protocol.ts';
import type { Command } from '#cluster/commands/commands.ts';
import { foundersOf } from '#cluster/setup/deployment.ts';
import type { ScriptedCommand } from '#cluster/script/scripted.ts';
import type { FailingRun } from '../finding.ts';
import type { FuzzRun } from '../fuzz-run.ts';
import { withScript } from './commands.ts';
import { withConfig } from './settings.ts';
import { renamedStart } from './start.ts';

export function* simplerClusters(given: FailingRun): Generator<FuzzRun, void, FailingRun | null> {
  let { fuzzed } = given;
  if (fuzzed.liveness !== null) return;
  for (let node = fuzzed.header.nodes.length; node >= 1 && fuzzed.header.nodes.length > 1; node--) {
    for (const smaller of withoutServerCandidates(fuzzed, node)) {
      const better = yield smaller;
      if (better === null) continue;
      fuzzed = better.fuzzed;
      break;
    }
  }
  while (fuzzed.header.clients > 1) {
    const better = yield withoutLastClient(fuzzed);
    if (better === null) break;
    fuzzed = better.fuzzed;
  }
  const { load } = fuzzed.header.config as { readonly load?: { readonly sessions: number } };
  if (load === undefined) return;
  for (let sessions = 0; sessions < load.sessions; sessions++) {
    const fewer = withConfig(fuzzed, { load: { ...load, sessions } });
    if (fewer !== null && (yield fewer) !== null) return;
  }
}

/**
 * Returns smaller runs to try, which lack this server and renumber the later ones. One run uses majority quorums, and
 * another keeps the original quorums if they are still valid.
 */
export function withoutServerCandidates(fuzzed: FuzzRun, node: NodeId): FuzzRun[] {
  const { header } = fuzzed;
  const rename = (one: NodeId): NodeId | null => (one === node ? null : one > node && !isClient(one) ? one - 1 : one);
  const script = (header.script ?? []).flatMap((one): ScriptedCommand[] => {
    const command = renamed(one.command, rename);
    return command === null ? [] : [{ ...one, command }];
  });
  const smaller = { ...renamedStart(header, rename), nodes: header.nodes.slice(0, -1) };
  if (foundersOf(smaller).length === 0) return [];
  const fewer = withScript({ ...fuzzed, header: smaller }, script);
  const { roles } = header.config as { readonly roles?: readonly unknown[] };
  const change = roles === undefined ? {} : { roles: roles.filter((_, i) => i + 1 !== node) };
  return [{ quorum: { type: 'majority' } }, {}].flatMap((quorum) => withConfig(fewer, { ...change, ...quorum }) ?? []);
}

function withoutLastClient(fuzzed: FuzzRun): FuzzRun {
  const { header } = fuzzed;
  const rename = (node: NodeId): NodeId | null => (node === NODES_MAX + header.clients ? null : node);
  const script = (header.script ?? []).flatMap((one): ScriptedCommand[] => {
    const command = renamed(one.command, rename);
    return command === null ? [] : [{ ...one, command }];
  });
  return withScript({ ...fuzzed, header: { ...renamedStart(header, rename), clients: header.clients - 1 } }, script);
}

/** Renames a command's nodes. Returns null if its subject was removed. */
function renamed(command: Command, rename: (node: NodeId) => NodeId | null): Command | null {
  const all = (nodes: readonly NodeId[]): NodeId[] => nodes.flatMap((node) => rename(node) ?? []);
  const links = (given: readonly { readonly from: NodeId; readonly to: NodeId }[]) => {
    return given.flatMap(({ from, to }) => {
      const [a, b] = [rename(from), rename(to)];
      return a === null || b === null ? [] : [{ from: a, to: b }];
    });
  };
  switch (command.type) {
    case 'partition':
      return { ...command, groups: command.groups.map(all).filter((group) => group.length > 0) };
    case 'cut': {
      const left = links(command.links);
      return left.length === 0 ? null : { ...command, links: left };
    }
    case 'mend':
      return command.links === undefined ? command : { type: 'mend', links: links(command.links) };
    // A step names ranks too, which contain the numbers of nodes.
    case 'step':
      return nodesIn(command.step).every((node) => rename(node) === node) ? command : null;
    case 'cut-pattern':
      return { ...command, nodes: all(command.nodes) };
    case 'link': {
      const endOf = (end: LinkEnd) => (isOneNode(end) ? (rename(end) ?? []) : end === 'all' ? end : all(end));
      const ends = { from: endOf(command.from), to: endOf(command.to) };
      return Object.values(ends).some((end) => Array.isArray(end) && end.length === 0) ? null : { ...command, ...ends };
    }
    case 'request': {
      const node = rename(command.node);
      const request = requestFor(command.request, rename);
      return node === null || request === null ? null : { ...command, node, request };
    }
    case 'add': {
      const [node, beside] = [command.node, command.beside].map((one) => (one === undefined ? null : rename(one)));
      return { type: 'add', ...(node != null && { node }), ...(beside != null && { beside }) };
    }
    case 'client': {
      const { proposers } = command.settings;
      return { ...command, settings: { ...command.settings, ...(proposers && { proposers: all(proposers) }) } };
    }
    default: {
      if (!('node' in command)) return command;
      const node = rename(command.node);
      return node === null ? null : { ...command, node };
    }
  }
}

function requestFor(
  request: Record<string, unknown>,
  rename: (node: NodeId) => NodeId | null,
): Record<string, unknown> | null {
  const { server, add, remove } = request as {
    readonly server?: NodeId;
    readonly add?: NodeId[];
    readonly remove?: NodeId[];
  };
  const other = server === undefined ? undefined : rename(server);
  if (other === null) return null;
  const changed = (
    [
      ['add', add],
      ['remove', remove],
    ] as const
  ).flatMap(([name, nodes]) => {
    return nodes === undefined ? [] : [[name, nodes.flatMap((node) => rename(node) ?? [])] as const];
  });
  return { ...request, ...(other !== undefined && { server: other }), ...Object.fromEntries(changed) };
}
