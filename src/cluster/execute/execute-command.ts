import { changedConfig } from '#protocols/kit/config/change.ts';
import { nameOf, type NodeId } from '#protocols/kit/protocol.ts';
import { completeFault, conditionsOf, nodeFaultNamed } from '../network/faults/conditions.ts';
import { defaultsOf } from '../network/faults/fault.ts';
import { nodeFaults } from '../network/faults/registry.ts';
import { faceOf } from '#protocols/kits.ts';
import { withCommandErrors, CommandError } from '../commands/command-error.ts';
import type { Command } from '../commands/commands.ts';
import { whyNoProposal } from '../commands/no-proposal.ts';
import { crashNow, POWER_CUT_IS_IMMEDIATE } from './crash.ts';
import { executeOnNetwork, isNetworkCommand } from './network-commands.ts';
import { setConditions } from '../state/node-state.ts';
import { addServer, removeServer } from './population.ts';
import { retire, cancelRetirement } from './retire.ts';
import { isContested, reserve } from '../client/client-turn.ts';
import type { Cluster } from '../state/cluster.ts';
import { foundersOf } from '../setup/deployment.ts';
import { beginStep, enterByHand, leaveByHand } from './by-hand/hand.ts';
import { takeOutput, whyRefused } from '../commands/program-commands.ts';
import { cutOffRegion, failRegion, restoreRegion } from './region-commands.ts';
import { stop, STOP_STANDS_ALONE } from './stop.ts';

/** Applies a command to the run. @throws CommandError, leaving the run unchanged */
export function executeCommand(cluster: Cluster, command: Command): void {
  if (command.type === 'output') return takeOutput(cluster, command);
  if (isNetworkCommand(command)) return executeOnNetwork(cluster, command);
  const refusal = whyRefused(cluster.header, command);
  if (refusal !== null) throw new CommandError(refusal);
  const at = cluster.now;
  switch (command.type) {
    case 'by-hand':
      return command.on ? enterByHand(cluster) : leaveByHand(cluster);
    case 'step':
      return beginStep(cluster, command.step);
    case 'propose':
      return propose(cluster, command);
    case 'request': {
      const state = cluster.stateOf(command.node);
      if (!state.up) throw new CommandError(`${nameOf(command.node)} is down; restart it, or ask another`);
      cluster.ask(
        state,
        'you',
        withCommandErrors(() => cluster.protocol.request(command.request, cluster.header.engine)),
      );
      return;
    }
    case 'add':
      assertDynamicMembership(cluster);
      addServer(cluster, command.node, command.beside);
      return;
    case 'remove':
      assertDynamicMembership(cluster);
      return removeServer(cluster, command.node);
    case 'retire':
      assertDynamicMembership(cluster);
      if (command.cancel) cancelRetirement(cluster, command.node);
      else retire(cluster, command.node, command.replace);
      return;
    case 'crash': {
      const state = cluster.stateOf(command.node);
      if (!state.up) throw new CommandError(`${nameOf(command.node)} is down already`);
      if (command.orderly && (command.power || command.point !== 'now')) throw new CommandError(STOP_STANDS_ALONE);
      if (command.orderly) stop(cluster, state);
      else if (command.point === 'now') crashNow(cluster, state, command.power);
      else if (command.power) throw new CommandError(POWER_CUT_IS_IMMEDIATE);
      else state.armed = command.point;
      return;
    }
    case 'died': {
      const state = cluster.stateOf(command.node);
      if (state.up) cluster.bringDown(state, at, 'now', command.error, command.exception);
      return;
    }
    case 'restart': {
      const state = cluster.stateOf(command.node);
      if (state.stopping !== null)
        throw new CommandError(`${nameOf(command.node)} is still handing over; restart it later`);
      if (state.up) throw new CommandError(`${nameOf(command.node)} is up; crash it first`);
      cluster.bringUp(state, command.disk);
      return;
    }
    case 'fail-region':
      return failRegion(cluster, command.region, command.power);
    case 'cut-off-region':
      return cutOffRegion(cluster, command.region);
    case 'restore-region':
      return restoreRegion(cluster, command.region);
    case 'fault':
      return setFault(cluster, command.node, command.fault, command.settings);
    case 'fire': {
      const state = cluster.stateOf(command.node);
      if (!state.up) throw new CommandError(`${nameOf(command.node)} is down; it has no timers`);
      state.inputs.push({ type: 'fire', at, timer: command.timer });
      return;
    }
    case 'client': {
      const settings = { ...cluster.client.settings, ...command.settings };
      for (const node of settings.proposers) cluster.stateOf(node);
      if (settings.enabled && cluster.protocol.propose === null) {
        throw new CommandError(
          `in ${cluster.protocol.title} the clients are actors of the run: configure their load instead`,
        );
      }
      cluster.client.change(settings, at);
      cluster.log.write(at, { type: 'client', settings });
      return;
    }
    case 'configure': {
      const changed = changedConfig(
        cluster.protocol.settingTable,
        cluster.config,
        command.config,
        cluster.header.engine,
      );
      const config = withCommandErrors(() => cluster.protocol.config(changed, foundersOf(cluster.header)));
      const why = cluster.protocol.whyFixed?.(cluster.config, config) ?? null;
      if (why !== null) throw new CommandError(why);
      cluster.config = config;
      cluster.log.write(at, { type: 'configure', config });
      for (const state of cluster.nodeList) {
        if (state.up) cluster.ask(state, 'operator', cluster.protocol.configure(config));
      }
    }
  }
}

