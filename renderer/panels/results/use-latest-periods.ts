import { computed, reactive, ref } from 'vue';
import { plural } from '#util/plural.ts';
import { usePeriods } from '../../stores/periods.ts';

const PAGE = 100;

/** Limits a list to the latest periods until the user asks for more, since a thousand take seconds to lay out. */
export function useLatestPeriods() {
  const periods = usePeriods();
  const most = ref(PAGE);
  const first = computed(() => Math.max(0, periods.shown.length - most.value));
  return reactive({
    indices: computed(() => [...periods.shown.keys()].slice(first.value)),
    /** The label of the button that calls `showEarlier`; empty if every period is shown. */
    offer: computed(() =>
      first.value === 0
        ? ''
        : `Show ${first.value > most.value ? `${most.value} of ` : ''}${plural(first.value, 'earlier period')}`,
    ),
    showEarlier: (): void => void (most.value *= 2),
  });
}
