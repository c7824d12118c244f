/** What a comparison lets one cluster show beside its stage. */
export interface ClusterPanel {
  /** The shared side panel's element, while this cluster uses it. */
  side: HTMLElement | null;
  showsSettings: boolean;
  /** At most one cluster has sliders for loss and latency. The others show only the numbers. */
  hasSliders: boolean;
}
