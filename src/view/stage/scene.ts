/**
 * What the stage shows at one moment. The window draws these parts as HTML that reacts to the pointer; handouts,
 * animations and the camera draw them as SVG (`svg/`).
 */
import type { World } from '#cluster/world/world.ts';
import type { IslandStatus } from '#protocols/kit/face/face.ts';
import { headlineOf, type HeadlineText } from '../model/headline/headline.ts';
import { captionStatus, pendingChange } from './captions.ts';
import { questionHeadline } from '../model/withheld.ts';
import type { Island, StageLayout } from './layout/layout.ts';
import { cardsOf, type Focus, type NodeCard } from './nodes/cards.ts';
import { regionStatuses, type RegionStatus } from '../model/network/regions.ts';
import { slideOf, type Slide } from '../model/by-hand/slide.ts';
import { stepPicture, type StepPicture } from './step/picture.ts';
import { stripOf, type Strip } from './strip.ts';

export interface StageScene {
  readonly world: World;
  readonly focus: Focus;
  readonly layout: StageLayout;
  readonly headline: HeadlineText;
  readonly islands: readonly (Island & { readonly status: IslandStatus })[];
  readonly cards: readonly NodeCard[];
  readonly strip: Strip;
  readonly regions: readonly RegionStatus[];
  /** By hand, this takes the place of the packets. */
  readonly step: StepPicture | null;
  /** In a slide's layout, this takes the place of the headline. */
  readonly slide: Slide | null;
}

/** @param previous the scene just before this one, so that long values keep their abbreviations */
export function sceneOf(world: World, layout: StageLayout, focus: Focus, previous?: StageScene): StageScene {
  const cards = cardsOf(world, focus, previous?.focus.slot === focus.slot ? previous.cards : []);
  const change = pendingChange(world);
  return {
    world,
    focus,
    layout,
    headline: focus.withholds
      ? questionHeadline
      : headlineOf(world, focus.slot, focus.picked, true, focus.fast, cards[0]?.values?.split('\n'), focus.causes),
    regions: regionStatuses(world),
    islands: layout.islands.map((island) => ({
      ...island,
      status: captionStatus(world, island.nodes, change, focus.withholds, focus.causes),
    })),
    cards,
    strip: stripOf(world, focus.withholds, focus.hidden),
    step: world.byHand ? stepPicture(world, layout, cards) : null,
    slide: layout.isSlide ? slideOf(world, focus.withholds) : null,
  };
}
