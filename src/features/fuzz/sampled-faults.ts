/**
 * The faults that the `basic` and `deep` fuzz plans pick from, which are those that engine version 3 had. Adding a
 * fault would change the runs that released seeds produce, so only the `full` plan picks newer faults
 * (full/newer-faults.ts).
 */
import { cutFaults, linkFaults, nodeFaults } from '#cluster/network/faults/registry.ts';
import { ENGINE_FIRST_KEPT, isKnownTo } from '#protocols/kit/engine.ts';

export const sampledLinkFaults = linkFaults.filter((fault) => isKnownTo(ENGINE_FIRST_KEPT, fault));
export const sampledNodeFaults = nodeFaults.filter((fault) => isKnownTo(ENGINE_FIRST_KEPT, fault));
export const sampledCutFaults = cutFaults.filter((fault) => isKnownTo(ENGINE_FIRST_KEPT, fault));
