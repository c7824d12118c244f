/** ZooKeeper 3.8 with zoo_sample.cfg. Its leader pings twice a tick, and its limits are whole numbers of ticks. */
import type { RealSystem, SystemObjection } from '../kit/system.ts';
import type { ZabConfig } from './machine/config.ts';

const MS = 1000;
/** `FastLeaderElection.finalizeWait`, a constant. */
const FINALIZE_WAIT_US = 200 * MS;
/** A prediction that is further off than this share counts as a miss. */
const SLIGHT = 0.2;
const LIMITS = ['syncLimit', 'initLimit'] as const;

export const zookeeper: RealSystem<ZabConfig> = {
  name: 'zookeeper',
  title: 'ZooKeeper',
  meaning: 'ZAB over TCP, with the sample configuration of ZooKeeper.',
  timers: 'zookeeper',
  beyondTimers: 'talks over TCP, where loss is delay and a silent cut closes no connection',
  // ZooKeeper Programmer's Guide, *Consistency Guarantees*; Hunt et al., *ZooKeeper*, section 2.3.
  guarantee: {
    name: 'ordered sequential consistency',
    adjective: 'sequentially consistent',
    meaning: 'Writes are linearizable. A read may be stale, but never older than what its client has written or read',
  },
  peers: {
    // The quorum port: a follower connects after each election, and both ends read with a timeout (`Learner`).
    openedBy: 'follower-info',
    limits: ({ syncLimit }) => ({ stallTimeout: syncLimit }),
    // The election port has `cnxTimeout`, but no read timeout and no keep-alive (`QuorumCnxManager`).
    second: { messages: ['vote'], limits: { connectTimeout: 5000 * MS } },
  },
  reconnectAfter: ({ syncLimit }) => syncLimit,
  settings: () => ({
    reads: 'local',
    followers: 'forward',
    electionWait: FINALIZE_WAIT_US,
    syncMode: 'background',
    election: 'zookeeper',
  }),
  native: {
    tickTime: { field: 'heartbeat', default: 2000, unit: 'milliseconds' },
    syncLimit: { field: 'syncLimit', default: 5, unit: 'ticks' },
    initLimit: { field: 'initLimit', default: 10, unit: 'ticks' },
  },
  toNative({ heartbeat, syncLimit, initLimit }) {
    const tickTime = Math.round((2 * heartbeat) / MS);
    const ticks = (limit: number): number => Math.max(1, Math.round(limit / (tickTime * MS)));
    return { tickTime, syncLimit: ticks(syncLimit), initLimit: ticks(initLimit) };
  },
  fromNative({ tickTime, syncLimit, initLimit }) {
    const tick = Number(tickTime) * MS;
    return { heartbeat: tick / 2, syncLimit: Number(syncLimit) * tick, initLimit: Number(initLimit) * tick };
  },
  differences: {
    'erased-disk': 'a ZooKeeper server with an erased disk votes at once, so acknowledged writes can be lost',
    'members-changed': 'ZooKeeper refuses to change its members unless reconfigEnabled=true',
  },
  flags: (config) =>
    Object.entries(zookeeper.toNative(config))
      .map(([name, value]) => `${name}=${value}`)
      .join('\n'),
  objections(config) {
    const found: SystemObjection[] = [];
    const copied = zookeeper.toNative(config);
    const real = zookeeper.fromNative(copied);
    const add = (field: keyof ZabConfig, text: string) => {
      const isSlight = Math.abs(Number(real[field]) / Number(config[field]) - 1) <= SLIGHT;
      found.push({ field, text: `ZooKeeper ${text}`, refuses: false, ...(isSlight && { isSlight }) });
    };
    for (const limit of LIMITS) {
      if (config[limit] !== real[limit])
        add(limit, `takes ${limit} in whole ticks of ${copied.tickTime} ms: the closest is ${limit}=${copied[limit]}`);
    }
    if (config.heartbeat !== real.heartbeat) add('heartbeat', 'takes its tick (two pings) in whole milliseconds');
    if (config.electionWait !== FINALIZE_WAIT_US) add('electionWait', 'always waits 200 ms for a better vote');
    if (config.reads !== 'local') add('reads', 'always answers reads locally');
    if (config.followers !== 'forward') add('followers', 'always forwards writes to the leader');
    return found;
  },
};
