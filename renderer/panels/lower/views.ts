import type { AnyProtocol } from '#kit/protocol.ts';
import { capital } from '#util/format.ts';
import { slotWord } from '#view/model/words.ts';
import type { LowerTab, SideTab } from '../../stores/panes.ts';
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

export function labelOfPanel(tab: SideTab, protocol: AnyProtocol): string {
  return capital(tab === 'chosen' ? slotWord(protocol) : tab);
}
