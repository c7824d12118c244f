import { CLASH_SHOWN, type LinearizabilityFailure } from '#cluster/checks/linearizability/check.ts';
import type { PlacedOrder, HistoryPicture } from './layout.ts';

export interface PictureView {
  /** The position at the left edge of the plot, right of the client names. */
  readonly from: number;
  /** Pixels per unit of position. */
  readonly scale: number;
  /** In px, including the client names. */
  readonly width: number;
  readonly height: number;
  /** The vertical scroll offset, px. */
  readonly scroll: number;
  readonly laneHeight: number;
}

export interface HistoryDrawing {
  readonly picture: HistoryPicture;
  readonly view: PictureView;
  readonly order: PlacedOrder | null;
  /** After a violation: the operations involved, and the one that no order can place. */
  readonly failure: { readonly calls: ReadonlySet<number>; readonly blocked: number } | null;
  /** The viewed moment, after which the picture is dimmed; `null` for the present. */
  readonly moment: number | null;
  /** The index of the hovered operation. */
  readonly pointed: number | null;
  readonly placeText: (place: number, step: number) => string;
}

/** The width of the name column, and the heights of the axis and of a fault row, px. */
export const NAMES = 56;
export const AXIS = 20;
export const FAULT_ROW = 16;

export function headHeight({ faults }: HistoryPicture): number {
  return AXIS + faults.length * FAULT_ROW + (faults.length > 0 ? 3 : 0);
}

export function fullHeight(picture: HistoryPicture, laneHeight: number): number {
  return headHeight(picture) + picture.lanes.length * laneHeight + 6;
}

export function xOf({ from, scale }: PictureView, place: number): number {
  return NAMES + (place - from) * scale;
}

export function placeAt({ from, scale }: PictureView, x: number): number {
  return from + (x - NAMES) / scale;
}

/** Returns the lane at `y`, or -1. */
export function laneAt(picture: HistoryPicture, { scroll, laneHeight }: PictureView, y: number): number {
  const head = headHeight(picture);
  const lane = Math.floor((y - head + scroll) / laneHeight);
  return y < head || lane >= picture.lanes.length ? -1 : lane;
}

/** The operations that best explain the wrong reply, which should be in sight with it. */
export function leadingIn({ clash = [] }: LinearizabilityFailure): readonly number[] {
  return clash.slice(0, CLASH_SHOWN);
}

/** The wrong reply, and the operations that stand out with it: those that it clashes with. */
export function markedIn({ calls, longest, clash = calls }: LinearizabilityFailure): HistoryDrawing['failure'] {
  const { blocked } = longest[0]!;
  return { calls: new Set([...clash, blocked]), blocked };
}
