/**
 * The window's keyboard: finds the action of a key in the registry and does it.
 *
 * A control that was clicked has the focus, though nobody means it with the next key: Space pauses and End goes live
 * wherever the mouse was last. So after a click the window looks at a key first. After Tab the control does.
 */
import { onMounted, onUnmounted } from 'vue';
import { actions, useActions, type Action } from './actions.ts';
import { belongsToFocus, isTakingKeys, matches } from './keys.ts';
import { useNotes } from './stores/notes.ts';
import { useUi } from './stores/ui.ts';

/** Listens while the component that calls this is mounted. */
export function useKeyboard(): void {
  const { bind, perform } = useActions();
  const ui = useUi();
  const notes = useNotes();
  /** The focus was last moved with Tab, not with the pointer. */
  let tabbed = false;

  function point(): void {
    tabbed = false;
  }

  function pressBeforeControls(event: KeyboardEvent): void {
    if (event.key === 'Tab' && !isTakingKeys(event)) tabbed = true;
    // Escape first closes whatever is open.
    if (ui.covered || tabbed || event.key === 'Escape' || event.isComposing || isTakingKeys(event)) return;
    const action = actionOf(event);
    if (action === undefined || notes.takesKey(event)) return;
    // Live already, End is for the list that was clicked.
    if (event.key === 'End' && bind(action.id).blocked !== null) return;
    event.stopPropagation();
    act(action, event);
  }

  function press(event: KeyboardEvent): void {
    if (ui.covered || event.defaultPrevented || event.isComposing || belongsToFocus(event)) return;
    const action = actionOf(event);
    if (action !== undefined) act(action, event);
  }

  function act(action: Action, event: KeyboardEvent): void {
    event.preventDefault();
    if (event.repeat && action.repeats !== true) return;
    perform(action.id, undefined, event.key);
  }

  onMounted(() => {
    window.addEventListener('pointerdown', point, true);
    window.addEventListener('keydown', pressBeforeControls, true);
    window.addEventListener('keydown', press);
  });
  onUnmounted(() => {
    window.removeEventListener('pointerdown', point, true);
    window.removeEventListener('keydown', pressBeforeControls, true);
    window.removeEventListener('keydown', press);
  });
}

function actionOf(event: KeyboardEvent): Action | undefined {
  return actions.find(({ chords }) => chords?.some((chord) => matches(chord, event)));
}
