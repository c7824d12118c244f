/**
 * Actions on the selected node's region. Without a selection, faults apply to the leader's region and Restore to all
 * regions.
 */
import { CloudOff, RotateCcw, Unplug, ZapOff } from '@lucide/vue';
import { regionText } from '#view/text/command-text.ts';
import { LEADERS_REGION } from '#cluster/network/regions.ts';
import { leaderOf } from '#view/model/leader.ts';
import { regionStatuses, type RegionStatus } from '#view/model/network/regions.ts';
import type { Action, ActionContext } from './action.ts';
import { needsTcp } from './node-actions.ts';

const NO_REGIONS = 'This run has no regions. Choose them when you start a new run.';

function regionsIn({ run }: ActionContext): RegionStatus[] {
  return run.world === null ? [] : regionStatuses(run.world);
}

function regionAt(context: ActionContext, node = context.node): RegionStatus | undefined {
  return regionsIn(context).find(({ nodes }) => node !== null && nodes.includes(node));
}

const shared = {
  group: 'Network',
  perNode: true,
  moves: ['region'],
  offered: (run) => run.session?.header.regions !== undefined,
} as const satisfies Partial<Action>;

/** @param obstacle returns why the command would not affect a region, or `null`; `count` is the number of regions */
function fault(
  type: 'fail-region' | 'cut-off-region',
  verb: string,
  obstacle: (region: RegionStatus, count: number) => string | null,
  fields: { readonly power?: true } = {},
) {
  const nameIn = (context: ActionContext): string => regionAt(context)?.name ?? LEADERS_REGION;
  const title = (context: ActionContext): string =>
    `${verb} ${regionsIn(context).length === 0 ? 'a region' : regionText(nameIn(context))}`;
  return {
    ...shared,
    id: type,
    title,
    blocked(context: ActionContext): string | null {
      const { run } = context;
      const count = regionsIn(context).length;
      if (count === 0) return NO_REGIONS;
      const region =
        regionAt(context) ?? regionAt(context, (run.protocol.leaders && leaderOf(run.world!)?.node) || null);
      return region === undefined
        ? 'No server leads now. Select a node of the region instead.'
        : obstacle(region, count);
    },
    perform: (context: ActionContext) =>
      context.run.command({ type, region: nameIn(context), ...fields }, title(context)),
  };
}

const alreadyDown = ({ name, isDown }: RegionStatus): string | null => (isDown ? `${name} is already down.` : null);
const powerCut = fault('fail-region', 'Cut the power of', alreadyDown, { power: true });

export const regionActions: readonly Action[] = [
  {
    ...fault('fail-region', 'Fail', alreadyDown),
    meaning: 'Crashes all servers and clients of the region.',
    icon: ZapOff,
    chords: ['G'],
    tone: 'danger',
  },
  {
    ...powerCut,
    id: 'power-cut-region',
    meaning: 'Stops all machines of the region without resetting their connections.',
    icon: Unplug,
    tone: 'danger',
    offered: (run) => shared.offered(run) && run.world?.transport === 'tcp',
    blocked: (context) => powerCut.blocked(context) ?? needsTcp(context),
  },
  {
    ...fault('cut-off-region', 'Cut off', ({ name, isCutOff }, count) =>
      count === 1 ? `${name} is the only region.` : isCutOff ? `${name} is already cut off.` : null,
    ),
    meaning: 'Moves the region to an island of its own.',
    icon: CloudOff,
    chords: ['Shift+G'],
  },
  {
    ...shared,
    id: 'restore-region',
    title: (context) => `Restore ${regionsIn(context).length === 0 ? 'a region' : regionText(regionAt(context)?.name)}`,
    meaning: 'Reconnects the region and restarts its crashed nodes.',
    icon: RotateCcw,
    chords: ['Shift+R'],
    blocked(context) {
      const [all, region] = [regionsIn(context), regionAt(context)];
      if (all.length === 0) return NO_REGIONS;
      const isNeeded =
        region?.isImpaired ?? (all.some(({ isImpaired }) => isImpaired) || context.run.world!.groups.length > 1);
      return isNeeded ? null : `${region?.name ?? 'Every region'} is up and connected.`;
    },
    perform(context) {
      const region = regionAt(context)?.name;
      return context.run.command(
        { type: 'restore-region', ...(region !== undefined && { region }) },
        `Restore ${regionText(region)}`,
      );
    },
  },
];
