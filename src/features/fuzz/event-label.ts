const labels: Readonly<Record<string, string>> = {
  lost: 'packet loss',
  duplicate: 'duplication',
  parted: 'partition',
};

/** Returns the display label of a fuzzer coverage event. The event names are released JSON keys and cannot change. */
export function eventLabel(name: string): string {
  return labels[name] ?? name;
}
