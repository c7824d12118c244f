/** The command `go-lab FOLDER`, which stands for the program that Synod builds from that folder. */

export const NO_SNAPSHOTS = '--no-snapshots';
const WALL_CLOCK = '--wall-clock';

export interface GoLab {
  /** As the user wrote it. */
  readonly folder: string;
  /** The quotation mark around the folder, if any. */
  readonly quote: string;
  readonly wantsWallClock: boolean;
  readonly takesSnapshots: boolean;
}

/** Returns null for any other command. No shell reads the folder, so its quotes are optional. */
export function goLabOf(command: string): GoLab | null {
  const [, quote = '', folder, flags = ''] =
    /^go-lab +(["']?)(.+?)\1((?: +--(?:wall-clock|no-snapshots))*)$/s.exec(command) ?? [];
  if (folder === undefined) return null;
  return { folder, quote, wantsWallClock: flags.includes(WALL_CLOCK), takesSnapshots: !flags.includes(NO_SNAPSHOTS) };
}

export function commandOf({ folder, quote, wantsWallClock, takesSnapshots }: GoLab): string {
  const flags = [...(wantsWallClock ? [WALL_CLOCK] : []), ...(takesSnapshots ? [] : [NO_SNAPSHOTS])];
  return ['go-lab', quote + folder + quote, ...flags].join(' ');
}

/** A finding of an early stage runs without snapshots, but a test that starts from it must cover the whole lab. */
export function withSnapshots(command: string): string {
  const lab = goLabOf(command);
  return lab === null || lab.takesSnapshots ? command : commandOf({ ...lab, takesSnapshots: true });
}
