import { describe, expect, it } from 'vitest';
import { NO_RANK, compareRanks, formatRank, isRank, sameRank } from '#protocols/kit/votes/rank.ts';
import { ProtocolError } from '#protocols/kit/protocol.ts';
import { createRandom, mix, nextFloat, nextInteger, nextItem, nextUint32 } from '#util/random.ts';
import { protocolNamed, protocols } from '#protocols/kits.ts';

describe('ranks', () => {
  it('ranks (ballots or terms) are ordered by round, then by node', () => {
    expect(compareRanks({ round: 2, node: 1 }, { round: 1, node: 9 })).toBeGreaterThan(0);
    expect(compareRanks({ round: 2, node: 1 }, { round: 2, node: 3 })).toBeLessThan(0);
    expect(compareRanks({ round: 2, node: 3 }, { round: 2, node: 3 })).toBe(0);
    expect(compareRanks(NO_RANK, { round: 1, node: 1 })).toBeLessThan(0);
  });

  it('ranks (ballots or terms) are equal only if round and node are equal', () => {
    expect(sameRank({ round: 2, node: 3 }, { round: 2, node: 3 })).toBe(true);
    expect(sameRank({ round: 2, node: 3 }, { round: 2, node: 2 })).toBe(false);
    expect(sameRank({ round: 2, node: 3 }, { round: 3, node: 3 })).toBe(false);
  });

  it('ranks (ballots or terms) are formatted as round.node', () => {
    expect(formatRank({ round: 12, node: 3 })).toBe('12.3');
    expect(formatRank(NO_RANK)).toBe('–');
    expect(formatRank(null)).toBe('–');
    expect(isRank(NO_RANK)).toBe(false);
    expect(isRank({ round: 1, node: 1 })).toBe(true);
  });
});

describe('random numbers', () => {
  it('random numbers are determined by the seed and the stream', () => {
    const draw = (seed: number, stream?: number) => {
      const random = createRandom(seed, stream);
      return Array.from({ length: 8 }, () => nextUint32(random));
    };
    expect(draw(1)).toEqual(draw(1));
    expect(draw(1)).not.toEqual(draw(2));
    expect(draw(1, 0)).not.toEqual(draw(1, 1));
  });

  it('random numbers never change from one version to the next: recorded runs depend on them', () => {
    const random = createRandom(2024, 7);
    expect(Array.from({ length: 4 }, () => nextUint32(random))).toMatchInlineSnapshot(`
      [
        1398414681,
        2230940856,
        2500994984,
        1818921517,
      ]
    `);
    expect(mix(1, 2, 3)).toMatchInlineSnapshot(`3534789862`);
  });

  it('random numbers continue identically from a copy of the state', () => {
    const random = createRandom(5);
    nextUint32(random);
    const copy = structuredClone(random);
    expect(nextUint32(copy)).toBe(nextUint32(random));
  });

  it('random numbers stay within their bounds and reach both', () => {
    const random = createRandom(3);
    const drawn = new Set(Array.from({ length: 400 }, () => nextInteger(random, 4, 7)));
    expect([...drawn].sort()).toEqual([4, 5, 6, 7]);
    for (let i = 0; i < 400; i++) {
      const x = nextFloat(random);
      expect(x).toBeGreaterThanOrEqual(0);
      expect(x).toBeLessThan(1);
    }
    expect(['a', 'b']).toContain(nextItem(random, ['a', 'b']));
    expect(() => nextItem(random, [])).toThrow(RangeError);
  });

  it('random numbers are spread evenly: each of 16 buckets within a tenth of its share', () => {
    const random = createRandom(9);
    const buckets = Array(16).fill(0) as number[];
    for (let i = 0; i < 64_000; i++) buckets[nextUint32(random) >>> 28]!++;
    for (const count of buckets) expect(Math.abs(count - 4000)).toBeLessThan(400);
  });
});

describe('the registry', () => {
  it('the protocol registry finds a protocol by name, and lists the available ones for an unknown name', () => {
    expect(protocolNamed('paxos').title).toBe('Single-decree Paxos');
    expect(() => protocolNamed('viewstamped')).toThrow(ProtocolError);
    expect(() => protocolNamed('viewstamped')).toThrow('there is none called "viewstamped"; there are: paxos');
  });

  it('the protocol registry has a name, a letter and a meaning for every message', () => {
    for (const { name, messages } of protocols) {
      expect(name).toMatch(/^[a-z]+$/);
      expect(new Set(messages.map((kind) => kind.letter)).size).toBe(messages.length);
      for (const { letter, meaning } of messages) {
        expect(letter.length).toBeLessThanOrEqual(2);
        expect(meaning).toMatch(/\.$/);
      }
    }
  });
});
