/** The words beside the nodes on the stage. */
import { isClient, type NodeId } from '#protocols/kit/protocol.ts';
import { cardsOf, type NodeCard } from '#view/stage/nodes/cards.ts';
import type { EventOf } from './ledger.ts';
import type { AuditScene } from './scene.ts';

export function checkNodes(scene: AuditScene, slot: number): void {
  const { world } = scene;
  for (const card of cardsOf(world, { slot, picked: false, now: world.at, leaving: new Map() }, [])) {
    if (isClient(card.node)) checkAnswer(scene, card.node, card.exchange.split('\n')[0]!);
    if (card.rival !== '') checkConflict(scene, card, slot);
    if (card.campaignTally !== '' && scene.isSound) checkCampaign(scene, card);
  }
}

function checkConflict(scene: AuditScene, { node, rival }: NodeCard, slot: number): void {
  const { events, decided } = scene.ledger;
  const learned = events.filter((event) => event.type === 'chosen' || event.type === 'decided');
  const outcomes = [...learned, ...decided.map(({ entry }) => entry)].filter((one) => one.slot === slot);
  scene.recordClaim('node: conflict', new Set(outcomes.map(({ value }) => value)).size > 1, { node, slot, rival });
}

/** A candidate counts only itself and the servers whose grant has reached it. */
function checkCampaign(scene: AuditScene, { node, campaignTally }: NodeCard): void {
  const grants = [...scene.ledger.packets.values()].filter(
    (one) =>
      one.to === node &&
      one.arrived !== undefined &&
      /^(vote|pre-?voted|promise)$/.test(scene.protocol.messages[one.kind]!.name) &&
      scene.decode(one).granted !== false,
  );
  const most = new Set([node, ...grants.map((one) => one.node)]).size;
  scene.recordClaim('node: campaign', parseInt(campaignTally) <= most, { node, campaignTally, most });
}

function checkAnswer(scene: AuditScene, client: NodeId, text: string): void {
  if (!/^ID \d+$|✓$|^\w+ is \w+$/.test(text)) return;
  const own = scene.ledger.events.filter((event) => 'node' in event && event.node === client);
  const returns = own.filter((event) => event.type === 'return');
  const wordingsOf = ({ session, sequence, result }: EventOf<'return'>): string[] => {
    const call = own
      .filter((one) => one.type === 'invoke')
      .findLast((one) => one.session === session && one.sequence === sequence)!;
    const [asked, got] = [JSON.parse(call.operation), JSON.parse(result)];
    if (got.type === 'done') return [`${asked.key} = ${asked.value} ✓`, `${asked.type} ✓`];
    return [got.type === 'begun' ? `ID ${got.transaction}` : `${asked.key} is ${got.value}`];
  };
  const latest = returns.filter(({ at }) => at === returns.at(-1)!.at).flatMap(wordingsOf);
  scene.recordClaim('node: answer', latest.includes(text), { client, text, latest });
}
