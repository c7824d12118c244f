/** The stores that features give to every run. Each feature declares here what its `useStores` returns. */
export interface FeatureStores {}
