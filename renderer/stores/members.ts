/** The store for adding, removing and replacing servers. The engine carries out the steps. */
import { defineStore } from 'pinia';
import { computed, shallowRef, watch } from 'vue';
import type { CommandPlace } from '#session/contract/contract.ts';
import { foundersOf } from '#cluster/setup/deployment.ts';
import type { Membership } from '#cluster/members/membership.ts';
import { isClient, nameOf, type NodeId } from '#protocols/kit/protocol.ts';
import { membershipOf, nextServerNumber } from '#view/model/members.ts';
import { asSentences } from '#view/model/moment-text.ts';
import { namedText } from '#protocols/kit/named-text.ts';
import { useRun } from './run.ts';
import { useUi } from './ui.ts';

const NOBODY: ReadonlyMap<NodeId, string> = new Map();

export const useMembers = defineStore('members', () => {
  const run = useRun();
  const ui = useUi();
  /** All server ids seen in this run, so that a new server gets an unused one. */
  const seen = shallowRef<ReadonlySet<NodeId>>(new Set());

  const supportsChanges = computed(() => run.protocol.membership);
  const membership = computed<Membership>(() => {
    if (run.world !== null) return membershipOf(run.world);
    return { members: run.session === null ? [] : foundersOf(run.session.header), next: null };
  });
  /** The servers being removed, each with a text on what it waits for. */
  const leaving = computed(() => run.world?.retiring ?? NOBODY);
  /** The next server's id; `null` if the cluster is at its maximum size. */
  const spare = computed(() => nextServerNumber(run.nodes, seen.value));

  /** Adds the spare server on the island of `beside`, or the largest. */
  async function add(beside?: NodeId): Promise<void> {
    if (spare.value !== null) await place(spare.value, beside);
  }

  function place(node: NodeId, beside?: NodeId): Promise<CommandPlace | null> {
    return run.command({ type: 'add', node, ...(beside !== undefined && { beside }) }, `Add ${nameOf(node)}`);
  }

  /** Removes servers by a membership change that the log must decide. Ignores clients. */
  async function remove(nodes: readonly NodeId[]): Promise<void> {
    for (const node of nodes) if (!isClient(node)) await retire(node, {}, 'Remove');
  }

  /** Adds a new server, and removes this one once the new one is a member. */
  async function replace(node: NodeId): Promise<void> {
    await retire(node, { replace: true }, 'Replace');
  }

  /** Cancels a removal, unless the log has already decided it. */
  async function cancelRemoval(node: NodeId): Promise<void> {
    await retire(node, { cancel: true }, 'Keep');
  }

  /** Removes a server immediately, bypassing the log. */
  async function forceRemove(node: NodeId): Promise<void> {
    await run.command({ type: 'remove', node }, `Remove ${nameOf(node)}`);
  }

  function retire(
    node: NodeId,
    how: { readonly replace?: true; readonly cancel?: true },
    verb: string,
  ): Promise<unknown> {
    return run.command(
      { type: 'retire', node, replace: how.replace === true, cancel: how.cancel === true },
      `${verb} ${nameOf(node)}`,
    );
  }

  watch(
    () => run.world?.stays,
    (stays, before) => {
      if (!stays || run.past !== null || (before && before.seq >= stays.seq)) return;
      ui.toast({
        tone: 'refused',
        aboutRun: true,
        title: `${nameOf(stays.node)} was not removed`,
        detail: asSentences(namedText(stays.why)),
      });
    },
  );
  watch(
    () => run.nodes,
    (nodes) => {
      if (nodes.some((node) => !seen.value.has(node))) seen.value = new Set([...seen.value, ...nodes]);
    },
  );
  watch(
    () => run.session?.run,
    () => (seen.value = new Set(run.nodes)),
    { immediate: true },
  );

  return { supportsChanges, membership, spare, leaving, add, place, remove, replace, forceRemove, cancelRemoval };
});
