/** Paused packets and loss labels, which are painted on canvases, must cover no text. */
import { SIZES } from '../readable/index.ts';
import { expect, test } from '../fixtures.ts';
import type { Person } from '../person.ts';
import { sample } from '#test/support/breadth.ts';

/** Returns the number of visible packets, and whatever their letters overlap. */
function underPackets({ page }: Person): Promise<{ packets: number; covered: string[] }> {
  return page.evaluate(() => {
    const packets = [...document.querySelectorAll<HTMLCanvasElement>('.packets canvas')].filter((canvas) =>
      canvas.checkVisibility({ visibilityProperty: true }),
    );
    const middles = packets.map((canvas) => {
      const { x, y, width, height } = canvas.getBoundingClientRect();
      const row = canvas.getContext('2d')!.getImageData(0, canvas.height >> 1, canvas.width, 1).data;
      const painted = row.filter((alpha, i) => i % 4 === 3 && alpha > 0).length / canvas.width;
      // Measures only the packet's letter, without its rim.
      return { x: x + width / 2, y: y + height / 2, reach: 0.35 * painted * width };
    });
    const covered = middles.flatMap(({ x, y, reach }, i) => [
      ...middles
        .slice(0, i)
        .flatMap((other) => (Math.hypot(other.x - x, other.y - y) < reach + other.reach ? ['a packet'] : [])),
      ...[...document.querySelectorAll('.stage .disc')].flatMap((disc) => {
        const { left, top, width } = disc.getBoundingClientRect();
        return Math.hypot(left + width / 2 - x, top + width / 2 - y) < width / 2 + reach ? [disc.textContent] : [];
      }),
    ]);
    const pills = [...document.querySelectorAll('[data-pill]')].filter((pill) =>
      pill.checkVisibility({ visibilityProperty: true }),
    );
    return { packets: packets.length + pills.length, covered };
  });
}

for (const nodes of sample([5, 9], 1)) {
  test(`packets that one of ${nodes} nodes has just sent to all can each be read @long`, async ({ person }) => {
    const { app } = person;
    await person.begin({ nodes, seed: 41 });
    await person.openPanels();
    await app.advance(3);
    await app.request('session:command', { type: 'propose', node: 2, value: 'red', slot: 1 });
    await app.request('playback:step', { due: true });
    await expect(app.node(2)).toContainText('red');
    for (const [width, height] of SIZES.filter(([across]) => across > 1024)) {
      await app.resize(width, height);
      await person.waitForStillStage();
      const { packets, covered } = await underPackets(person);
      expect(packets).toBeGreaterThanOrEqual(nodes - 1);
      expect(covered, `${width} × ${height}`).toEqual([]);
    }
  });
}

test('loss labels cover no node and no caption @long', async ({ person }) => {
  const { app, page } = person;
  await person.begin({ seed: 41, client: { enabled: true } });
  await app.request('session:command', { type: 'partition', groups: [[1], [2, 3, 4, 5]] });
  await app.request('session:command', { type: 'network', settings: { loss: { probability: 0.3 } } });
  await person.openPanels();
  // Loss labels are painted only during playback.
  await person.app.withMotion();
  await app.playAt(4);
  for (const [width, height] of sample(SIZES, 0)) {
    await app.resize(width, height);
    await person.waitForStillStage();
    const painted = page.evaluate(
      () =>
        new Promise<{ text: string; on: string[] }[]>((done) => {
          const found: { text: string; on: string[] }[] = [];
          const { prototype } = CanvasRenderingContext2D;
          const fillText = Reflect.get(prototype, 'fillText');
          prototype.fillText = function (text, x, y) {
            fillText.call(this, text, x, y);
            if (this.canvas.closest('.breaks') === null) return;
            const canvas = this.canvas.getBoundingClientRect();
            const [across, down, half] = [
              canvas.x + canvas.width / 2 + x,
              canvas.y + canvas.height / 2 + y,
              this.measureText(text).width / 2,
            ];
            const on = [...document.querySelectorAll('.stage .disc, .stage .caption, .headline .now')].filter(
              (element) => {
                const { left, top, right, bottom } = element.getBoundingClientRect();
                return across - half < right && left < across + half && down - 4 < bottom && top < down + 4;
              },
            );
            if (found.push({ text, on: on.map((element) => element.textContent) }) < 200) return;
            prototype.fillText = fillText;
            done(found);
          };
        }),
    );
    const found = await painted;
    expect(found.map(({ text }) => text)).toContain('lost');
    expect(
      found.filter(({ on }) => on.length > 0),
      `${width} × ${height}`,
    ).toEqual([]);
  }
});
