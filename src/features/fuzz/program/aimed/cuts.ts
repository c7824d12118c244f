/** Closes links with whichever faults are allowed. Cuts may overlap, and spare the packets that are being held. */
import { directionKey, directionsWhere, type Direction } from '#cluster/network/topology.ts';
import type { NodeId } from '#protocols/kit/protocol.ts';
import type { ProgramDriver } from './driver.ts';

const keyOf = ({ from, to }: Direction): number => directionKey(from, to);

export class Cuts {
  private readonly driver: ProgramDriver;
  /** The links that are closed individually: by how many cuts, and whether by total loss. */
  private readonly links = new Map<number, { count: number; readonly isLossy: boolean }>();
  private isPartitioned = false;

  constructor(driver: ProgramDriver) {
    this.driver = driver;
  }

  /** Returns a function that opens the links again. */
  close(isCut: (from: NodeId, to: NodeId) => boolean): () => void {
    const { closed, scheduler } = this.driver;
    const links = directionsWhere(scheduler.header.nodes, isCut);
    const open = links.length === 0 ? null : (this.partition(links) ?? this.closeEach(links));
    if (open === null) return () => {};
    const count = (change: number): void => {
      for (const key of links.map(keyOf)) closed.set(key, (closed.get(key) ?? 0) + change);
    };
    count(1);
    return () => {
      count(-1);
      open();
    };
  }

  private holdsPacket(link: Direction): boolean {
    return [...this.driver.held.values()].includes(keyOf(link));
  }

  /** Uses a partition if the links form one, because it is the easiest fault to read in a finding. */
  private partition(links: readonly Direction[]): (() => void) | null {
    const { driver } = this;
    const { nodes } = driver.scheduler.header;
    const far = links.flatMap(({ from, to }) => (from === nodes[0] ? to : []));
    const near = nodes.filter((node) => !far.includes(node));
    const isSplit =
      links.length === 2 * far.length * near.length &&
      links.every((link) => far.includes(link.from) !== far.includes(link.to) && !this.holdsPacket(link));
    if (!isSplit || this.isPartitioned || !driver.attempt({ type: 'partition', groups: [near, far] })) return null;
    this.isPartitioned = true;
    return () => {
      this.isPartitioned = false;
      driver.attempt({ type: 'partition', groups: [[...nodes]] });
    };
  }

  private closeEach(links: readonly Direction[]): (() => void) | null {
    const { driver } = this;
    if (!driver.allows('cut') && !driver.allows('loss')) return null;
    const cut: Direction[] = [];
    for (const link of links) {
      const known = this.links.get(keyOf(link));
      if (known !== undefined && known.count++ > 0) continue;
      // A cut would destroy a held packet, whereas loss strikes only new ones.
      const isLossy = driver.allows('loss') && (this.holdsPacket(link) || !driver.allows('cut'));
      this.links.set(keyOf(link), { count: 1, isLossy });
      if (isLossy) this.loseAll(link);
      else cut.push(link);
    }
    if (cut.length > 0) driver.attempt({ type: 'cut', links: cut });
    return () => this.openEach(links);
  }

  private loseAll(link: Direction): void {
    const { driver } = this;
    driver.attempt({ type: 'link', ...link, settings: { loss: { probability: 1 } } });
    for (const { node, to, packet } of driver.sent)
      if (node === link.from && to === link.to)
        driver.attempt({ type: 'packet', packet, action: 'drop', by: 1_000_000 });
  }

  private openEach(links: readonly Direction[]): void {
    const mended: Direction[] = [];
    for (const link of links) {
      const known = this.links.get(keyOf(link))!;
      if (--known.count > 0) continue;
      if (known.isLossy) this.driver.attempt({ type: 'link', ...link, settings: null });
      else mended.push(link);
    }
    if (mended.length > 0) this.driver.attempt({ type: 'mend', links: mended });
  }
}
