/** The promises of docs/internals/architecture.md. */
import type { RuleTable } from './table.ts';

export const architecture: RuleTable = {
  'src/util/assert.ts': [
    {
      rule: 'a folder imports only from those above it',
      edit: ['export function assert', "import '#engine/cluster/run.ts'; export function assert"],
      test: ['tidy/import-layers.test.ts', 'every source file imports only from its allowed layers'],
    },
  ],
  'src/protocols/twophase/machine.ts': [
    {
      rule: 'a protocol reads no clock',
      edit: ['patience: (config) => config.patience!', 'patience: (config) => config.patience! + (Date.now() % 2)'],
      test: ['tidy/purity.test.ts', 'pure source uses no clock, randomness or I/O'],
    },
  ],
  'src/engine/network/topology.ts': [
    {
      rule: 'unlisted clients join the largest group',
      edit: ['NodeId[]>((best, group) => (group.length > best.length', 'NodeId[]>((best, group) => (best.length === 0'],
      test: [
        'unit/engine/cluster/members/population.test.ts',
        'clients join the largest island if a partition does not name them',
      ],
    },
  ],
  'src/host/thread/node-server.ts': [
    {
      rule: 'durable before visible',
      edit: ['await this.storage.commit(saves)', 'void this.storage.commit(saves)'],
      test: [
        'unit/host/thread/node-server.test.ts',
        'a node hands over a batch’s output only after its saves are synced',
      ],
    },
    {
      rule: "a batch's only save is synced",
      edit: ['saves.length > 0', 'saves.length > 1'],
      test: [
        'unit/host/thread/node-server.test.ts',
        'a node hands over a batch’s output only after its saves are synced',
      ],
    },
  ],
  'src/host/storage/level.ts': [
    {
      rule: 'LevelDB syncs each commit',
      edit: ['{ sync: true }', '{ sync: false }'],
      test: ['unit/host/thread/node-server.test.ts', 'a commit resolves only after LevelDB has synced it'],
    },
    {
      rule: 'a commit waits for LevelDB',
      edit: ['await this.persist(this.disk.commit(saves))', 'void this.persist(this.disk.commit(saves))'],
      test: ['unit/host/thread/node-server.test.ts', 'a commit resolves only after LevelDB has synced it'],
    },
  ],
  'src/engine/cluster/disk/disk.ts': [
    {
      rule: 'a crash loses what a lying disk cached',
      edit: ['if (lies) {', 'if (false) {'],
      test: ['unit/engine/cluster/disk/disk.test.ts', 'a lying disk returns unsynced writes until a crash'],
    },
    {
      rule: 'an honest save flushes the cache',
      edit: ['if (this.cache.size > 0)', 'if (false)'],
      test: [
        'unit/engine/cluster/disk/disk.test.ts',
        'a lying disk flushes its unsynced writes with the next honest save',
      ],
    },
    {
      rule: 'a torn save keeps its first half',
      edit: ['Math.floor(this.undo.length / 2)', '0'],
      test: [
        'unit/engine/cluster/disk/disk.test.ts',
        'a restart undoes a lost or torn save correctly when it writes a key several times',
      ],
    },
    {
      rule: 'checkpoints share unchanged records',
      edit: ['layers: this.records.freeze()', 'layers: [this.records.all()]'],
      test: ['unit/engine/cluster/disk/disk.test.ts', 'a disk snapshot shares unchanged records with other snapshots'],
    },
  ],
  'src/simulator/runner/runner.ts': [
    {
      rule: 'a slow disk holds back the rest of the step',
      edit: ['if (this.conditions.diskDelay > 0) {', 'if (false) {'],
      test: [
        'unit/simulator/runner/runner-faults.test.ts',
        'a slow disk delays each save and all that follows it until the sync',
      ],
    },
    {
      rule: 'a crash after a save sends nothing',
      edit: ["if (this.armed === 'after-save') return this.crash('after-save', '');", ''],
      test: ['unit/engine/cluster/crash.test.ts', 'a crash after a save waits for a step that saves'],
    },
    {
      rule: 'an acknowledgement waits for a shared sync',
      edit: ["if (queues && effect.type === 'send'", "if (false && effect.type === 'send'"],
      test: [
        'unit/simulator/runner/durability.test.ts',
        'a follower acknowledges an entry only after its shared sync: %s',
      ],
    },
    {
      rule: 'a blocked node takes no input',
      edit: ['Math.max(input.at, this.blockedUntil)', 'input.at'],
      test: [
        'unit/simulator/runner/durability.test.ts',
        'a frozen node leaves a request waiting, even with nothing else to do',
      ],
    },
    {
      rule: 'a blocked node fires no timer',
      edit: ['Math.max(timer.due, this.blockedUntil)', 'timer.due'],
      test: [
        'unit/simulator/runner/runner-faults.test.ts',
        'a frozen node handles nothing until it thaws, then self-sent messages, inputs and overdue timers',
      ],
    },
    {
      rule: 'a blocked node takes no message from itself',
      edit: ['const at = Math.max(this.now, this.blockedUntil);', 'const at = this.now;'],
      test: [
        'unit/simulator/runner/runner-faults.test.ts',
        'a frozen node handles nothing until it thaws, then self-sent messages, inputs and overdue timers',
      ],
    },
    {
      rule: "a node's own messages come first",
      edit: [
        'if (this.selfHead < this.selfQueue.length)',
        'if (this.selfHead < this.selfQueue.length && this.inputs.peek() === null)',
      ],
      test: [
        'unit/simulator/runner/runner.test.ts',
        'a node runner handles self-sent messages, then inputs, then timers in the order they were set',
      ],
    },
    {
      rule: 'inputs come before timers',
      edit: ['inputAt <= timerAt)', 'inputAt < timerAt)'],
      test: [
        'unit/simulator/runner/runner.test.ts',
        'a node runner handles self-sent messages, then inputs, then timers in the order they were set',
      ],
    },
    {
      rule: 'a slice excludes its end',
      edit: ['backendAt) >= until', 'backendAt) > until'],
      test: [
        'unit/simulator/runner/runner.test.ts',
        'a node runner fires timers on time, including those set in the same window, but not at its end',
      ],
    },
    {
      rule: 'By hand, disks sync at once',
      edit: ['this.byHand ? 0 : this.conditions.diskDelay;', 'this.conditions.diskDelay;'],
      test: ['unit/engine/cluster/promises.test.ts', 'By hand, a slow disk syncs at once'],
    },
    {
      rule: 'By hand, no timer fires by itself',
      edit: ['this.byHand ? null : this.timers.next()', 'this.timers.next()'],
      test: [
        'unit/engine/cluster/promises.test.ts',
        'By hand, a timer that is due does not fire, and time stands still',
      ],
    },
    {
      rule: 'By hand, nodes report their standing',
      edit: ['this.protocol.byHand?.standing(this.state) ?? {}', '{}'],
      test: ['unit/engine/cluster/promises.test.ts', 'By hand, a proposer reports what it holds as events'],
    },
    {
      rule: "a checkpoint holds a node's timers",
      edit: ['new Timers(data?.timers)', 'new Timers()'],
      test: [
        'unit/simulator/runner/runner.test.ts',
        'a saved node runner resumes identically with a sync, messages and timers pending',
      ],
    },
    {
      rule: "a checkpoint does not share a node's state",
      edit: ['state: this.protocol.fork(this.state),', 'state: this.state,'],
      test: [
        'unit/engine/cluster/promises.test.ts',
        'a checkpoint stays as it was, whatever its run and those resumed from it do',
      ],
    },
    {
      rule: "a resumed node does not share the checkpoint's state",
      edit: ['this.protocol.fork(data.state)', 'data.state'],
      test: [
        'unit/engine/cluster/promises.test.ts',
        'a checkpoint stays as it was, whatever its run and those resumed from it do',
      ],
    },
    {
      rule: 'watching does not change the digest',
      edit: ['const view = this.observe', 'if (this.observe) this.writer.out.clear(); const view = this.observe'],
      test: ['unit/engine/cluster/promises.test.ts', 'watching does not change the digest'],
    },
  ],
  'src/simulator/runner/timers.ts': [
    {
      rule: 'timers fire in the order set',
      edit: ['|| (timer.due === best.due && timer.order < best.order)', ''],
      test: [
        'unit/engine/cluster/scheduler/order.test.ts',
        'a timer that is set again fires after those set meanwhile',
      ],
    },
  ],
  'src/protocols/raft/machine/syncing.ts': [
    {
      rule: 'Raft acknowledges only synced entries',
      edit: ["type === 'appended' || type", 'type'],
      test: [
        'unit/simulator/runner/durability.test.ts',
        'a follower acknowledges an entry only after its shared sync: %s',
      ],
    },
    {
      rule: "Raft's vote waits for its sync",
      edit: ['=> [term, vote, mode,', '=> [mode,'],
      test: [
        'unit/simulator/runner/durability.test.ts',
        'a Raft vote waits for its sync, also where saves share syncs',
      ],
    },
  ],
  'src/protocols/zab/machine/syncing.ts': [
    {
      rule: 'ZAB acknowledges only synced transactions',
      edit: ["type === 'ack'", 'false'],
      test: [
        'unit/simulator/runner/durability.test.ts',
        'a follower acknowledges an entry only after its shared sync: %s',
      ],
    },
  ],
  'src/protocols/log-family/machine/syncing.ts': [
    {
      rule: 'a leader counts only its synced copy',
      edit: ['return durable ?? saved;', 'return saved;'],
      test: ['unit/simulator/runner/durability.test.ts', 'a leader counts its own copy only after its shared sync: %s'],
    },
  ],
  'src/engine/cluster/members/population.ts': [
    {
      rule: 'a reused number continues its incarnations',
      edit: ['nodes.get(node)?.incarnation ?? 0;', '0;'],
      test: [
        'unit/engine/cluster/members/population.test.ts',
        'a server that reuses a number continues the incarnation count but inherits no disk, faults, armed crash or timers',
      ],
    },
    {
      rule: 'a removed number keeps its incarnations',
      edit: ['incarnation: state.incarnation, present: false', 'present: false'],
      test: [
        'unit/engine/cluster/members/population.test.ts',
        'a server that reuses a number continues the incarnation count but inherits no disk, faults, armed crash or timers',
      ],
    },
    {
      rule: 'a reused number gets a new disk',
      edit: ["cluster.bringUp(state, 'new')", "cluster.bringUp(state, 'kept')"],
      test: [
        'unit/engine/cluster/members/population.test.ts',
        'a server that reuses a number continues the incarnation count but inherits no disk, faults, armed crash or timers',
      ],
    },
    {
      rule: 'remove ends the thread',
      edit: ["if (state.up) cluster.bringDown(state, now, 'now', '');", ''],
      test: [
        'unit/engine/cluster/members/population.test.ts',
        'a removed server crashes, and later commands that name it are refused',
      ],
    },
  ],
  'src/engine/cluster/members/retire.ts': [
    {
      rule: 'retire changes the members first',
      edit: ['if (!isMember(roles.membership, node))', 'if (true)'],
      test: [
        'unit/engine/cluster/members/retirements.test.ts',
        'a retiring server is removed once the membership change takes effect',
      ],
    },
  ],
  'src/engine/cluster/scheduler/node-state.ts': [
    {
      rule: 'random numbers never repeat after a restart',
      edit: ['SEED_NODE, node, incarnation)', 'SEED_NODE, node)'],
      test: ['unit/engine/cluster/crash.test.ts', 'a restarted node gets a new seed'],
    },
    {
      rule: 'a checkpoint does not share waiting inputs',
      edit: ['state.inputs.map(copyInput)', 'state.inputs'],
      test: [
        'unit/engine/cluster/promises.test.ts',
        'a checkpoint stays as it was, whatever its run and those resumed from it do',
      ],
    },
  ],
  'src/engine/cluster/scheduler/scheduler.ts': [
    {
      rule: 'packets at a blocked node are safe from cuts',
      edit: ['last.time >= this.now', 'last.time >= 0'],
      test: [
        'unit/engine/cluster/node-faults.test.ts',
        'a frozen node keeps packets that arrived before a cut, but loses one that arrives at the same instant',
      ],
    },
    {
      rule: 'packets at a blocked node are lost in a crash',
      edit: ["else this.log.lost(at, input.packet, 'dead', 1);", 'else void 0;'],
      test: [
        'unit/engine/cluster/node-faults.test.ts',
        'a frozen node loses its waiting packets when it crashes, not earlier',
      ],
    },
    {
      rule: 'a slice is no longer than the shortest latency',
      edit: ['at + this.router.latencyMin,', 'at + this.router.latencyMin + 1,'],
      test: [
        'unit/engine/cluster/scheduler/order.test.ts',
        'a time slice is as long as the shortest latency of any link',
      ],
    },
    {
      rule: 'a slice ends at the next command',
      edit: ['limit, this.nextTurnAt, this.script.next())', 'limit, this.nextTurnAt)'],
      test: [
        'unit/engine/cluster/scheduler/order.test.ts',
        'a time slice ends at the next command, and at the built-in client’s turn',
      ],
    },
    {
      rule: "a slice ends at the client's turn",
      edit: ['limit, this.nextTurnAt, this.script.next())', 'limit, this.script.next())'],
      test: [
        'unit/engine/cluster/scheduler/order.test.ts',
        'a time slice ends at the next command, and at the built-in client’s turn',
      ],
    },
    {
      rule: 'an armed condition takes single steps',
      edit: ['this.isStepwise || this.script.armed', 'this.isStepwise'],
      test: [
        'unit/engine/cluster/script/conditions.test.ts',
        'a conditional command fires right after the step that meets its condition',
      ],
    },
    {
      rule: 'commands come before the client',
      edit: ['if (this.script.next() <= at)', 'if (this.script.next() <= at && this.nextTurnAt > at)'],
      test: [
        'unit/engine/cluster/scheduler/order.test.ts',
        'at one time, commands come first, then the built-in client, then a node’s timers',
      ],
    },
    {
      rule: 'in single steps, losses come before nodes',
      edit: [
        'if (packet.place !== 0) {',
        'if (packet.place !== 0 || this.nodeList.some((one) => nodeNext(one, at) <= at)) {',
      ],
      test: ['unit/engine/cluster/scheduler/order.test.ts', 'at one time, losses come before the nodes’ steps'],
    },
    {
      rule: 'in single steps, nodes go by number',
      edit: [
        'this.nodeList.find((one) => one.node === receiver',
        'this.nodeList.findLast((one) => one.node === receiver',
      ],
      test: ['unit/engine/cluster/scheduler/order.test.ts', 'at one time, nodes step by number'],
    },
    {
      rule: 'requests come before packets',
      edit: ['else state.inputs.push(packet);', 'else state.inputs.unshift(packet);'],
      test: [
        'unit/engine/cluster/scheduler/order.test.ts',
        'at one time, a node takes its own messages, then requests, then packets, then timers',
      ],
    },
    {
      rule: "in single steps, a stream's timer comes first",
      edit: [
        'if (fireRouterTimer(this, at)',
        'if (!this.nodeList.some((one) => nodeNext(one, at) <= at) && fireRouterTimer(this, at)',
      ],
      test: ['unit/engine/cluster/scheduler/order.test.ts', 'a TCP stream’s timer fires before simultaneous events'],
    },
    {
      rule: 'By hand, time stands still',
      edit: [
        'if (this.hand !== null) return this.now < limit',
        'if (this.hand !== null) return this.now < limit && (this.now = limit - 1)',
      ],
      test: [
        'unit/engine/cluster/promises.test.ts',
        'By hand, a timer that is due does not fire, and time stands still',
      ],
    },
    {
      rule: 'a command records its time',
      edit: ['this.journal.push({ at: place.at,', 'this.journal.push({ at: this.log.at,'],
      test: ['unit/engine/cluster/promises.test.ts', 'a command records its own time, and not that of the last event'],
    },
    {
      rule: 'a command records the events before it',
      edit: ['seq: place.seq, command', 'seq: this.log.seq, command'],
      test: [
        'unit/engine/cluster/scheduler/scheduler.test.ts',
        "a command's position is the current time and event number",
      ],
    },
    {
      rule: 'a violation is an event',
      edit: ["log.write(log.at, { type: 'violation', ...violation });", ''],
      test: [
        'unit/engine/cluster/promises.test.ts',
        'a violation is an event, at the same place in a run that resumes from a checkpoint',
      ],
    },
    {
      rule: "a checkpoint holds the checks' state",
      edit: ['monitor: this.monitor?.save()', 'monitor: undefined'],
      test: [
        'unit/engine/cluster/promises.test.ts',
        'a violation is an event, at the same place in a run that resumes from a checkpoint',
      ],
    },
    {
      rule: 'a checkpoint holds the request counter',
      edit: ['requests: this.requests,', 'requests: 0,'],
      test: [
        'unit/engine/cluster/promises.test.ts',
        'a checkpoint stays as it was, whatever its run and those resumed from it do',
      ],
    },
    {
      rule: 'a crash terminates the thread',
      edit: ["this.operations.push({ type: 'terminate', node: state.node });", ''],
      test: ['unit/engine/cluster/promises.test.ts', 'a crash asks the host to end the node’s thread'],
    },
    {
      rule: "a program's output is journalled",
      edit: ['this.journal.push({ at: place.at,', "if (command.type !== 'output') this.journal.push({ at: place.at,"],
      test: ['unit/protocols/program/replay.test.ts', 'a run replays without the %s program, from checkpoints too'],
    },
  ],
  'src/engine/cluster/scheduler/merge.ts': [
    {
      rule: 'outputs are merged by time',
      edit: [
        'cursor.at < first.at || (cursor.at === first.at && cursor.state.node < first.state.node)',
        'cursor.state.node < first.state.node',
      ],
      test: ['unit/engine/cluster/scheduler/order.test.ts', 'within a slice, steps are merged by time'],
    },
    {
      rule: 'simultaneous outputs are merged by node',
      edit: ['|| (cursor.at === first.at && cursor.state.node < first.state.node)', ''],
      test: ['unit/engine/cluster/scheduler/order.test.ts', 'at one time, nodes step by number'],
    },
    {
      rule: 'losses come before nodes',
      edit: ['packet.place < first.state.node', 'false'],
      test: ['unit/engine/cluster/scheduler/order.test.ts', 'at one time, losses come before the nodes’ steps'],
    },
    {
      rule: "a stream's timer comes first",
      edit: ['first?.at ?? Infinity', '(first?.at ?? Infinity) - 1'],
      test: ['unit/engine/cluster/scheduler/order.test.ts', 'a TCP stream’s timer fires before simultaneous events'],
    },
    {
      rule: "a step's violations follow it at once",
      edit: ['cluster.stepDone();', ''],
      test: [
        'unit/engine/cluster/promises.test.ts',
        'a violation is an event, at the same place in a run that resumes from a checkpoint',
      ],
    },
  ],
  'src/engine/network/packet.ts': [
    {
      rule: 'simultaneous packets arrive by number',
      edit: ['bySending(a, b) < 0', 'bySending(a, b) > 0'],
      test: [
        'unit/engine/network/router.test.ts',
        'packets are dequeued in order of time, then receiver, then packet number',
      ],
    },
  ],
  'src/engine/network/link.ts': [
    {
      rule: 'every packet takes at least 1 µs',
      edit: ['if (verdict.latency < LATENCY_MIN_US) verdict.latency = LATENCY_MIN_US;', ''],
      test: [
        'unit/engine/cluster/scheduler/scheduler.test.ts',
        'the scheduler treats zero latency as one tick and keeps the event order',
      ],
    },
    {
      rule: 'each fault has its own generator',
      edit: ['fault.judge(settings, copy ? copies : random,', 'fault.judge(settings, copy ? copies : this.own.random,'],
      test: ['unit/engine/network/link.test.ts', 'random draws of one fault do not depend on other faults'],
    },
    {
      rule: 'faults draw different numbers',
      edit: ['this.generators(fault.name)', "this.generators('fault')"],
      test: ['unit/engine/cluster/promises.test.ts', 'two faults of one link decide independently'],
    },
    {
      rule: 'each direction has its own generator',
      edit: [
        'directionKey(this.from, this.to)',
        'directionKey(Math.min(this.from, this.to), Math.max(this.from, this.to))',
      ],
      test: ['unit/engine/network/link.test.ts', 'random draws are determined by seed, link and direction'],
    },
    {
      rule: 'copies have their own generator',
      edit: ['fault.judge(settings, copy ? copies : random,', 'fault.judge(settings, random,'],
      test: ['unit/engine/network/link.test.ts', 'random draws for copies do not affect those for originals'],
    },
  ],
  'src/engine/network/tcp/tcp-transport.ts': [
    {
      rule: 'a packet waits behind a missing one',
      edit: ['if (waiting.length === 0) return this.admit', 'if (true) return this.admit'],
      test: [
        'unit/engine/network/tcp.test.ts',
        'holds up later packets, whose acknowledgement causes a resend before the timeout',
      ],
    },
    {
      rule: 'packets of a stream arrive in order',
      edit: ['Math.max(packet.due, connection.due[end])', 'packet.due'],
      test: ['unit/engine/cluster/promises.test.ts', 'over TCP, a fast packet does not overtake a slow one'],
    },
    {
      rule: 'a checkpoint holds the waiting packets',
      edit: [
        'streams: this.allStreams().map(copyStream)',
        'streams: this.allStreams().map((one) => ({ ...copyStream(one), waiting: [], failing: [] }))',
      ],
      test: ['unit/engine/cluster/promises.test.ts', 'a checkpoint holds the packets that wait in a stream'],
    },
    {
      rule: 'no resend arrives sooner than the latency',
      edit: ['packet.due = now + latency;', 'packet.due = now;'],
      test: ['unit/engine/cluster/promises.test.ts', 'a resend takes the whole latency'],
    },
    {
      rule: 'no notice arrives sooner than the latency',
      edit: ['Math.max(due, now + this.network.latencyMin, connection', 'Math.max(due, connection'],
      test: ['unit/engine/cluster/promises.test.ts', 'the notice of a closed connection takes the whole latency'],
    },
  ],
  'src/engine/cluster/scheduler/saves.ts': [
    {
      rule: 'a vote counts only once its disk has synced',
      edit: ['else if (saves.slow.has(event.node))', 'else if (false)'],
      test: [
        'unit/engine/cluster/world/world.test.ts',
        'a chosen value counts a vote on a slow disk after the sync, and on a lying disk at once',
      ],
    },
  ],
  'src/engine/cluster/world/world.ts': [
    {
      rule: 'a vote on a lying disk counts',
      edit: ['if (world.votes === null) return chosen;', 'if (world.votes === null || lies) return chosen;'],
      test: [
        'unit/engine/cluster/world/world.test.ts',
        'a chosen value counts a vote on a slow disk after the sync, and on a lying disk at once',
      ],
    },
  ],
  'src/engine/cluster/world/votes.ts': [
    {
      rule: 'a value is chosen by votes of one ballot',
      edit: ['return tally.rank.round === round && tally.rank.node === node && sameJson', 'return sameJson'],
      test: ['unit/engine/cluster/promises.test.ts', 'votes of two ballots for one value choose nothing'],
    },
    {
      rule: 'a value is chosen by a phase-2 quorum',
      edit: ['isQuorumMask(votes.quorums, 2,', 'isQuorumMask(votes.quorums, 1,'],
      test: ['unit/engine/cluster/promises.test.ts', 'what is chosen follows the phase-2 quorum'],
    },
  ],
  'src/kit/votes/log-votes.ts': [
    {
      rule: 'an entry is chosen by both groups of a change',
      edit: ['groups.every((group, i) => isQuorumMask', 'groups.some((group, i) => isQuorumMask'],
      test: [
        'unit/kit/votes/log-votes.test.ts',
        'a membership change, and later entries until it commits, need a quorum of both groups',
      ],
    },
    {
      rule: 'copies of an older entry choose nothing',
      edit: ['isNewVote = counts && !includes', 'isNewVote = !includes'],
      test: [
        'unit/kit/votes/log-votes.test.ts',
        "copies of an older entry choose nothing until a quorum adopts the leader's history",
      ],
    },
  ],
  'src/engine/cluster/world/attempts.ts': [
    {
      rule: 'a reply belongs to the request that its node took last',
      edit: [
        'log.handling.set(place.voter, request);',
        'if (!log.handling.has(place.voter)) log.handling.set(place.voter, { message, place: { ...place, phase: 1 } });',
      ],
      test: ['unit/engine/cluster/promises.test.ts', 'a nack belongs to the request that its node took last'],
    },
  ],
  'src/check/monitor.ts': [
    {
      rule: 'a step reports all its violations',
      edit: ['if (!this.reportsAll) return this.reportOne', 'if (true) return this.reportOne'],
      test: ['unit/engine/cluster/promises.test.ts', 'a step reports all its violations'],
    },
  ],
  'src/host/replayer/replayer.ts': [
    {
      rule: 'the replayer compares every event',
      edit: ['const different = firstDifference(batch.events, own);', 'const different = null;'],
      test: [
        'unit/host/replayer/replayer.test.ts',
        'a diverging replay of a live run reports the first differing event in both versions',
      ],
    },
    {
      rule: 'the replayer compares digests of dropped events',
      edit: ['lost === null && held.head.digest === batch.digest', 'lost === null'],
      test: [
        'unit/host/replayer/replayer.test.ts',
        'the replayer of a live run compares digests when the router has dropped the events',
      ],
    },
    {
      rule: 'a run is exact only once all of it is compared',
      edit: ["this.checked < this.total ? 'checking' : 'exact'", "'exact'"],
      test: ['unit/host/replayer/exactness.test.ts', 'a run is not exact until all its events have been compared'],
    },
    {
      rule: 'a load keeps the common prefix',
      edit: ['const shared = before === null ?', 'const shared = true ?'],
      test: [
        'unit/host/replayer/exactness.test.ts',
        'a load executes only what follows the common prefix, and keeps nothing beyond it',
      ],
    },
  ],
  'src/host/replayer/checkpoint-index.ts': [
    {
      rule: 'a load keeps nothing after the common prefix',
      edit: ['if (commands > common || seq > end.seq', 'if (seq > end.seq'],
      test: [
        'unit/host/replayer/exactness.test.ts',
        'a load executes only what follows the common prefix, and keeps nothing beyond it',
      ],
    },
    {
      rule: 'a load keeps nothing after a new command',
      edit: ['next === undefined || (next.seq >= seq && next.at >= at)', 'next === undefined || true'],
      test: [
        'unit/host/replayer/exactness.test.ts',
        'a load executes only what follows the common prefix, and keeps nothing beyond it',
      ],
    },
    {
      rule: 'a checkpoint every 5,000 events',
      edit: ['SPACING_EVENTS = 5_000', 'SPACING_EVENTS = 50_000'],
      test: ['unit/host/replayer/exactness.test.ts', 'a checkpoint is due every 5,000 events'],
    },
    {
      rule: 'checkpoints are thinned beyond 256',
      edit: ['if (this.checkpoints.length <= CHECKPOINTS_MAX)', 'if (true)'],
      test: [
        'unit/host/replayer/replayer.test.ts',
        "a replayer's checkpoints stay bounded in number and close to every moment of a long run",
      ],
    },
  ],
  'src/host/thread/watchdog.ts': [
    {
      rule: 'a batch may take 20 seconds',
      edit: ['NODE_TIMEOUT_MS = 20_000', 'NODE_TIMEOUT_MS = 2_000'],
      test: [
        'unit/host/thread/node-server.test.ts',
        'the watchdog ends a node after 20 seconds for one batch, and neither sooner nor after the batch',
      ],
    },
    {
      rule: 'a batch may take no more than 20 seconds',
      edit: ['since >= NODE_TIMEOUT_MS', 'since >= 2 * NODE_TIMEOUT_MS'],
      test: [
        'unit/host/thread/node-server.test.ts',
        'the watchdog ends a node after 20 seconds for one batch, and neither sooner nor after the batch',
      ],
    },
    {
      rule: 'the watchdog forgets a finished batch',
      edit: ['promise.finally(() => this.waiting.delete(link))', 'promise'],
      test: [
        'unit/host/thread/node-server.test.ts',
        'the watchdog ends a node after 20 seconds for one batch, and neither sooner nor after the batch',
      ],
    },
  ],
  'src/host/thread/thread-nodes.ts': [
    {
      rule: 'a thread that ends in a batch is recorded as died',
      edit: [
        'if (outputs.length < window.batches.length) this.abandon(window, outputs);',
        'window.batches.length > outputs.length && (this.died.length = 0);',
      ],
      test: [
        'unit/host/thread/router-server.test.ts',
        'a node that times out on a batch is declared dead, and its late output is ignored',
      ],
    },
    {
      rule: 'a thread that ends by itself is recorded as died',
      edit: ['this.died.push(link);', ''],
      test: [
        'unit/host/thread/router-server.test.ts',
        'a node that reports a failure dies with its error, cut to 2,000 characters',
      ],
    },
  ],
  'src/host/thread/mailbox.ts': [
    {
      rule: "one exchange settles a batch's route",
      edit: ['if (!this.compareAndSwap(BATCH, PARKED, GIVEN))', 'if (!Atomics.store(this.cells, BATCH, GIVEN))'],
      test: [
        'unit/host/thread/node-server.test.ts',
        'a batch goes by port if the node leaves while the router writes it',
      ],
    },
    {
      rule: "one exchange settles an output's route",
      edit: ['if (!this.compareAndSwap(OUTPUT, AWAITED, state))', 'if (!Atomics.store(this.cells, OUTPUT, state))'],
      test: [
        'unit/host/thread/node-server.test.ts',
        'an output goes by port if the router leaves while the node writes it',
      ],
    },
  ],
  'src/simulator/program/live-node.ts': [
    {
      rule: 'after a fork, a process gets the earlier inputs',
      edit: ['while (this.fed < count &&', 'while (false &&'],
      test: [
        'unit/protocols/program/replies.test.ts',
        'after a fork, a new process first gets the inputs of the old one',
      ],
    },
    {
      rule: 'after a fork, a process must repeat its answers',
      edit: ['if (recorded !== undefined) this.compare(input, recorded, answer);', ''],
      test: [
        'unit/protocols/program/replay.test.ts',
        'a lock-step program that answers differently after a fork is not exact',
      ],
    },
    {
      rule: 'a second process must give the same answers',
      edit: ['if (this.twin !== null && this.error === null)', 'if (false && this.error === null)'],
      test: [
        'unit/protocols/program/replay.test.ts',
        'if a lock-step program answers differently in two runs, the first differing line is reported',
      ],
    },
  ],
  'electron/main/files/document.ts': [
    {
      rule: 'an edit is acknowledged once it is journalled',
      edit: ['await this.syncJournal();', 'void this.syncJournal();'],
      test: ['unit/electron/main/files/document.test.ts', 'an edit is acknowledged only once it is journalled'],
    },
    {
      rule: 'closing refuses new edits',
      edit: ['if (this.isClosed) throw this.#closedError();', ''],
      test: ['unit/electron/main/files/document.test.ts', 'closing refuses new edits'],
    },
    {
      rule: 'closing waits for pending edits',
      edit: ['await Promise.race([Promise.allSettled(this.#inProgress), late]);', ''],
      test: [
        'unit/electron/main/files/document.test.ts',
        'closing waits for a pending edit, which is acknowledged after the last write',
      ],
    },
    {
      rule: 'an edit during closing waits for the last write',
      edit: ['await this.#closing;', ''],
      test: [
        'unit/electron/main/files/document.test.ts',
        'closing waits for a pending edit, which is acknowledged after the last write',
      ],
    },
  ],
  'src/host/session-journal.ts': [
    {
      rule: 'the journal syncs a command',
      edit: ['await this.#handle!.datasync();', ''],
      test: ['unit/host/session-journal.test.ts', 'an append resolves only after the file is synced'],
    },
    {
      rule: 'the journal waits for the sync',
      edit: ['await this.#handle!.datasync();', 'void this.#handle!.datasync();'],
      test: ['unit/host/session-journal.test.ts', 'an append resolves only after the file is synced'],
    },
  ],
  'src/api/test-program.ts': [
    {
      rule: 'the library imports nothing from the command line',
      edit: ['export async function testProgram', "import '#cli/main.ts'; export async function testProgram"],
      test: ['tidy/import-layers.test.ts', 'every source file imports only from its allowed layers'],
    },
  ],
  'renderer/lib/throttle.ts': [
    {
      rule: 'the window imports nothing that needs Node',
      edit: ['const GRACE_MS', "import '#host/frames.ts'; const GRACE_MS"],
      test: ['tidy/import-layers.test.ts', 'every source file imports only from its allowed layers'],
    },
    {
      rule: 'text updates share one clock',
      edit: ['for (const [other, at] of waiting) if (at <= now) other();', ''],
      test: ['component/in-step.test.ts', 'throttled writers flush together, and write no value twice'],
    },
    {
      rule: 'text is written once per period',
      edit: ['if (period === 0 || due <= now)', 'if (true)'],
      test: [
        'component/in-step.test.ts',
        'a throttled writer writes the first value at once, then once per period, and always the last',
      ],
    },
  ],
  'src/host/frames.ts': [
    {
      rule: 'a window that falls behind gets a snapshot',
      edit: ['this.behind || waiting > FRAME_EVENTS_MAX)', 'this.behind)'],
      test: ['unit/host/frames.test.ts', 'a frame with too many events becomes a snapshot with the latest ones'],
    },
  ],
  'src/check/recheck.ts': [
    {
      rule: 'a released run is rechecked',
      edit: ['if (run.engine >= ENGINE_ALL_VIOLATIONS', 'if (true'],
      test: ['unit/check/recheck.test.ts', 'a recheck finds the violations that a released engine left out'],
    },
    {
      rule: 'a recheck reports all violations of a step',
      edit: ['from?.monitor, true)', 'from?.monitor, false)'],
      test: ['unit/check/recheck.test.ts', 'a recheck finds the violations that a released engine left out'],
    },
    {
      rule: 'a new run is not rechecked',
      edit: ['if (run.engine >= ENGINE_ALL_VIOLATIONS', 'if (false'],
      test: ['unit/check/recheck.test.ts', 'neither a new run nor that of a program is rechecked'],
    },
    {
      rule: "a program's run is not rechecked",
      edit: ['|| protocol.name === PROGRAM', ''],
      test: ['unit/check/recheck.test.ts', 'neither a new run nor that of a program is rechecked'],
    },
    {
      rule: 'the oldest engines are rechecked by their own rules',
      edit: ['run.engine < ENGINE_LOG_RULES ?', 'false ?'],
      test: ['unit/check/recheck.test.ts', 'the oldest engines are rechecked by their own rules'],
    },
    {
      rule: "later engines are rechecked by today's rules",
      edit: ['run.engine < ENGINE_LOG_RULES ?', 'true ?'],
      test: [
        'unit/scenario/textbook-questions.test.ts',
        'a vote that came after a promise is not blamed on that promise',
      ],
    },
    {
      rule: 'a recorded violation keeps its event number',
      edit: ['same?.at === one.at ?', 'false ?'],
      test: ['unit/check/recheck.test.ts', 'a recorded violation is listed once, with its event number'],
    },
    {
      rule: 'a recorded violation is listed once',
      edit: ['!keys.has(violationKey(one))', 'true'],
      test: ['unit/check/recheck.test.ts', 'a recorded violation is listed once, with its event number'],
    },
    {
      rule: 'an unconfirmed violation stays',
      edit: ['all: [...found, ...unconfirmed]', 'all: [...found]'],
      test: ['unit/check/recheck.test.ts', 'a recorded violation stays, even if the recheck does not find it'],
    },
    {
      rule: 'a recheck resumes with its findings',
      edit: ['from?.found ?? []', '[]'],
      test: ['unit/check/recheck.test.ts', 'a recheck resumes from any event'],
    },
    {
      rule: "a recheck resumes with its checks' state",
      edit: ['protocol, from?.monitor', 'protocol, undefined'],
      test: ['unit/check/recheck.test.ts', 'a recheck resumes from any event'],
    },
  ],
  'src/headless/run/report.ts': [
    {
      rule: 'a summary lists rechecked violations',
      edit: ['this.#recheck?.take(event);', ''],
      test: [
        'unit/scenario/textbook-questions.test.ts',
        'a vote that breaks P1a and chooses a second value violates both checks, the cause first',
      ],
    },
  ],
  'src/scenario/expect.ts': [
    {
      rule: 'expectations see rechecked violations',
      edit: ['if (this.recheck === null) return', 'if (true) return'],
      test: [
        'unit/scenario/textbook-questions.test.ts',
        'a vote that breaks P1a and chooses a second value violates both checks, the cause first',
      ],
    },
  ],
  'electron/main/run/run-tree.ts': [
    {
      rule: 'undo is a fork',
      edit: ['void branches.fork(wanted.run, wanted.end)', '{}'],
      test: ['unit/electron/main/run/run-tree.test.ts', 'undoing a command continues the run from just before it'],
    },
  ],
  'electron/main/run/session.ts': [
    {
      rule: 'the run never waits for the replayer',
      edit: ['replayer.load(begun.run,', 'await replayer.load(begun.run,'],
      test: ['unit/electron/main/run/late-start.test.ts', 'a run never waits for its replayer'],
    },
    {
      rule: 'a tree of branches has one replayer',
      edit: [
        'const { replayer } = this; const judge',
        'const replayer = this.#engine.startReplayer(true); const judge',
      ],
      test: [
        'unit/electron/main/run/run-tree.test.ts',
        'the branches of a tree share one replayer, and another run gets its own',
      ],
    },
  ],
  'src/experiments/compare/run/cluster-group.ts': [
    {
      rule: 'compared clusters reach the same time',
      edit: [
        'for (const one of this.clusters) one.runUntil(at);',
        'this.clusters.forEach((one, i) => one.runUntil(at - i));',
      ],
      test: [
        'unit/experiments/compare/live.test.ts',
        'a fault hits all clusters at the same virtual time, and every run replays to its digest',
      ],
    },
  ],
  'src/experiments/compare/run/live-comparison.ts': [
    {
      rule: 'a fault strikes all compared clusters',
      edit: ['if (!all || other === index)', 'if (true)'],
      test: [
        'unit/experiments/compare/live.test.ts',
        'a fault hits all clusters at the same virtual time, and every run replays to its digest',
      ],
    },
    {
      rule: 'a fault strikes compared clusters at once',
      edit: ['if (own !== null)', 'follower.runUntil(shown.now + 1); if (own !== null)'],
      test: [
        'unit/experiments/compare/live.test.ts',
        'a fault hits all clusters at the same virtual time, and every run replays to its digest',
      ],
    },
    {
      rule: 'a command for one cluster spares the others',
      edit: ['if (!all || other === index)', 'if (other === index)'],
      test: [
        'unit/experiments/compare/live.test.ts',
        'a command for one cluster affects only that one, and a refused command affects none',
      ],
    },
    {
      rule: 'a fault in the past strikes all clusters there',
      edit: [
        'const { shown } = this; const before',
        'const { shown } = this; shown.clusters[0].runUntil(shown.now + 1); const before',
      ],
      test: [
        'unit/experiments/compare/past.test.ts',
        'a command in the past forks all clusters, and undo restores the previous future',
      ],
    },
  ],
  'src/experiments/compare/run/mirror-command.ts': [
    {
      rule: "a fault of the leader strikes each cluster's own",
      edit: ["if ('leader' in command &&", 'if (false &&'],
      test: ['unit/experiments/compare/live.test.ts', 'a fault of the leader strikes the own leader of each cluster'],
    },
  ],
  'src/host/program/probe.ts': [
    {
      rule: 'the probe builds a lab',
      edit: ['await buildIfLab(options);', ''],
      test: ['unit/host/go-lab/overlay.test.ts', 'the probe builds a lab'],
    },
  ],
  'src/host/go-lab/overlay.ts': [
    {
      rule: "the overlay hides the course's labrpc",
      edit: ['overlay[path] = null', 'void path'],
      test: [
        'unit/host/go-lab/go-lab.test.ts',
        "the overlay hides the tester, and keeps the Persister, a student's config.go and their language version",
      ],
    },
    {
      rule: "the overlay adds Synod's labrpc",
      edit: ['of Object.entries(adapter)', 'of []'],
      test: ['unit/host/go-lab/overlay.test.ts', 'a lab is built with Synod’s clock and labrpc'],
    },
    {
      rule: 'the overlay hides the tester',
      edit: ['overlay[file.path] = remnantOf(file)', 'void file'],
      test: [
        'unit/host/go-lab/go-lab.test.ts',
        "the overlay hides the tester, and keeps the Persister, a student's config.go and their language version",
      ],
    },
    {
      rule: 'the overlay keeps the Persister',
      edit: ["!file.code.includes('func MakePersister(')", 'true'],
      test: [
        'unit/host/go-lab/go-lab.test.ts',
        "the overlay hides the tester, and keeps the Persister, a student's config.go and their language version",
      ],
    },
  ],
  'src/host/go-lab/runtime.ts': [
    {
      rule: 'the overlay replaces the clock',
      edit: ["{ [join(folder, 'time_fake.go')]: clock }", '{}'],
      test: ['unit/host/go-lab/overlay.test.ts', 'the overlay takes control of %s'],
    },
    {
      rule: 'the overlay fixes the choice of a select',
      edit: ["'uint32(synodRand() % uint64($1))'", "'$&'"],
      test: ['unit/host/go-lab/overlay.test.ts', 'the overlay takes control of %s'],
    },
    {
      rule: 'the overlay fixes the order of maps',
      edit: ['return synodRand()', ''],
      test: ['unit/host/go-lab/overlay.test.ts', 'the overlay takes control of %s'],
    },
    {
      rule: 'the overlay fixes the keys of the hash function',
      edit: ["'$1([32]byte{1})'", "'$&'"],
      test: ['unit/host/go-lab/overlay.test.ts', 'the overlay takes control of %s'],
    },
    {
      rule: 'the overlay stops preemption',
      edit: ['return synodMonitor()', ''],
      test: ['unit/host/go-lab/overlay.test.ts', 'the overlay takes control of %s'],
    },
    {
      rule: 'the overlay stops the scavenger',
      edit: ['{ return };', '{};'],
      test: ['unit/host/go-lab/overlay.test.ts', 'the overlay takes control of %s'],
    },
    {
      rule: 'edits of one file of the runtime add up',
      edit: ['overlay[path] ?? (existsSync', '(existsSync'],
      test: ['unit/host/go-lab/overlay.test.ts', 'the overlay takes control of %s'],
    },
    {
      rule: 'lock-step needs every edit of the runtime',
      edit: ['if (!find.test(text)) return null;', ''],
      test: [
        'unit/host/go-lab/overlay.test.ts',
        'a lab runs in wall-clock time, with a warning, if one edit does not fit the runtime',
      ],
    },
  ],
  'src/host/go-lab/build.ts': [
    {
      rule: "a lab is built with the runtime's overlay",
      edit: ["''), ...runtime }", "''), }"],
      test: ['unit/host/go-lab/overlay.test.ts', 'a lab is built with Synod’s clock and labrpc'],
    },
    {
      rule: "a lab is built with Go's fake time",
      edit: ['}, tags))', "}, ''))"],
      test: ['unit/host/go-lab/overlay.test.ts', 'a lab is built with Synod’s clock and labrpc'],
    },
    {
      rule: 'a fallback to wall-clock time is told',
      edit: ["if (notice !== '')", 'if (false)'],
      test: [
        'unit/host/go-lab/overlay.test.ts',
        'a lab runs in wall-clock time, with a warning, if one edit does not fit the runtime',
      ],
    },
  ],
  'src/engine/cluster/events/frames.ts': [
    {
      rule: 'packets glide up to 2× speed',
      edit: ['speed > 2', 'speed >= 2'],
      test: ['unit/host/frames.test.ts', 'packets glide up to twice the usual speed, above which a run is fast'],
    },
  ],
  'renderer/stage/nodes/plate.css': [
    {
      rule: 'the window observes no intersections',
      edit: [
        'white-space: nowrap; pointer-events: none;',
        'white-space: nowrap; pointer-events: none; content-visibility: auto;',
      ],
      test: [
        'tidy/window.test.ts',
        'nothing observes intersections, which would cost a page frame for each move of a packet',
      ],
    },
  ],
  'renderer/App.vue': [
    {
      rule: 'only the stage loads before the first paint',
      edit: [
        "const RecoveryCard = onDemand(() => import('./dialogs/RecoveryCard.vue'));",
        "import RecoveryCard from './dialogs/RecoveryCard.vue';",
      ],
      test: ['tidy/window.test.ts', 'only the stage loads before the first paint'],
    },
  ],
  'renderer/dialogs/OpenDialog.vue': [
    {
      rule: 'a dialog loads when it is shown',
      edit: [
        "const LabDialog = onDemand(() => import('../panels/lab/LabDialog.vue'));",
        "import LabDialog from '../panels/lab/LabDialog.vue';",
      ],
      test: ['tidy/window.test.ts', 'the other panels and dialogs load only when they are shown'],
    },
  ],
  'renderer/panels/lower/LowerPanel.vue': [
    {
      rule: 'a panel loads when it is shown',
      edit: [
        "const LogPanel = onDemand(() => import('../log/LogPanel.vue'));",
        "import LogPanel from '../log/LogPanel.vue';",
      ],
      test: ['tidy/window.test.ts', 'the other panels and dialogs load only when they are shown'],
    },
  ],
  'electron/main/launch/compile-cache.ts': [
    {
      rule: 'threads use the compile cache',
      edit: ['process.env.NODE_COMPILE_CACHE = folder;', ''],
      test: [
        'unit/electron/main/launch/compile-cache.test.ts',
        'the compile cache is kept for the same program and cleared for another',
      ],
    },
  ],
  'src/host/thread/spares.ts': [
    {
      rule: 'a spare thread is used',
      edit: ['const [worker = start(options)] = pool.idle;', 'const [worker = start(options)] = [];'],
      test: [
        'unit/host/thread/spares.test.ts',
        'the spare thread pool passes on worker data, keeps kinds apart and ends only unused spares',
      ],
    },
  ],
  'renderer/compare/cluster-app.ts': [
    {
      rule: 'stores belong to a run',
      edit: ['useRun(pinia)', 'useRun()'],
      test: ['tidy/stores.test.ts', 'no code falls back on the global Pinia'],
    },
  ],
  'electron/main/files/files.ts': [
    {
      rule: "a scenario is saved from the request's document",
      edit: ['extras } = await document.contents()', 'extras } = await this.#service.document.contents()'],
      test: ['unit/electron/main/files/files.test.ts', 'a request keeps its document while the dialog is open: %s'],
    },
    {
      rule: "an export is made from the request's document",
      edit: ['tree } = await document.contents()', 'tree } = await this.#service.document.contents()'],
      test: ['unit/electron/main/files/files.test.ts', 'a request keeps its document while the dialog is open: %s'],
    },
  ],
  'src/kit/face/claim.ts': [
    {
      rule: 'a phrase carries its claim',
      edit: ['claims: [{ ...claim, type } as Claim]', 'claims: []'],
      test: ['unit/kit/face/claim.test.ts', 'a sentence carries the claim of each of its phrases'],
    },
    {
      rule: 'a sentence carries the claims of its parts',
      edit: ['? [] : part.claims', '? [] : []'],
      test: ['unit/kit/face/claim.test.ts', 'a sentence carries the claim of each of its phrases'],
    },
  ],
  'src/view/model/chosen.ts': [
    {
      rule: 'a claim about who knows a value is verified',
      edit: ["extent: others.length === 0 ? 'all'", "extent: true ? 'all'"],
      test: ['property/claims.property.test.ts', 'every claim holds in %s'],
    },
  ],
  'src/engine/cluster/given.ts': [
    {
      rule: 'the header keeps a given state as written',
      edit: ['{ given: state }', '{ given: read(header).complete }'],
      test: [
        'unit/scenario/given.test.ts',
        'the header keeps a given state as written, without the fields that were left out',
      ],
    },
  ],
  'electron/main/run/engine.ts': [
    {
      rule: 'the stage is drawn before the run starts',
      edit: ['...(seen && { after: seen }),', ''],
      test: ['unit/electron/main/run/late-start.test.ts', 'the run starts only after the stage is drawn'],
    },
    {
      rule: 'the stage is drawn before the replayer starts',
      edit: ['...(!soon && { after: parts.settled })', ''],
      test: ['unit/electron/main/run/late-start.test.ts', 'the replayer starts only after the window has settled'],
    },
  ],
  'electron/main/run/run-document.ts': [
    {
      rule: 'the stage is drawn before the autosave starts',
      edit: ['tell, engine.settled)', 'tell, Promise.resolve())'],
      test: ['unit/electron/main/run/late-start.test.ts', 'the autosave starts only after the window has settled'],
    },
  ],
  'build/bundle.mjs': [
    {
      rule: 'bundles are ASCII',
      edit: ['proxySupport, asciiOnly,', 'proxySupport,'],
      test: ['unit/build/bundle.test.ts', 'a bundle is ASCII, and its text keeps its characters'],
    },
  ],
};
