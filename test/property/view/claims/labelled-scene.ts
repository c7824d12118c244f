/** Presents the labels of a user's Paxos as messages of the built-in one, so that the same references apply. */
import type { RunEvent } from '#cluster/events/events.ts';
import { NO_RANK } from '#protocols/kit/votes/rank.ts';
import { shownRank } from '#protocols/program/labels/shown-rank.ts';
import { AuditScene } from './scene.ts';

export class LabelledScene extends AuditScene {
  override get isSound(): boolean {
    return super.isSound && this.world.violations.length === 0;
  }

  override decode(packet) {
    const name = this.protocol.messages[packet.kind]!.name;
    const label = packet.label ?? super.decode(packet).labels?.find(({ is }) => is === name);
    if (label === undefined) return { type: name };
    const { slot, value, vote, promised } = label;
    return {
      type: name,
      instance: slot,
      ballot: shownRank(label),
      value,
      acceptedBallot: vote ? shownRank(vote) : NO_RANK,
      acceptedValue: vote?.value,
      promised: promised && shownRank(promised),
    };
  }

  /** Gives the ledger a packet for each label that has none of its own. */
  takeLabels(event: RunEvent): void {
    const { packets } = this.ledger;
    const kindOf = (label) => this.protocol.messages.findIndex(({ name }) => name === label.is);
    if (event.type === 'label') {
      const label = JSON.parse(event.label);
      if (label.how === 'own')
        packets.set(-event.seq, { ...event, label, kind: kindOf(label), to: event.node, arrived: event.seq });
    } else if ('packet' in event) {
      const packet = packets.get(event.packet)!;
      const label = super.decode(packet).labels?.find((one) => kindOf(one) !== packet.kind);
      if (label) packets.set(event.packet + 0.5, { ...packet, label, kind: kindOf(label) });
    }
  }
}
