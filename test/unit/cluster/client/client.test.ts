import { describe, expect, it } from 'vitest';
import { AutoClient, proposalWords } from '#cluster/client/client.ts';
import { clientDefaults } from '#cluster/client/client-settings.ts';
import { TEXT_LENGTH_MAX } from '#protocols/kit/protocol.ts';

const settings = { ...clientDefaults, interval: 10_000 };
const everybody = () => true;

describe('the built-in client', () => {
  it('the built-in client makes its first request early, then one every 0.5 to 1.5 intervals', () => {
    const client = new AutoClient(1, settings);
    expect(client.next).toBe(1000);
    const gaps: number[] = [];
    for (let i = 0; i < 2000; i++) {
      const at = client.next;
      client.tick(at, [1], everybody);
      gaps.push(client.next - at);
    }
    expect(Math.min(...gaps)).toBeGreaterThanOrEqual(5000);
    expect(Math.max(...gaps)).toBeLessThanOrEqual(15_000);
    expect(gaps.every(Number.isInteger)).toBe(true);
    expect(Math.abs(gaps.reduce((sum, gap) => sum + gap) / gaps.length - 10_000)).toBeLessThan(300);
  });

  it('the built-in client asks proposers in turn and skips busy ones', () => {
    const client = new AutoClient(1, settings);
    const ask = (free: (node: number) => boolean = everybody) => client.tick(client.next, [1, 2, 5], free)[0] ?? null;
    expect([ask(), ask(), ask(), ask()]).toEqual([1, 2, 5, 1]);
    expect(ask((node) => node === 1)).toBe(1);
    expect(ask()).toBe(2);
    expect(ask((node) => node !== 5)).toBe(1);
    expect(ask(() => false)).toBeNull();
    expect(ask()).toBe(2);
  });

  it('the built-in client asks those configured nodes that are proposers, or all proposers if no configured node is one', () => {
    const client = new AutoClient(1, { ...settings, proposers: [3, 2] });
    const ask = (proposers: readonly number[]) => client.tick(client.next, proposers, everybody)[0] ?? null;
    expect([ask([1, 2, 3]), ask([1, 2, 3]), ask([1, 2]), ask([1])]).toEqual([3, 2, 2, 1]);
    expect(ask([])).toBeNull();
  });

  it('the built-in client is idle while disabled, and reschedules only when enabled or its interval changes', () => {
    const client = new AutoClient(1, { ...settings, enabled: false });
    expect(client.next).toBe(Infinity);
    client.change({ ...settings, enabled: true }, 500);
    expect(client.next).toBeGreaterThanOrEqual(5500);
    expect(client.next).toBeLessThanOrEqual(15_500);
    const { next } = client;
    client.change({ ...settings, proposers: [2] }, 600);
    expect(client.next).toBe(next);
    client.change({ ...settings, interval: 1000 }, 700);
    expect(client.next).toBeLessThanOrEqual(700 + 1500);
    client.change({ ...settings, enabled: false }, 800);
    expect(client.next).toBe(Infinity);
  });

  it('the built-in client proposes short words from a list without duplicates, determined by the seed', () => {
    expect(new Set(proposalWords).size).toBe(proposalWords.length);
    for (const word of proposalWords) expect(word.length).toBeLessThan(TEXT_LENGTH_MAX);
    const said = (seed: number) => {
      const client = new AutoClient(seed, settings);
      return Array.from({ length: 20 }, () => client.nextWord(1));
    };
    expect(said(3)).toEqual(said(3));
    expect(said(3)).not.toEqual(said(4));
    for (const word of said(5)) expect(proposalWords).toContain(word);
  });
});
