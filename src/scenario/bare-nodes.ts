/** Finds the nodes that a file gives as a bare number which could also mean another node. */
import { numberDoubt } from '#engine/cluster/hand/names.ts';
import { votesForNodes, namesAtStart, namesIn, NESTING_FIELDS, NODE_FIELDS } from './names.ts';
import type { StepRemark } from './trace.ts';
import { isPlain, type Plain } from './units.ts';

/** In the other fields of nodes, a number outside a list is a count. */
const SINGLE_FIELDS = new Set(['node', 'beside', 'from', 'to', 'server', 'add', 'remove']);

export function bareNodeRemarks(file: Plain): StepRemark[] {
  const found: StepRemark[] = [];
  let names = namesIn(file) ?? [];
  const visit = (value: unknown, path: PropertyKey[], isNode: boolean): void => {
    if (Array.isArray(value)) value.forEach((one, at) => visit(one, [...path, at], isNode));
    else if (isPlain(value)) {
      for (const [key, inner] of Object.entries(value))
        if (NODE_FIELDS.has(key)) visit(inner, [...path, key], SINGLE_FIELDS.has(key) || Array.isArray(inner));
        else if (NESTING_FIELDS.has(key)) visit(inner, [...path, key], false);
    } else if (isNode) {
      const message = numberDoubt(String(value), names);
      if (message !== null) found.push({ path, message });
    }
  };
  visit(file, [], false);
  for (const [server, state] of Object.entries(isPlain(file.given) ? file.given : {})) {
    visit(server, ['given', server], true);
    for (const [key, value] of Object.entries(isPlain(state) && votesForNodes(file) ? state : {}))
      if (/^vote/i.test(key)) visit(value, ['given', server, key], true);
  }
  for (const [at, step] of (Array.isArray(file.steps) ? file.steps : []).entries()) {
    if (isPlain(step) && isPlain(step.start)) names = namesAtStart(step.start, file) ?? [];
    visit(step, ['steps', at], false);
  }
  return found;
}
