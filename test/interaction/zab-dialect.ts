import { zabInvariants } from '#protocols/zab/checks/invariants.ts';
import { zab } from '#protocols/zab/machine/zab.ts';
import type { ZabSlot } from '#protocols/zab/machine/view.ts';
import { zxidText } from '#protocols/zab/machine/zxid.ts';
import { multipaxosDialect } from './multipaxos-dialect.ts';
import { id, type Dialect } from './conversation.ts';

export const zabDialect: Dialect = {
  // `show` prints slots in Paxos terms, so the ZAB history goes into the status instead.
  protocol: { ...zab, view: (state) => viewWithHistory(zab.view(state)) },
  commands: (conversation) => {
    const { ask, campaign } = multipaxosDialect.commands(conversation);
    return {
      ask: ask!,
      campaign: campaign!,
      break([a, b]) {
        const [one, other] = [id(a!), id(b!)];
        conversation.disconnect(one, other);
        conversation.disconnect(other, one);
      },
    };
  },
  /** Parses settings such as `reads=quorum snapshotEvery=2`. Clients generate no load by default. */
  config(words, base, nodes) {
    const given: Record<string, unknown> = { load: { sessions: 0 }, ...base };
    for (const word of words) {
      const [key = '', value = ''] = word.split('=');
      given[key] = Number.isNaN(Number(value)) ? value : Number(value);
    }
    return zab.config(given, nodes);
  },
  forge: ([type]) => {
    throw new Error(`cannot forge ${type}`);
  },
  quote: (value) => value,
  checker: zabInvariants,
};

function viewWithHistory(seen: ReturnType<typeof zab.view>): ReturnType<typeof zab.view> {
  const history = (seen.slots as readonly ZabSlot[]).map(({ slot, entry, removed, chosen }) => {
    const before = removed === null ? '' : `, instead of ${zxidText(removed.zxid)} ${removed.value}`;
    return `\n  transaction ${slot}: ${zxidText(entry!.zxid)} ${entry!.value}${before}${chosen === null ? '' : ', committed'}`;
  });
  return { ...seen, status: seen.status + history.join(''), slots: [] };
}
