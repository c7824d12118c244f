/** No label covers a node or another label, at moments of busy runs, on a laptop's stage and on a phone's. */
import { expect, it } from 'vitest';
import { shownIslands } from '#cluster/network/bridges.ts';
import { packetProgress } from '#cluster/world/world.ts';
import { isClient, nameOf } from '#protocols/kit/protocol.ts';
import { pillLabels } from '#renderer/stage/packets/packet-text.ts';
import { pillBox, Pills } from '#renderer/stage/packets/pills.ts';
import { breadth } from '#test/support/breadth.ts';
import { runOf } from '#test/support/scenarios.ts';
import { slowUnless } from '#test/support/tiers.ts';
import { createRandom, nextInteger } from '#util/random.ts';
import { slotInFocus } from '#view/model/slots.ts';
import { packetInks } from '#view/picture/inks.ts';
import { Lanes } from '#view/stage/layout/flight.ts';
import { clamp, overlaps, rectAround, type Rect } from '#view/stage/layout/geometry.ts';
import { layOut, type StageLayout } from '#view/stage/layout/layout.ts';
import { TAG } from '#view/stage/layout/look.ts';
import { HIGHEST_ACTOR, NodeMotion } from '#view/stage/layout/motion.ts';
import { footRect, plateRect, reachOf } from '#view/stage/layout/plate.ts';
import { reservedRects, tagPlacesOf } from '#view/stage/layout/tag-places.ts';
import { linkNotesOf, placeLinkLabels, wordedNodes } from '#view/stage/link-labels.ts';
import { badgeRect, badgesOn } from '#view/stage/nodes/badges.ts';
import { cardsOf } from '#view/stage/nodes/cards.ts';
import { figureOf } from '#view/stage/nodes/figure.ts';
import { SIZE_MIN, wordWidth } from '#view/stage/nodes/fit-text.ts';
import { AuditScene } from './claims/scene.ts';

/** The stage in a window of 1366 × 768, above the rows and above a short table, and in one of 360 × 740. */
const STAGES = [
  { width: 1064, height: 346 },
  { width: 1064, height: 490 },
  { width: 360, height: 324, hasNoPlates: true },
];
const UNTIL = 60_000_000;

interface Label {
  readonly name: string;
  readonly box: Rect;
  /** The node on whose rim it is worn. */
  readonly owner?: number;
}

function busyRun(protocol: string, nodes: number): AuditScene {
  const all = Array.from({ length: nodes }, (_, i) => i + 1);
  const groups = [all.slice(0, nodes >> 1), all.slice(nodes >> 1)];
  const commands = [
    { at: '8 s', type: 'network', settings: { latency: { min: '2 s', max: '3 s' } } },
    { at: '9 s', type: 'link', from: 1, to: nodes, settings: { latency: '5 s' } },
    ...(protocol === 'paxos' ? all.map((node) => ({ at: '10 s', type: 'propose', node, value: `value${node}` })) : []),
    { at: '11 s', type: 'crash', node: 1 },
    { at: '12 s', type: 'restart', node: 1 },
    ...all
      .filter((node) => node % 3 !== 0)
      .map((node) => ({ at: '13 s', type: 'fault', node, fault: 'clock', settings: { rate: 0.5 } })),
    { at: '14 s', type: 'fault', node: 1, fault: 'freeze', settings: { duration: '20 s' } },
    { at: '35 s', type: 'partition', groups },
    { at: '50 s', type: 'crash', node: 2 },
  ];
  const client = protocol === 'paxos' && { client: { demo: true, steady: true, everyIsland: true } };
  const scenario = { synod: 1, title: 'Busy', protocol, nodes, seed: nodes, until: '60 s', commands, ...client };
  return new AuditScene(runOf(JSON.stringify(scenario)).header);
}

