/** The form of a new comparison. It outlives the dialog, so that a deployment is entered only once. */
import { defineStore } from 'pinia';
import { ref, shallowRef } from 'vue';
import { COMPARED_MAX, COMPARED_MIN } from '#scenario/comparisons/compared.ts';
import { protocols } from '#protocols/kits.ts';
import { DEFAULT_DEPLOYMENT } from '#renderer/dialogs/deployment/deployment.ts';
import { defaultClusterChoice, type ClusterChoice } from '#renderer/dialogs/cluster-choice.ts';

export const useComparisonForm = defineStore('comparison-form', () => {
  /** The default selection: protocols that serve clients, because they are the most comparable. */
  const first = protocols.filter(({ clients }) => clients > 0).slice(0, COMPARED_MAX - 1);
  // The ref is shallow, because a reactive proxy cannot be sent to the main process.
  const chosen = shallowRef<readonly ClusterChoice[]>(
    (first.length < COMPARED_MIN ? protocols.slice(0, COMPARED_MIN) : first).map(({ name }) =>
      defaultClusterChoice(name),
    ),
  );
  const nodes = ref(5);
  const wantedClients = ref<number | null>(null);
  const deployment = shallowRef(DEFAULT_DEPLOYMENT);
  return { chosen, nodes, wantedClients, deployment };
});
