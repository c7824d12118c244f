import type { NodeConditions, FaultSettings, NodeFault } from './fault.ts';
import { defaultsOf } from './fault.ts';
import { completeSettings } from './fields.ts';
import { nodeFaults } from './registry.ts';

/** Settings by fault name. Absent faults are inactive. */
type NodeFaultSettings = { readonly [fault: string]: FaultSettings };

export function healthyConditions(): NodeConditions {
  return { clockRate: 1, diskDelay: 0, diskFull: false, diskLies: false };
}

/** The settings must be complete and validated. */
export function conditionsOf(settings: NodeFaultSettings): NodeConditions {
  const conditions = healthyConditions();
  for (const fault of nodeFaults) {
    const own = settings[fault.name];
    if (own !== undefined && fault.active(own)) fault.apply(own, conditions);
  }
  return conditions;
}

export function nodeFaultNamed(name: string): NodeFault | undefined {
  return nodeFaults.find((fault) => fault.name === name);
}

/**
 * Validates partial settings and merges them into `base`.
 * @throws SettingsError naming the unknown or out-of-range field, such as `clock.rate`
 */
export function completeFault(fault: NodeFault, given: unknown, base = defaultsOf(fault)): FaultSettings {
  return completeSettings(fault.name, fault.fields, given, base);
}
