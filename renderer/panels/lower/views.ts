import type { AnyProtocol } from '#protocols/kit/protocol.ts';
import type { LowerTab } from '../../stores/panes.ts';
import { rowsTitle } from '../rows/title.ts';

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
