/** Node sizes and levels of detail. All nodes share one `NodeLook`, chosen to fit the available space. */

/**
 * How much text stands beside a disc. `full` and `medium`: three lines; `small`: two short ones; `tiny`: none. Omitted
 * details remain in the tooltip and the accessible name.
 */
export type NodeForm = 'full' | 'medium' | 'small' | 'tiny';

/** All lengths are in px. */
export interface NodeLook {
  readonly form: NodeForm;
  readonly radius: number;
  readonly fontSize: number;
  /** Text that cannot have this size is left out. */
  readonly fontMin?: number;
  readonly lineHeight: number;
  /** The size of the plate (the text beside the disc); zero if there is none. */
  readonly plateWidth: number;
  readonly plateHeight: number;
  /** The gap between disc and plate, which holds the timer ring. */
  readonly plateGap: number;
  /** The side of a ribbon's squares; 0 if the disc is too small for a ribbon. */
  readonly square: number;
  /** The room that is kept below a server's disc: for its ribbon, or else for a tag. */
  readonly footWidth: number;
  readonly footHeight: number;
  /** The padding between an island's contents and its outline. */
  readonly pad: number;
  /** Whether a disc shows what it holds, and its plate nothing but a role. */
  readonly isBare?: boolean;
}

/** `ems` is the plate's width in font sizes. */
const forms = {
  full: { fontSize: 14, ems: 8.3, lines: 3, radiusMin: 26 },
  medium: { fontSize: 13, ems: 7.8, lines: 3, radiusMin: 20 },
  small: { fontSize: 12, ems: 6.4, lines: 2, radiusMin: 16 },
  tiny: { fontSize: 12, ems: 0, lines: 0, radiusMin: 0 },
};
const RADII = [54, 48, 42, 36, 32, 29, 26, 23, 20, 18, 16, 14, 12];

/** A ribbon has this many squares, this far apart. It hangs below the timer ring. */
export const RIBBON = { slots: 8, gap: 2, top: 8, radiusMin: 20 };
/** A tag overlaps its disc's rim. The smallest discs keep no room for one. */
export const TAG = { height: 15, onRim: 3, radiusMin: 16 };
/** A smaller disc has its value in a tag, which takes the place of its ribbon. */
export const WORD_RADIUS_MIN = 26;

function footOf(radius: number): Pick<NodeLook, 'square' | 'footWidth' | 'footHeight'> {
  const square = radius < RIBBON.radiusMin ? 0 : Math.round(radius / 4);
  if (radius >= WORD_RADIUS_MIN) return { square, footWidth: ribbonWidth(square), footHeight: RIBBON.top + square };
  const hasRoom = radius >= TAG.radiusMin;
  return { square, footWidth: hasRoom ? 2 * radius + 16 : 0, footHeight: hasRoom ? TAG.height - TAG.onRim : 0 };
}

export function ribbonWidth(square: number): number {
  return RIBBON.slots * (square + RIBBON.gap) - RIBBON.gap;
}

function lookOf(form: NodeForm, radius: number): NodeLook {
  const { ems, lines } = forms[form];
  const fontSize = Math.round(forms[form].fontSize * Math.max(1, radius / 40));
  const lineHeight = fontSize + 2;
  return {
    form,
    radius,
    fontSize,
    lineHeight,
    plateWidth: Math.round(ems * fontSize),
    plateHeight: lines * lineHeight,
    plateGap: radius < 26 ? 9 : 12,
    ...footOf(radius),
    pad: Math.max(9, Math.round(radius / 3)),
  };
}

/** Enlarges small type for a projector. A presentation at 1920 × 1080 zooms 13 px to 22. */
export function presented(look: NodeLook): NodeLook {
  const fontMin = 13;
  return { ...look, fontMin, fontSize: Math.max(fontMin, look.fontSize) };
}

/** On a slide, the step and the table speak for the nodes. A plate only has a role, or the count of waiting messages. */
export const slideLooks: readonly NodeLook[] = RADII.flatMap((radius) => {
  const fontSize = radius >= 36 ? 15 : 13;
  const bare = { ...lookOf('tiny', radius), fontSize, lineHeight: fontSize + 2, isBare: true };
  return [{ ...bare, plateWidth: 72, plateHeight: 24 }, bare];
});

/** All node sizes, largest first. The last fits fifteen nodes in any partition on the smallest stage. */
export const looks: readonly NodeLook[] = RADII.flatMap((radius) =>
  (Object.keys(forms) as NodeForm[]).flatMap((form) => (radius < forms[form].radiusMin ? [] : lookOf(form, radius))),
);
