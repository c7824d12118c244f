import type { FaultSettings, NodeFault } from './fault.ts';

/** Returns the settings that turn a fault on if it is only on or off, or `null` if it needs a figure. */
export function switchedOn({ fields, offers }: NodeFault): FaultSettings | null {
  const isSwitch = offers.length === 1 && Object.values(fields).every(({ type }) => type === 'choice');
  return isSwitch ? offers[0]!.settings : null;
}
