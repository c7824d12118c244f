/** Keeps what the user entered in a dialog that was closed by Esc, a click beside it or another dialog. */
import { defineStore } from 'pinia';
import { watch, type Ref } from 'vue';
import { DRAFT_EXCERPT_MAX } from '#session/contract/contract.ts';

interface DialogDraft {
  /** Only the edited fields, so that the others still get fresh defaults. */
  readonly values: Readonly<Record<string, unknown>>;
  readonly isProse: boolean;
}

const useDialogDrafts = defineStore('dialog-drafts', () => {
  const drafts = new Map<string, DialogDraft>();
  let reported = '';

  function set(key: string, draft: DialogDraft | null): void {
    drafts.delete(key);
    if (draft !== null) drafts.set(key, draft);
    const excerpt = [...drafts.values()].map(excerptOf).findLast((text) => text !== '') ?? '';
    if (excerpt !== reported) void window.synod.request('window:draft', { excerpt: (reported = excerpt) });
  }

  return { get: (key: string) => drafts.get(key), set };
});

function excerptOf({ values, isProse }: DialogDraft): string {
  const text = isProse ? Object.values(values).flat().join(' ').trim() : '';
  return text.length > DRAFT_EXCERPT_MAX ? `${text.slice(0, DRAFT_EXCERPT_MAX - 1)}…` : text;
}

/**
 * Restores the draft into `fields`, which hold their defaults, and records later edits.
 * @param subject names the dialog and what it edits; each subject has its own draft
 * @param isProse whether the fields hold the user's own writing, so that Synod asks before it quits
 * @returns a function that discards the draft, for when the dialog is submitted or cancelled
 */
export function useDialogDraft(
  subject: readonly unknown[],
  fields: Readonly<Record<string, Ref<unknown>>>,
  { isProse = false } = {},
): () => void {
  const drafts = useDialogDrafts();
  const key = JSON.stringify(subject);
  const serialize = (): string[] => Object.values(fields).map(({ value }) => JSON.stringify(value));
  const defaults = serialize();
  for (const [name, value] of Object.entries(drafts.get(key)?.values ?? {})) fields[name]!.value = value;
  watch(
    serialize,
    (current) => {
      const edited = Object.entries(fields).filter((_, i) => current[i] !== defaults[i]);
      drafts.set(key, { values: Object.fromEntries(edited.map(([name, { value }]) => [name, value])), isProse });
    },
    { flush: 'sync' },
  );
  return () => drafts.set(key, null);
}