function propose(cluster: Cluster, command: Extract<Command, { type: 'propose' }>): void {
  const { node, value, slot: wanted, priority } = command;
  const { propose: requestOf } = cluster.protocol;
  if (requestOf === null) throw new CommandError(whyNoProposal(cluster.protocol, command)!);
  const state = cluster.stateOf(node);
  if (!state.up) throw new CommandError(`${nameOf(node)} is down; restart it, or ask another node`);
  const proposers = cluster.protocol.proposers(cluster.config, cluster.servers);
  if (!proposers.includes(node)) {
    throw new CommandError(
      `${nameOf(node)} is not a ${faceOf(cluster.protocol).words.proposer}; ask ${proposers.map(nameOf).join(', ')}`,
    );
  }
  let slot = wanted ?? cluster.slotNext;
  const isTaken = (one: number) => state.asked.has(one) || (priority && isContested(cluster, one));
  if (wanted === undefined) while (isTaken(slot)) slot++;
  const last = cluster.protocol.lastSlot?.(cluster.config) ?? Infinity;
  if (last === 0) throw new CommandError('the program proposes by itself, and takes no requests');
  if (wanted !== undefined && wanted > last)
    throw new CommandError(`the program knows no ${cluster.protocol.slotName} after ${last}`);
  slot = Math.min(slot, last);
  const request = cluster.ask(
    state,
    'you',
    withCommandErrors(() => requestOf(slot, value ?? cluster.client.nextWord(slot))),
  );
  state.asked.set(slot, request);
  if (priority) reserve(cluster, node, slot);
}

function assertDynamicMembership({ protocol }: Cluster): void {
  if (protocol.membership) return;
  throw new CommandError(`${protocol.title} cannot change its members while it runs`);
}

function setFault(cluster: Cluster, node: NodeId, name: string, given: unknown): void {
  const state = cluster.stateOf(node);
  const fault = nodeFaultNamed(name);
  if (fault === undefined) {
    throw new CommandError(
      `there is no fault ${name} of a node; there are ${nodeFaults.map((one) => one.name).join(', ')}`,
    );
  }
  const settings = withCommandErrors(() =>
    completeFault(fault, given, state.faults.get(name) ?? defaultsOf(fault, cluster.header.engine)),
  );
  if (fault.freeze !== undefined && !state.up)
    throw new CommandError(`${nameOf(node)} is down; only a running node can be frozen`);
  const at = cluster.now;
  state.faults.set(name, settings);
  const frozenUntil = fault.freeze === undefined ? 0 : at + fault.freeze(settings);
  setConditions(state, conditionsOf(Object.fromEntries(state.faults)), frozenUntil);
  cluster.log.write(at, { type: 'fault', node, fault: name, settings });
}
