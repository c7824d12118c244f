/** Actions that apply a fault to the current leader, which can differ between compared clusters and between seeds. */
import { Skull, Unlink } from '@lucide/vue';
import { leaderFault } from '#cluster/script/leader-faults.ts';
import { leaderOf } from '#view/model/leader.ts';
import type { RunStore } from '../stores/run.ts';
import type { Action, ActionContext } from './action.ts';
import { isAlone } from './partition.ts';

type RunContext = Pick<ActionContext, 'run'>;

const faults = [
  {
    id: 'leader-crash',
    type: 'crash',
    title: 'Crash the leader',
    icon: Skull,
    meaning: 'Crashes the server that leads now. Repeats with other seeds hit their own leader.',
  },
  {
    id: 'leader-isolate',
    type: 'partition',
    title: 'Isolate the leader',
    icon: Unlink,
    meaning: 'Moves the server that leads now to an island of its own. Repeats with other seeds hit their own leader.',
  },
] as const;

export const leaderActions = faults.map(({ type, ...texts }) => ({
  ...texts,
  group: 'Network' as const,
  moves: [type] as const,
  offered: (run: RunStore) => run.hasLeaders,
  blocked({ run }: RunContext) {
    const { world } = run;
    const leader = world && leaderOf(world);
    if (world === null || leader === null) return 'No server leads now.';
    return type === 'partition' && isAlone(run, leader.node) ? 'The leader is already alone on its island.' : null;
  },
  perform: ({ run }: RunContext) =>
    run.command(leaderFault(type, leaderOf(run.world!)!.node, run.world!.groups), texts.title),
})) satisfies readonly Action[];