/** Returns the plates, ribbons, tags, badges and link labels. */
function wordsOn({ world }: AuditScene, layout: StageLayout): Label[] {
  const { look } = layout;
  const cards = cardsOf(
    world,
    { slot: slotInFocus(world, null), picked: false, now: world.at, leaving: new Map() },
    [],
  );
  const badges = badgesOn(cards, layout);
  // Leaving badges out would pass for keeping them apart.
  const faulty = new Set(badges.flatMap(({ kind, node }) => (kind === 'fault' ? node : [])));
  expect(
    [...faulty].sort((a, b) => a - b),
    `${layout.width} × ${layout.height}`,
  ).toEqual(cards.filter(({ faults, frozen }) => frozen || faults.length > 0).map(({ node }) => node));
  const around = { regions: [], step: null, worded: wordedNodes(cards, layout), badges };
  const links = placeLinkLabels(linkNotesOf(world), layout, around);
  return cards
    .flatMap((card): Label[] => {
      const at = { node: card.node, ...layout.nodes.get(card.node)! };
      const { lines, tags, ribbon } = figureOf(card, look, tagPlacesOf(layout, card.node));
      return [
        ...(lines.length > 0 ? [{ name: `plate ${lines[0]!.text}`, box: plateRect(look, at)! }] : []),
        ...(ribbon.length > 0 ? [{ name: 'ribbon', box: footRect(look, at)!, owner: card.node }] : []),
        ...tags.map(({ text, x, y }) => ({
          name: `tag ${text}`,
          box: rectAround({ x: at.x + x, y: at.y + y }, { width: wordWidth(text, SIZE_MIN) + 6, height: TAG.height }),
          owner: card.node,
        })),
      ];
    })
    .concat(badges.map((one) => ({ name: `badge ${one.kind}`, box: badgeRect(layout, one), owner: one.node })))
    .concat(links.map(({ lines, box }) => ({ name: `link ${lines[0]}`, box })));
}

function covered(labels: readonly Label[], { nodes, look, width }: StageLayout): string[] {
  return labels.flatMap(({ name, box, owner }, i) => {
    const discs = [...nodes].filter(([node, { x, y }]) => {
      const distance = Math.hypot(x - clamp(x, box.left, box.right), y - clamp(y, box.top, box.bottom));
      return node !== owner && distance < reachOf(node, look.radius) * (isClient(node) ? 1.2 : 1) - 0.01;
    });
    return [
      ...discs.map(([node]) => nameOf(node)),
      ...labels.slice(0, i).flatMap((other) => (overlaps(box, other.box, -0.01) ? other.name : [])),
      ...(box.left < 0 || box.right > width ? ['the edge'] : []),
    ].map((other) => `${name} covers ${other}`);
  });
}

const runs = ['paxos', 'multipaxos', 'raft'].flatMap((protocol) =>
  (protocol === 'paxos' ? [3, 5, 7, 9, 12, 15] : [3, 9, 15]).map((nodes) => ({ protocol, nodes })),
);

for (const { protocol, nodes } of runs)
  it(
    `no label covers anything among ${nodes} servers of ${protocol}`,
    slowUnless(protocol === 'paxos' && nodes === 9),
    () => {
      const scene = busyRun(protocol, nodes);
      const { world } = scene;
      const random = createRandom(nodes);
      const texts = pillLabels(scene.protocol, scene.face, () => slotInFocus(world, null));
      const layouts = new Map<string, StageLayout[]>();
      const seen = new Set<string>();
      for (let until = 0; until < UNTIL;) {
        until += nextInteger(random, 1, UNTIL / breadth(6, 30));
        while (scene.advance(10_000, until));
        const groups = shownIslands(world);
        const key = groups.join('|');
        if (!layouts.has(key))
          layouts.set(
            key,
            STAGES.map((stage) => layOut({ ...stage, groups, memory: null, drop: null })),
          );
        for (const layout of layouts.get(key)!) {
          const [motion, lanes] = [new NodeMotion(), new Lanes(HIGHEST_ACTOR)];
          motion.aim(layout, true);
          lanes.route([...layout.nodes.keys()], motion);
          lanes.partition(groups, () => undefined);
          const discs = [...layout.nodes].map(([node, { x, y }]) => ({ node, x, y, reach: motion.reach(node) }));
          const words = wordsOn(scene, layout);
          for (const playing of [false, true]) {
            const taken = [...words.map(({ box }) => box), ...(playing ? reservedRects(layout) : [])];
            const space = { discs, width: layout.width, words: () => taken };
            const pills = new Pills(
              lanes,
              texts,
              packetInks(scene.protocol, scene.face, () => world),
            );
            for (let now = world.at; now <= world.at + (playing ? 1_500_000 : 0); now += 100_000) {
              const flying = [...world.packets.values()].filter(
                (one) => one.from !== one.to && packetProgress(one, now) < 1,
              );
              const placed = pills.place(flying, space, now, playing);
              const labels = [
                ...words,
                ...placed.map((pill) => ({ name: `pill ${pill.text}`, box: pillBox(pill, now) })),
              ];
              expect(covered(labels, layout), `${layout.width} × ${layout.height} at ${now} µs`).toEqual([]);
              for (const { name } of labels) seen.add(`${name.split(' ')[0]} ${layout.width}`);
            }
          }
        }
      }
      expect([...seen]).toEqual(
        expect.arrayContaining([
          'pill 1064',
          'link 1064',
          'badge 1064',
          'badge 360',
          ...(protocol === 'paxos' ? ['tag 360'] : []),
        ]),
      );
    },
  );
