import { slotWord } from '#protocols/kit/face/face.ts';
import { nameOf, type AnyProtocol, type NodeId } from '#protocols/kit/protocol.ts';
import { faceOf } from '#protocols/kits.ts';
import type { NamedRank, Pattern } from './patterns.ts';

export function patternText(pattern: Pattern, protocol: AnyProtocol, count: number): string {
  const { messages } = protocol;
  const face = faceOf(protocol);
  const { chosen } = face.words;
  const slot = slotWord(face, protocol);
  const value = 'value' in pattern && pattern.value !== null ? quoted(pattern.value) : '';
  const isLog = protocol.votes?.log !== undefined;
  const ranked = (before: string, rank: NamedRank | undefined): string =>
    rank === undefined ? '' : `${before} ${face.words.rank} ${rank.round}${rank.node === null ? '' : `.${rank.node}`}`;
  const does = (node: NodeId | null, verb: string): string =>
    count === 1 ? `${who(node)} ${verb}s` : `${count} nodes ${verb}`;
  switch (pattern.type) {
    case 'message': {
      const ends = (['from', 'to'] as const).map((end) =>
        pattern[end] === null ? '' : ` ${end} ${nameOf(pattern[end])}`,
      );
      return `${count} ${messages[pattern.kind]!.name} ${pattern.happens}${ends.join('')}`;
    }
    case 'chosen': {
      const rank = ranked(' in', pattern.rank);
      if (value !== '') return `${value} ${chosen}${pattern.slot === null ? '' : ` in ${slot} ${pattern.slot}`}${rank}`;
      if (pattern.slot !== null) return `${slot} ${pattern.slot}${ranked(' of', pattern.entry)} ${chosen}${rank}`;
      return (count === 1 ? chosen : `${count} ${slotWord(face, protocol, count)} ${chosen}`) + rank;
    }
    case 'leads':
      return `${who(pattern.node)} leads${ranked(' in', pattern.rank)}`;
    case 'promises':
      return does(pattern.node, isLog && pattern.rank ? 'enter' : 'promise') + ranked('', pattern.rank);
    case 'votes':
      return `${does(pattern.node, 'vote')}${pattern.to === null ? '' : ` for ${nameOf(pattern.to)}`}${ranked(' in', pattern.rank)}`;
    case 'accepts': {
      const what = [value, pattern.slot === null ? '' : `${slot} ${pattern.slot}`].filter(Boolean).join(' in ');
      return `${does(pattern.node, 'accept')} ${what}`.trim() + ranked(isLog ? ' of' : ' in', pattern.rank);
    }
    case 'learns':
      return `${who(pattern.node)} learns${value === '' ? '' : ` ${value}`}${pattern.slot === null ? '' : ` in ${slot} ${pattern.slot}`}`;
    case 'violated':
      return `${pattern.check ?? 'a check'} violated`;
    case 'conflict':
      return `two values ${chosen}`;
    case 'leader-changes':
      return 'leader changes';
    case 'applies':
      return `${who(pattern.node)} applies ${slot} ${pattern.slot}`;
    case 'answered': {
      const client = pattern.node === null ? 'a client' : nameOf(pattern.node);
      const result = pattern.result === null ? '' : ` ${pattern.result}`;
      return count === 1 ? `${client} answered${result}` : `${count} answers to ${client}${result}`;
    }
    case 'refused':
      return `${who(pattern.node)} refused`;
    case 'parted':
      return 'partitioned';
    case 'healed':
      return 'healed';
    default:
      return `${who(pattern.node)} ${pattern.type}`;
  }
}

function who(node: NodeId | null): string {
  return node === null ? 'a node' : nameOf(node);
}

function quoted(value: string): string {
  return /^[^\s"]+$/.test(value) ? value : `"${value}"`;
}
