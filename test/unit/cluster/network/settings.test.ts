import { describe, expect, it } from 'vitest';
import { linkFaults } from '#cluster/network/faults/registry.ts';
import {
  SettingsError,
  completeNetwork,
  completeOverride,
  defaultNetwork,
  latencyMin,
  presets,
} from '#cluster/network/settings.ts';

function refusal(given: unknown): SettingsError {
  try {
    completeNetwork(given);
  } catch (error) {
    expect(error).toBeInstanceOf(SettingsError);
    return error as SettingsError;
  }
  return expect.unreachable(`${JSON.stringify(given)} was taken`);
}

describe('network settings', () => {
  it('network settings default every field', () => {
    expect(completeNetwork({})).toEqual(defaultNetwork());
    for (const fault of linkFaults.filter(({ since }) => since === undefined)) {
      for (const [name, field] of Object.entries(fault.fields)) {
        expect(defaultNetwork()[fault.name]![name]).toBe(field.since === undefined ? field.default : undefined);
      }
    }
  });

  it('network settings are merged over the previous ones without mutating them', () => {
    const before = completeNetwork({ loss: { probability: 0.5 } });
    const after = completeNetwork({ latency: { min: 7 } }, before);
    expect(after).toEqual({ ...before, latency: { ...before.latency, min: 7 } });
    expect(before.latency!.min).toBe(400_000);
    expect(completeNetwork(after)).toEqual(after);
  });

  it.each([
    [null, 'network', /object/],
    [[], 'network', /object/],
    ['loss', 'network', /object/],
    [{ lost: {} }, 'network.lost', /there are loss, latency, jitter, duplication/],
    [{ loss: 0.3 }, 'network.loss', /object/],
    [{ loss: [] }, 'network.loss', /object/],
    [{ loss: { share: 1 } }, 'network.loss.share', /there are probability/],
    [{ loss: { probability: 1.01 } }, 'network.loss.probability', /a share from 0 % to 100 %, not 1\.01/],
    [{ loss: { probability: -0.1 } }, 'network.loss.probability', /from 0 % to 100 %/],
    [{ loss: { probability: Number.NaN } }, 'network.loss.probability', /from 0 % to 100 %/],
    [{ loss: { probability: '0.1' } }, 'network.loss.probability', /share/],
    [{ loss: { probability: null } }, 'network.loss.probability', /share/],
    [{ duplication: { probability: Infinity } }, 'network.duplication.probability', /share/],
    [{ latency: { distribution: 'normal' } }, 'network.latency.distribution', /one of constant, uniform, exponential/],
    [{ latency: { distribution: 1 } }, 'network.latency.distribution', /one of/],
    [{ latency: { min: 0.5 } }, 'network.latency.min', /whole number \(µs\)/],
    [{ latency: { sigma: 3.1 } }, 'network.latency.sigma', /from 0 to 3, not 3\.1$/],
    [{ latency: { trace: 5 } }, 'network.latency.trace', /list of 1 to 1000 numbers/],
    [{ latency: { trace: [] } }, 'network.latency.trace', /list of 1 to 1000 numbers/],
    [{ latency: { trace: new Array(1001).fill(1) } }, 'network.latency.trace', /list of 1 to 1000 numbers/],
    [{ latency: { trace: [1, 2.5] } }, 'network.latency.trace.1', /whole number \(µs\)/],
    [{ latency: { trace: [1, 2, '3'] } }, 'network.latency.trace.2', /time from 0 s/],
    [{ latency: { trace: [[1]] } }, 'network.latency.trace.0', /time from 0 s/],
    [{ bandwidth: { rate: 1.5 } }, 'network.bandwidth.rate', /whole number \(bytes\/s\)/],
    [{ bandwidth: { queue: 0 } }, 'network.bandwidth.queue', /from 1 to 10000 \(packets\)/],
    [{ bandwidth: { queue: 1e308 } }, 'network.bandwidth.queue', /from 1/],
    [{ order: { ordering: 'lifo' } }, 'network.order.ordering', /one of free, fifo/],
    [{ flapping: { period: 1 } }, 'network.flapping.period', /from 0\.001 s/],
    [{ latency: { max: 60_000_001 } }, 'network.latency.max', /from 0 s to 60 s/],
    [{ latency: { mean: -1 } }, 'network.latency.mean', /from 0/],
  ])('network settings %j are rejected, naming the field', (given, field, reason) => {
    const error = refusal(given);
    expect(error.field).toBe(field);
    expect(error.message).toMatch(reason);
    expect(error.message.startsWith(`${field}: `)).toBe(true);
  });

  it.each(['__proto__', 'constructor', 'toString', 'hasOwnProperty'])(
    'network settings named %s are rejected',
    (key) => {
      const own = JSON.parse(`{"${key}": {"probability": 1}}`) as object;
      expect(refusal(own).field).toBe(`network.${key}`);
      const field = JSON.parse(`{"loss": {"${key}": 1}}`) as object;
      expect(refusal(field).field).toBe(`network.loss.${key}`);
      expect(({} as { probability?: number }).probability).toBeUndefined();
    },
  );

  it('network settings copy the lists that they are given', () => {
    const trace = [3, 1, 2];
    const settings = completeNetwork({ latency: { trace } });
    trace[0] = -1;
    expect(settings.latency!.trace).toEqual([3, 1, 2]);
  });

  it('network settings of one link accumulate only the fields that were given', () => {
    const first = completeOverride({ latency: { min: 5 } }, null);
    expect(first).toEqual({ latency: { min: 5 } });
    const second = completeOverride({ latency: { max: 9 }, loss: { probability: 1 } }, first);
    expect(second).toEqual({ latency: { min: 5, max: 9 }, loss: { probability: 1 } });
    expect(first).toEqual({ latency: { min: 5 } });
    expect(() => completeOverride({ latency: { min: -5 } }, second)).toThrow('network.latency.min');
    expect(completeOverride({}, null)).toEqual({});
  });

  it('network settings determine the minimum latency', () => {
    expect(latencyMin(completeNetwork({ latency: { distribution: 'exponential', min: 250, mean: 9 } }))).toBe(250);
  });
});

describe('network presets', () => {
  it('network presets are valid, described and ordered by loss', () => {
    expect(presets.map(({ name }) => name)).toEqual(['classroom', 'lan', 'wan', 'terrible']);
    for (const { network, meaning } of presets) {
      expect(completeNetwork(network)).toEqual(network);
      expect(meaning).toMatch(/^[A-Z].*\.$/);
    }
    const losses = presets.map(({ network }) => network.loss!.probability);
    expect([...losses].sort()).toEqual(losses);
    expect(presets[0]!.network).toEqual(defaultNetwork());
  });
});
