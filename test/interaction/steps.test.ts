/** Plays the traces in steps/, whose format support/recorded.ts describes. */
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { CommandError } from '#cluster/commands/command-error.ts';
import { formatRank } from '#protocols/kit/votes/rank.ts';
import { readHandText } from '#scenario/trace/text.ts';
import { replayRecord } from '../support/recorded.ts';
import { Played } from '../support/trace.ts';

function resultOf(played: Played, line: string): string[] {
  try {
    if (line.startsWith('{')) {
      played.command(readHandText(line, played.cluster.scheduler.header).lines[0]!.command);
      return [];
    }
    played.type(line);
  } catch (error) {
    if (error instanceof CommandError) return [`refused: ${error.message}`];
    throw error;
  }
  const { outcome, impossible, servers, messages } = played.world.steps.at(-1)!;
  const columns = servers.map(({ role, rank, snapshot, entries }) => {
    const cells = entries.map((cell) => `${cell.isSaved ? cell.rank.round : '?'}${cell.isCommitted ? '*' : ''}`);
    return `${role} ${rank?.node ? formatRank(rank) : (rank?.round ?? 0)} ${snapshot ? `≤${snapshot}` : ''}[${cells.join(' ')}]`;
  });
  const arrived = messages.filter(({ fate }) => fate === 'arrived');
  const texts = [...new Set(arrived.map(({ text }) => text))].slice(-3).join('; ');
  return [
    `${impossible ? 'impossible: ' : ''}${outcome}`,
    ...(columns.length === 0 ? [] : [columns.join(' | ')]),
    `${played.world.packets.size} wait, ${arrived.length} arrived${texts && `, last ${texts}`}`,
  ];
}

it.each(['paxos', 'twophase', 'raft', 'multipaxos', 'zab'])(
  'the recorded steps of %s have the same results',
  (protocol) => {
    const names = ['A', 'B', 'C'];
    const cast = protocol === 'paxos' ? { names: [...names, 'P1', 'P2'], acceptors: names } : { names };
    const { actual, recorded } = replayRecord(join(import.meta.dirname, 'steps', `${protocol}.txt`), (fields) => {
      const played = Played.byHand({ protocol, ...cast, ...fields });
      return (line) => resultOf(played, line);
    });
    expect(actual).toBe(recorded);
  },
);
