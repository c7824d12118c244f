/**
 * Keyboard shortcuts for a whole comparison (playback, undo, files, presenting). They take precedence over the active
 * stage's shortcuts. A focused control gets a key only if it was reached with Tab, not clicked.
 */
import { onUnmounted } from 'vue';
import { belongsToFocus, isTakingKeys, matches, type Chord } from '../actions/keys.ts';
import { useMenuEntries } from '../actions/menu.ts';
import { useFiles } from '../stores/files.ts';
import { useUi } from '../stores/ui.ts';
import { useComparisonNotes } from './notes.ts';
import { useComparison } from './store.ts';

/** Call before the stages mount, so that these listeners run first. They are removed on unmount. */
export function useCompareKeys(): void {
  const comparison = useComparison();
  const notes = useComparisonNotes();
  const ui = useUi();
  let tabbed = false;
  const files = useFiles();
  const aboutOneRun = (what: string) => () =>
    ui.toast({
      tone: 'hint',
      title: `“${what}” needs a single run`,
      detail: 'Open a cluster alone, with the arrows above its stage.',
    });
  const entries = {
    'play-pause': () => comparison.setPlayback({ playing: comparison.status?.playback.playing !== true }),
    step: () => comparison.step(),
    'step-back': () => comparison.step('back'),
    // Always seek, because the view can be in the past before `comparison.status` reports it.
    'go-live': () => comparison.seek(null),
    undo: () => comparison.undo(),
    redo: () => comparison.undo(true),
    save: () => comparison.save(false),
    'save-as': () => comparison.save(true),
    'save-scenario': comparison.saveScenario,
    'previous-mark': aboutOneRun('Previous mark'),
    'next-mark': aboutOneRun('Next mark'),
    fork: aboutOneRun('Fork here'),
    'step-phase': aboutOneRun('One phase'),
    'by-hand': aboutOneRun('By hand'),
    'explore-here': aboutOneRun('Explore from here'),
  };
  useMenuEntries(entries);
  const keys: readonly (readonly [chord: Chord, perform: () => unknown])[] = [
    ['Space', entries['play-pause']],
    ['.', entries.step],
    [',', entries['step-back']],
    ['End', entries['go-live']],
    ['Mod+Z', entries.undo],
    ['Mod+Shift+Z', entries.redo],
    ['Mod+Y', entries.redo],
    ['Mod+S', entries.save],
    ['Mod+Shift+S', entries['save-as']],
    ['N', () => notes.write()],
    ['Mod+O', files.open],
    ['F5', () => ui.present(!ui.presenting)],
    ['Mod+K', aboutOneRun('Find or do')],
  ];

  function point(): void {
    tabbed = false;
  }

  function press(event: KeyboardEvent): void {
    if (event.key === 'Tab') tabbed = true;
    if (event.isComposing || isTakingKeys(event) || (tabbed && belongsToFocus(event))) return;
    if (event.key === 'Escape' && comparison.inspected !== null) comparison.inspected = null;
    else if (event.key === 'Escape' && ui.presenting) ui.present(false);
    const found = keys.find(([chord]) => matches(chord, event));
    if (found === undefined) return;
    // Views other than the clusters have no timeline, so only the file, find and presentation keys apply.
    if (!comparison.showsClusters && !/^(F5|Mod.*\+[^ZY])$/.test(found[0])) return;
    event.preventDefault();
    event.stopImmediatePropagation();
    const [chord, perform] = found;
    if (!event.repeat || chord === '.' || chord === ',') perform();
  }

  window.addEventListener('pointerdown', point, true);
  window.addEventListener('keydown', press, true);
  onUnmounted(() => {
    window.removeEventListener('pointerdown', point, true);
    window.removeEventListener('keydown', press, true);
  });
}
