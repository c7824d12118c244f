/** The strip along the foot of the stage, which names the latest decided values. Lengths are in px. */
import { chosenValues } from '#cluster/world/credits.ts';
import type { ChosenWorld, World } from '#cluster/world/world.ts';
import { protocolNamed } from '#protocols/kits.ts';
import { capital } from '#util/format.ts';
import { entryInk } from '#view/picture/inks.ts';
import { faceIn } from '../model/cluster.ts';
import { decidedRank, decisionsIn } from '../model/holdings.ts';
import { repeatOf } from '../model/repeats.ts';
import { readable, slotWord } from '../model/words.ts';
import { fittedValue, widthOf, wordWidth } from './nodes/fit-text.ts';
import { answerLabel, labelOf } from './rows/labels.ts';
import type { Hidden } from '#scenario/teaching/step-show.ts';
import { speaksPlainly } from './introduced.ts';

export interface Decision {
  readonly slot: number;
  /** The slot's number as shown; empty while a lesson hides it. */
  readonly number: string;
  /** A `repeat` holds a client's request for the second time, and a `conflict` is a slot with two values. */
  readonly kind: 'value' | 'repeat' | 'conflict';
  readonly text: string;
  /** The design token of its colour. */
  readonly ink: string;
  /** The whole of it, for a tooltip and a screen reader. */
  readonly title: string;
}

export interface Strip {
  readonly heading: string;
  /** In the order of their decision. */
  readonly decisions: readonly Decision[];
}

export interface FittedStrip {
  /** Empty if there is no room for it. */
  readonly heading: string;
  /** By slot. `x` is measured from the strip's left end. */
  readonly chips: readonly (Decision & { readonly x: number; readonly width: number })[];
  readonly width: number;
}

/** No stage is wide enough for more. */
const DECISIONS_MAX = 24;
/** The padding of a chip, and the gaps between its number and its text, and between chips. */
export const CHIP = { pad: 7, numberGap: 6, gap: 4 };
/** The widest text of a chip, in font sizes. */
const TEXT_EMS = 9;
/** The heading gives way if it would leave room for fewer chips than this. */
const BESIDE_HEADING_MIN = 3;

/** @param withholds an open question hides what is decided */
export function stripOf(world: World, withholds = false, hidden: Hidden = []): Strip {
  const all = withholds ? [] : decisionsIn(world).slice(-DECISIONS_MAX);
  // No lesson may hide that a slot has two values.
  const latest = hidden.includes('chosen') ? all.filter(({ conflict }) => conflict !== null) : all;
  return {
    heading: capital(faceIn(world).words.chosen),
    decisions: latest.map((chosen) => decisionOf(world, chosen, hidden)),
  };
}

function decisionOf(world: World, chosen: ChosenWorld, hidden: Hidden): Decision {
  const { slot } = chosen;
  const number = hidden.includes('slots') ? '' : String(slot);
  const [face, protocol] = [faceIn(world), protocolNamed(world.protocol)];
  const values = chosenValues(chosen);
  const place = number === '' ? capital(face.words.chosen) : `${capital(slotWord(protocol))} ${slot}`;
  const label = (value: string): string => (protocol.leaders ? labelOf(face, value, values) : value);
  const title = `${place}: ${values.map((value) => readable(face, value)).join(' and ')}`;
  if (values.length > 1) {
    const text = speaksPlainly(hidden) ? `both ${values.map(label).join(' and ')}` : values.map(label).join(' ≠ ');
    return { slot, number, kind: 'conflict', text, ink: '--danger', title };
  }
  const first = repeatOf(world, slot);
  if (first !== null) {
    const remark = `repeat of ${slotWord(protocol)} ${first}, no effect`;
    return { slot, number, kind: 'repeat', text: `repeat of ${first}`, ink: '--text-3', title: `${title}, ${remark}` };
  }
  const value = values[0]!;
  const text = (protocol.leaders ? answerLabel(world, value) : null) ?? label(value);
  return {
    slot,
    number,
    kind: 'value',
    text,
    ink: entryInk(world, { slot, value, rank: decidedRank(world, chosen) }),
    title,
  };
}

/** Returns as many of the latest decisions as fit into `room`. */
export function fitStrip({ heading, decisions }: Strip, room: number, size: number): FittedStrip {
  const headingWidth = wordWidth(heading, size) + 2 * CHIP.gap;
  const headed = chipsIn(decisions, room - headingWidth, size);
  const isHeaded = headed.length > 0 && headed.length >= Math.min(BESIDE_HEADING_MIN, decisions.length);
  let x = isHeaded ? headingWidth : 0;
  const chips = (isHeaded ? headed : chipsIn(decisions, room, size))
    .sort((a, b) => a.slot - b.slot)
    .map((chip) => ({ ...chip, x: (x += chip.width + CHIP.gap) - chip.width - CHIP.gap }));
  return { heading: isHeaded ? heading : '', chips, width: Math.max(0, x - CHIP.gap) };
}

function chipsIn(decisions: readonly Decision[], room: number, size: number) {
  const texts = decisions.map(({ text }) => text).join('\n');
  const chips: (Decision & { readonly width: number })[] = [];
  let left = room;
  for (const decision of decisions.toReversed()) {
    const frame = 2 * CHIP.pad + widthOf(decision.number, size) + CHIP.numberGap;
    // The latest value is shortened further rather than left out.
    const ems = decision.kind === 'value' ? TEXT_EMS : 2 * TEXT_EMS;
    const most = Math.min(ems * size, chips.length === 0 && decision.kind !== 'repeat' ? left - frame - 1 : Infinity);
    const text = fittedValue(decision.text, texts, (one) => wordWidth(one, size) <= most);
    const width = Math.ceil(frame + wordWidth(text, size));
    if (width > left) break;
    chips.push({ ...decision, text, width });
    left -= width + CHIP.gap;
  }
  return chips;
}
