import { nameOf, type NodeId } from '../actors.ts';

export function listText(names: readonly string[]): string {
  return joined(names, 'and');
}

export function orList(names: readonly string[]): string {
  return joined(names, 'or');
}

function joined(names: readonly string[], conjunction: string): string {
  return names.length < 2 ? names.join('') : `${names.slice(0, -1).join(', ')} ${conjunction} ${names.at(-1)}`;
}

export function nodeList(nodes: readonly NodeId[]): string {
  return listText(nodes.map(nameOf));
}
