/**
 * The cluster in motion, as an SVG file that plays wherever pictures are shown: packets on their way, votes, decisions.
 */
import { lightInks } from '../svg.ts';
import type { Played } from './data.ts';

/** More packets than this would be a swarm, and a large file. */
const PACKETS_MAX = 3000;

/** @param slower wall time for virtual time. @default as it was */
export function animationOf(run: Played, slower = 1): string {
  const seconds = (us: number): number => Math.round((us / 1000) * slower) / 1000;
  const length = Math.max(0.1, seconds(run.until - run.from) + 1);
  const ink = (owner: number): string => lightInks[`--node-${owner}`] ?? '#5d6b74';
  const placeOf = (node: number) => run.nodes.find((one) => one.node === node)!;
  // Everything counts from this, which begins again when it is over.
  const clock = `<rect width="0" height="0"><animate id="t" attributeName="x" from="0" to="0" begin="0s;t.end" dur="${length}s"/></rect>`;
  const spanOf = (from: number, until: number): string =>
    `begin="t.begin+${seconds(Math.max(0, from - run.from))}s" dur="${Math.max(0.01, seconds(until - Math.max(from, run.from)))}s"`;
  const seen = (from: number, until: number): string =>
    until <= run.from ? '' : `<set attributeName="visibility" to="visible" ${spanOf(from, until)}/>`;
  const links = run.nodes.flatMap((a) =>
    run.nodes
      .filter((b) => a.node < b.node)
      .map((b) => `<line x1="${a.x}" y1="${a.y}" x2="${b.x}" y2="${b.y}" stroke="#c5d3d6" stroke-width=".25"/>`),
  );
  const nodes = run.nodes.map(({ node, name, x, y }) => {
    const badges = run.badges.filter((badge) => badge.node === node);
    const texts = badges.map(({ at, text, knows }, i) => {
      const shown = escaped(`${knows ? '✓ ' : ''}${text.length > 16 ? `${text.slice(0, 15)}…` : text}`);
      return `<text x="${x}" y="${y + 9.4}" text-anchor="middle" font-size="2.7" font-weight="600" fill="${knows ? '#0b6962' : '#141a1e'}" visibility="hidden">${shown}${seen(at, badges[i + 1]?.at ?? run.until + 1_000_000)}</text>`;
    });
    const downs = run.downs
      .filter(([who]) => who === node)
      .map(
        ([, from, until]) =>
          `<circle cx="${x}" cy="${y}" r="5.6" fill="#fdfefe" fill-opacity=".7" visibility="hidden">${seen(from, until)}</circle>`,
      );
    return `<circle cx="${x}" cy="${y}" r="5.4" fill="${ink(node)}"/><text x="${x}" y="${y + 1.1}" text-anchor="middle" font-size="3.2" font-weight="650" fill="#fff">${name}</text>${downs.join('')}${texts.join('')}`;
  });
  const packets = run.packets.slice(0, PACKETS_MAX).map(([from, to, sent, until, share, kind, owner]) => {
    const [a, b, look] = [placeOf(from), placeOf(to), run.kinds[kind]!];
    const placeAt = (gone: number): string => `${a.x + (b.x - a.x) * gone} ${a.y + (b.y - a.y) * gone}`;
    const begun = (Math.abs(share) * Math.max(0, run.from - sent)) / Math.max(1, until - sent);
    const move = `<animateTransform attributeName="transform" type="translate" from="${placeAt(begun)}" to="${placeAt(Math.abs(share))}" ${spanOf(sent, until)}/>`;
    const letter =
      look.letter === ''
        ? ''
        : `<text y="${0.9 + look.drop}" text-anchor="middle" font-size="2.5" font-weight="700" fill="${look.hollow ? ink(owner) : '#fff'}">${escaped(look.letter)}</text>`;
    return `<g visibility="hidden"><path d="${look.path}" fill="${look.hollow ? '#fdfefe' : ink(owner)}" stroke="${ink(owner)}" stroke-width=".45"/>${letter}${seen(sent, until)}${move}</g>`;
  });
  const chosen = run.chosen.map(
    ({ at, text }, i) =>
      `<text x="50" y="97" text-anchor="middle" font-size="4" font-weight="680" fill="#0b6962" visibility="hidden">${escaped(text)}${seen(at, run.chosen[i + 1]?.at ?? run.until + 1_000_000)}</text>`,
  );
  const title = escaped(run.title || run.protocol);
  return [
    `<svg xmlns="http://www.w3.org/2000/svg" width="800" height="800" viewBox="0 0 100 100" font-family="Inter, system-ui, sans-serif" role="img" aria-label="${title}">`,
    `<title>${title}</title><rect width="100" height="100" fill="#fdfefe"/>${clock}`,
    ...links,
    ...packets,
    ...nodes,
    ...chosen,
    '</svg>\n',
  ].join('\n');
}

function escaped(text: string): string {
  const entities: { readonly [sign: string]: string } = { '&': '&amp;', '<': '&lt;', '>': '&gt;', '"': '&quot;' };
  return text.replace(/[^\P{Cc}\t\n\r]|[\ufffe\uffff]/gu, '\ufffd').replace(/[&<>"]/g, (sign) => entities[sign]!);
}
