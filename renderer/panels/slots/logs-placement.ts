/** Computes the position and size of the logs next to the stage. Lengths are in px. */
import { logsHeight, type LogsSize } from '../../../src/view/stage/logs/size.ts';
import type { ElementSize } from '../../use-size.ts';

export const HEADER_HEIGHT = 34;
const STAGE_MIN = { width: 640, height: 200 };
const NOTE_HEIGHT = 100;
/** A stage shorter than this omits the second line of its headline. */
const STAGE_FULL_HEIGHT = 430;
/**
 * Width limits for logs beside the stage. If less than `ample` is available, the logs go beside the stage only if they
 * would be cramped below it.
 */
const BESIDE = { min: 290, ample: 360, max: 720, share: 0.43 };
const ROW = { min: 12, readable: 22, below: 32, beside: 54 };
/** The fraction of the height that logs below the stage take, unless their rows would become too short. */
const BELOW_SHARE = 0.36;

export interface LogsPlace extends LogsSize {
  readonly side: 'right' | 'below';
  readonly height: number;
}

/**
 * Returns the logs' placement, or `null` if the stage would become too small.
 * @param room the space that the stage and the logs share
 */
export function placeLogs(room: ElementSize, servers: number, hasHeader: boolean, hasNote = false): LogsPlace | null {
  const header = hasHeader ? HEADER_HEIGHT : 0;
  const fit = (side: LogsPlace['side'], width: number, height: number, rowMax: number): LogsPlace => {
    const rowWith = (legendLines: number): number =>
      Math.floor((height - header - logsHeight({ rowHeight: 0, legendLines }, 0)) / servers);
    const wanted = Math.ceil(740 / width);
    const legendLines = rowWith(wanted) >= 18 ? wanted : 0;
    const size = { width, legendLines, rowHeight: Math.max(ROW.min, Math.min(rowMax, rowWith(legendLines))) };
    return { side, height: header + logsHeight(size, servers), ...size };
  };
  const share = room.height * BELOW_SHARE;
  const modest = fit('below', room.width, Math.min(share, room.height - STAGE_FULL_HEIGHT), ROW.below);
  const width = Math.floor(Math.min(BESIDE.max, room.width * BESIDE.share, room.width - STAGE_MIN.width));
  if (width < BESIDE.ample && modest.rowHeight >= ROW.readable && modest.legendLines > 0) return modest;
  if (width >= BESIDE.min) {
    const beside = fit('right', width, room.height, ROW.beside);
    if (beside.height <= room.height) return beside;
  }
  const below = fit('below', room.width, share, ROW.below);
  return room.height - below.height >= STAGE_MIN.height + (hasNote ? NOTE_HEIGHT : 0) ? below : null;
}
