import type { SearchRequest, SearchModel, ObservedOutput } from '#protocols/kit/proofs/model.ts';
import type { NodeId } from '#protocols/kit/protocol.ts';
import { canonical, renamed, type Renaming } from '#protocols/kit/proofs/renaming.ts';
import { encodeMessage, type NodeCore, type StepInput } from './steps.ts';

export type SearchLabel =
  | ObservedOutput
  | { readonly type: 'timer'; readonly name: string }
  | { readonly type: 'request'; readonly ask: SearchRequest }
  /** The connection to `peer` breaks. */
  | { readonly type: 'broken'; readonly peer: NodeId }
  | { readonly type: 'crash' }
  | { readonly type: 'start' };

export interface Labelled {
  readonly model: SearchModel;
  readonly labels: readonly SearchLabel[];
}

export function labelInput(label: SearchLabel): StepInput {
  switch (label.type) {
    case 'message':
    case 'timer':
    case 'request':
    case 'broken':
      return label;
    case 'crash':
    case 'start':
      return { type: label.type };
    default:
      throw new Error(`a label of type ${label.type} is not an input`);
  }
}

export function labelText(label: SearchLabel, { words }: SearchModel): string {
  switch (label.type) {
    case 'message':
      return `${label.from}>${label.to} ${label.kind} ${label.body.join()}${label.open ? '' : ' gone'}`;
    case 'request':
      return `request ${label.ask.value}`;
    default:
      return canonical(label, words);
  }
}

export function renamedCore(core: NodeCore, model: SearchModel, renaming: Renaming): NodeCore {
  const state = renamed(core.state, model.words, renaming);
  return { ...core, node: renaming.nodes[core.node]!, state, disk: model.renamedDisk(core.disk, renaming) };
}

export function renamedSaying(
  saying: ObservedOutput,
  { protocol, words }: SearchModel,
  renaming: Renaming,
): ObservedOutput {
  const fresh = renamed(saying, words, renaming);
  if (fresh.type !== 'message') return fresh;
  return { ...fresh, body: encodeMessage(protocol, fresh.message) };
}
