import { Database, Ticket } from '@lucide/vue';
import { nameOf } from '#protocols/kit/protocol.ts';
import { protocols } from '#protocols/kits.ts';
import type { Action, ActionContext } from './action.ts';

function databaseProtocol() {
  return protocols.find(({ clients }) => clients > 0);
}

function showPanel({ ui }: ActionContext): void {
  if (!ui.isPresentation) ui.showBelow('database');
}

function hasClients({ protocol }: ActionContext['run']): boolean {
  return protocol.clients > 0;
}

function needsClient({ run, database }: ActionContext): string | null {
  if (database.client === null) return `${run.protocol.title} has no clients.`;
  return run.world?.nodes.get(database.client)?.up === true ? null : `${nameOf(database.client)} has crashed.`;
}

export const databaseActions: readonly Action[] = [
  {
    id: 'show-database',
    group: 'Window',
    title: 'Database',
    meaning: 'Opens the database panel, where you send requests as a client.',
    keywords: 'tables, servers’ copies, yours, all requests, operations',
    icon: Database,
    chords: ['T'],
    offered: hasClients,
    blocked: ({ run }) => (hasClients(run) ? null : `${run.protocol.title} has no database.`),
    perform: (context) => {
      context.ui.showBelow('database');
      context.database.focusForm();
    },
  },
  {
    id: 'begin-transaction',
    group: 'Node',
    title: ({ database }) =>
      `Begin a transaction${database.client === null ? '' : ` through ${nameOf(database.client)}`}`,
    meaning: 'The client requests a new, unique transaction ID.',
    icon: Ticket,
    moves: ['request'],
    chords: ['Shift+T'],
    offered: (run) => hasClients(run) && run.program === null,
    blocked: (context) =>
      context.run.program === null ? needsClient(context) : 'Programs serve lin-kv, which has no transactions.',
    perform: (context) => {
      showPanel(context);
      context.database.view = 'mine';
      context.database.form = 'transaction';
      return context.database.operate({ type: 'begin' });
    },
  },
  {
    id: 'new-database-run',
    group: 'Run',
    title: 'New run with a database…',
    meaning: 'Starts servers that replicate a log, and clients that use the database built from it.',
    icon: Database,
    blocked: () => (databaseProtocol() === undefined ? 'No protocol here replicates a log.' : null),
    perform: (context) => {
      showPanel(context);
      context.ui.open({ name: 'new-run', protocol: databaseProtocol()!.name });
    },
  },
];
