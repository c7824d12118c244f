/** The given-state editor's drafts, by protocol. They are kept when the dialog closes. */
import { defineStore } from 'pinia';
import { reactive, ref } from 'vue';
import type { SessionInfo } from '#cluster/events/frames.ts';
import { givenKitOf, givenProtocols } from '#cluster/setup/given.ts';
import { draftOf } from './draft.ts';

export const useGivenDrafts = defineStore('given-drafts', () => {
  const drafts = reactive(
    Object.fromEntries(
      givenProtocols.map(({ name }) => [name, draftOf(name, givenKitOf(name).form.examples[0]!.state)]),
    ),
  );
  const edited = ref<string>();
  let adopted = '';

  /** Loads a run's given state into the draft, only once, so that later edits are kept. */
  function adopt({ protocol, nodes, given }: SessionInfo['header']): void {
    const key = JSON.stringify([protocol, nodes, given]);
    if (given === undefined || key === adopted) return;
    adopted = key;
    edited.value = undefined;
    drafts[protocol] = draftOf(protocol, given, nodes.length);
  }

  return { drafts, edited, adopt };
});
