/** Turns a step about a replicated log into moves. A protocol brings its election and its way to resend. */
import { ENGINE_STEP_RULES } from '#protocols/kit/engine.ts';
import type { CampaignStep } from '#protocols/kit/log-steps.ts';
import { isClient } from '#protocols/kit/protocol.ts';
import type { HandView, LogRules, StepPlan } from '#protocols/kit/trace.ts';
import { impossible } from './obstacles.ts';
import { planReplication, type Repair } from './replicate.ts';
import { planMembers, planOperation } from './requests.ts';
import { serverIn } from './standing.ts';

interface Parts {
  campaign(view: HandView, step: CampaignStep, progress?: object): StepPlan;
  readonly repair: Repair;
  readonly canTransfer: boolean;
}

export function logPlanner({ campaign, repair, canTransfer }: Parts): LogRules['plan'] {
  return (view, step, progress) => {
    if (view.engine < ENGINE_STEP_RULES) return impossible('earlier-engine', {});
    const { node } = step;
    const client = [node, ...('member' in step ? [step.member] : 'to' in step ? (step.to ?? []) : [])].find(isClient);
    if (client !== undefined) return impossible('no-server', { node: client });
    if (serverIn(view, node) === undefined) return impossible('down', { node });
    switch (step.type) {
      case 'ask-votes':
      case 'elect':
        return campaign(view, step, progress);
      case 'replicate':
        return planReplication(repair, view, step, progress);
      case 'operate':
        return planOperation(view, step);
      default:
        return step.type === 'transfer' && !canTransfer ? impossible('no-transfer', {}) : planMembers(view, step);
    }
  };
}
