/** Renders a film as an SVG file that loops without a script, so that it also plays as an image on a web page. */
import { lightInk } from '#view/picture/svg.ts';
import { element, resolveColours, svgFile } from '../svg/markup.ts';
import type { Film, FilmMove, FilmTrack } from './film.ts';

/** How long the last frame stays before the loop restarts, µs. */
const HOLD_US = 1_000_000;

export function animationOf(film: Film, title: string): string {
  const { width, height, pieces } = film;
  const end = film.until + HOLD_US;
  const seconds = (us: number): string => `${us / 1e6}s`;
  const during = (from: number, until: number) => ({
    begin: `t.begin+${seconds(from - film.from)}`,
    dur: seconds(until - from),
  });
  const display = (to: string, from: number, until: number): string =>
    element('set', { attributeName: 'display', to, ...during(from, until) });

  // Without animation, the last frame is visible, so that a program that cannot animate SVG shows how the run ended.
  function drawTrack(track: FilmTrack): string[] {
    const showings = new Map<number, string>();
    for (const [i, [at, piece]] of track.slice(0, -1).entries()) {
      const [until] = track[i + 1]!;
      if (piece > 0 && until > at) showings.set(piece, (showings.get(piece) ?? '') + display('inline', at, until));
    }
    const groups = [...showings].map(([piece, sets]) => element('g', { display: 'none' }, pieces[piece]!, sets));
    const [at, last] = track.at(-1) ?? [0, 0];
    if (last > 0) groups.push(element('g', {}, pieces[last]!, at > film.from ? display('none', film.from, at) : ''));
    return groups;
  }

  function drawMove([from, until, piece, x = 0, y = 0, ...rest]: FilmMove): string {
    const path = `M0 0Q${rest.map((value, i) => value - (i % 2 === 0 ? x : y)).join(' ')}`;
    const motion = path === 'M0 0Q0 0 0 0' ? '' : element('animateMotion', { path, ...during(from, until) });
    return element('use', { href: `#p${piece}`, x, y, display: 'none' }, display('inline', from, until), motion);
  }

  const signs = [...new Set(film.moves.map(([, , piece]) => piece))];
  // The progress bar is the clock for all other animations.
  const clock = {
    id: 't',
    attributeName: 'width',
    from: 0,
    to: width,
    begin: '0s;t.end',
    dur: seconds(end - film.from),
  };
  const parts = [
    element('defs', {}, ...signs.map((piece) => element('g', { id: `p${piece}` }, pieces[piece]!))),
    ...film.ground.flatMap(drawTrack),
    element('rect', { y: height - 3, width, height: 3, fill: '--line-strong' }, element('animate', clock)),
    ...film.moves.map(drawMove),
    ...film.foreground.flatMap(drawTrack),
  ];
  return resolveColours(svgFile(width, height, title, parts), lightInk);
}
