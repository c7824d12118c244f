import { inRank } from '#protocols/kit/face/face.ts';
import { nameOf } from '#protocols/kit/protocol.ts';
import { faceOf } from '#protocols/kits.ts';
import type { BranchDifference } from '../replay/timeline.ts';
import type { World } from './world-types.ts';

/** Excludes chosen values and settings, which are compared separately. */
export function differencesOf(a: World, b: World): BranchDifference[] {
  const facts: BranchDifference[] = [];
  const add = (what: string, read: (world: World) => string): void => {
    const fact = { what, a: read(a), b: read(b) };
    if (fact.a !== fact.b) facts.push(fact);
  };
  for (const node of [...new Set([...a.nodes.keys(), ...b.nodes.keys()])].sort((x, y) => x - y)) {
    add(nameOf(node), ({ nodes }) => {
      const found = nodes.get(node);
      if (found === undefined) return 'not there';
      return `${found.up ? 'up' : 'down'}${found.incarnation > 1 ? `, started ${found.incarnation} times` : ''}`;
    });
  }
  add('Islands', ({ groups }) => groups.map((group) => group.map(nameOf).join(' ')).join(' | '));
  add('Cut links', ({ cuts }) => (cuts.size === 0 ? 'none' : `${cuts.size} directions`));
  add('Leader', ({ protocol, terms }) => {
    const term = terms.findLast(({ until }) => until === null);
    return term === undefined ? 'nobody' : `${nameOf(term.node)} ${inRank(faceOf({ name: protocol }), term.rank)}`;
  });
  add('Members', ({ members, founders }) => (members?.members ?? founders).map(nameOf).join(' '));
  add('Violated checks', ({ violations }) => [...new Set(violations.map(({ check }) => check))].join(', ') || 'none');
  return facts;
}
