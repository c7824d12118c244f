/** Holds the predictions of `like` against real clusters. docs/reference/reality.md has the method. */
import { expect, test } from 'vitest';
import { cases, isMiss, SYSTEMS, variesWidely } from '../bench/reality/cases.ts';
import { predict } from '../bench/reality/predict.ts';
import { breadth } from '../support/breadth.ts';

/** Medians of etcd 3.4.23 and ZooKeeper 3.8.0. The bench leaves them alone, so a noisy run of it fails no test. */
const RECORDED = {
  kill: { etcd: 1.24, zookeeper: 0.55 },
  freeze: { etcd: 1.47, zookeeper: 10.38 },
  cut: { etcd: 1.28, zookeeper: 10.38 },
  'short-cut': { etcd: 1, zookeeper: 0 },
  region: { etcd: 1.86, zookeeper: 10.97 },
  latency: { etcd: 165, zookeeper: 176 },
  concurrent: { etcd: 168, zookeeper: 168 },
  writes: { etcd: 713, zookeeper: 713 },
  loss: { etcd: 552, zookeeper: 560 },
  timers: { etcd: 3.72, zookeeper: 2.57 },
  far: { etcd: 270, zookeeper: 279 },
  near: { etcd: 992, zookeeper: 1016 },
};

/** The misses that the manual explains, and the relative error that they must not exceed. */
const KNOWN_MISSES = { kill: { zookeeper: 0.65 }, near: { etcd: 0.35, zookeeper: 0.35 } };

test.each(Object.entries(RECORDED))(
  'the predictions for %s are near the real figures, in the right order',
  (name, real) => {
    const [etcd, zookeeper] = SYSTEMS.map((system) => {
      const predicted = predict(
        cases[name],
        system,
        variesWidely(cases[name], system) ? breadth(21, 41) : breadth(1, 5),
      );
      const allowed = (KNOWN_MISSES[name]?.[system] ?? 0.2) * real[system];
      expect(Math.abs(predicted - real[system]), `${system}: ${predicted}`).toBeLessThanOrEqual(allowed);
      return predicted;
    });
    if (Math.max(real.etcd, real.zookeeper) > 1.25 * Math.min(real.etcd, real.zookeeper))
      expect(Math.sign(etcd - zookeeper)).toBe(Math.sign(real.etcd - real.zookeeper));
  },
);

test('a prediction over 20 % off in either direction is a miss', () => {
  expect([79, 81, 119, 121, Infinity].filter((predicted) => isMiss(predicted, 100))).toEqual([79, 121, Infinity]);
  expect([isMiss(0, 0), isMiss(1, 0)]).toEqual([false, true]);
});
