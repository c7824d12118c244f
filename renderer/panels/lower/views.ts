import type { Component } from 'vue';
import type { AnyProtocol } from '#protocols/kit/protocol.ts';
import type { LowerTab } from '../../stores/panes.ts';
import { rowsTitle } from '../rows/title.ts';

export interface LowerView {
  readonly value: LowerTab;
  readonly panel: Component;
  /** Whether the panel stays mounted while hidden, to preserve its state. */
  readonly kept: boolean;
}

export function labelOfView(view: LowerTab, protocol: AnyProtocol): string {
  return {
    rows: rowsTitle(protocol),
    diagram: 'Diagram',
    log: 'Events',
    database: 'Database',
    history: 'History',
    results: 'Results',
    stderr: 'Stderr',
  }[view];
}
