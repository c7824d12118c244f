import { linkFaults } from '#cluster/network/faults/registry.ts';
import { choicesFor } from '#scenario/warnings/idle-fields.ts';
import { SweepError } from './grid.ts';
import type { Axis } from './sweep.ts';

/**
 * @param faults what some run of the sweep turns on or chooses
 * @throws SweepError if an axis varies a field of a fault that has no effect in any run
 */
export function refuseIdleAxes(axes: readonly Axis[], faults: readonly string[]): void {
  for (const { name } of axes) {
    const [faultName, field = ''] = name.split('.');
    const fault = linkFaults.find((one) => one.name === faultName && field in one.fields);
    if (fault === undefined || field === fault.short?.field) continue;
    const { when } = fault.fields[field]!;
    if ((when ? choicesFor(fault, field) : [fault.name]).some((needed) => faults.includes(needed))) continue;
    const needed = when ? `${when.field}: ${when.is[0]}` : fault.short?.field;
    throw new SweepError(`${name} changes nothing without "${needed}". Add that to "${fault.name}" under "network"`);
  }
}
