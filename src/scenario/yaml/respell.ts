/**
 * Normalises a scenario's names, booleans and numbers in place, keeping line numbers. The JSON Schema supplies the
 * allowed words, so new fields and faults need no entry here.
 */
import { isMap, isScalar, isSeq } from 'yaml';
import { matchProtocol, protocols } from '#protocols/kits.ts';
import { kebabCase, matchName, parseCount, parseDecimal, parseSwitch } from '#util/spelling.ts';
import { alternatives, configShapes, rootShape } from './shapes.ts';
import type { SchemaShape } from './shorthands.ts';
import { TEXT_FIELDS } from './source-text.ts';

/** Fields left unchanged: free text, sentences with their own parser, and another system's names. */
const VERBATIM = new Set([
  ...TEXT_FIELDS,
  'answers',
  'when',
  'after',
  'expect',
  'vary',
  'measure',
  'goal',
  'explanation',
  'native',
  'trace',
  'step',
  'names',
]);

/**
 * @param node a YAML node: the whole scenario, or the value of `field`
 * @param allowed the JSON Schemas that apply to the node; empty if only the protocol knows its shape, as inside a
 * request
 */
export function respell(
  node: unknown,
  field = '',
  allowed: readonly SchemaShape[] = field === '' ? [rootShape()] : [],
): void {
  // A note's answers are plain text, but a lesson step's answers have fields.
  const hasFields = isMap(node) || (isSeq(node) && node.items.some(isMap));
  if (VERBATIM.has(field) && !(field === 'answers' && hasFields)) return;
  const shapes = (field === 'config' ? configShapes() : allowed).flatMap((shape) => alternatives(shape));
  if (isScalar(node)) node.value = canonical(node.value, field, shapes);
  else if (isSeq(node)) {
    const items = shapes.flatMap((shape) => shape.items ?? []);
    for (const item of node.items) respell(item, field, items);
  } else if (isMap(node)) {
    const members = shapes.flatMap(({ properties = {} }) => Object.entries(properties));
    const names = [...new Set(members.map(([name]) => name))];
    const isOpen = shapes.every(({ additionalProperties }) => additionalProperties !== false);
    for (const { key, value } of node.items) {
      if (!isScalar(key) || typeof key.value !== 'string') continue;
      const name =
        matchName(key.value, names) ?? (isOpen ? key.value.toLowerCase().replace(/[ _-](?=\d)/, '') : undefined);
      if (name === undefined) continue;
      key.value = name;
      respell(
        value,
        name,
        members.flatMap(([member, shape]) => (member === name ? [shape] : [])),
      );
    }
  }
}

function canonical(value: unknown, field: string, shapes: readonly SchemaShape[]): unknown {
  const takes = (type: string): boolean => shapes.some((shape) => shape.type === type);
  const words = [...shapes.flatMap((shape) => shape.enum ?? [shape.const]), ...choicesOf(field)].filter(
    (word) => typeof word === 'string',
  );
  const isOn = parseSwitch(String(value));
  if (isOn !== null && takes('boolean')) return isOn;
  const switchWord = isOn === null ? undefined : words.find((word) => parseSwitch(word) === isOn);
  if (switchWord !== undefined || typeof value !== 'string') return switchWord ?? value;
  if (field === 'protocol' || field === 'compare') return matchProtocol(value) ?? value;
  const word = matchName(value, [...words, 'leader', 'the leader', 'follower']);
  if (word !== undefined) return word;
  const actor = /^(?:n|node|server|(c|client))[\s_-]?(\d+)$/i.exec(value.trim());
  if (actor !== null) return `${actor[1] === undefined ? 'n' : 'c'}${actor[2]}`;
  const number = takes('integer') && !takes('string') ? parseCount(value) : parseDecimal(value);
  return number ?? (field === 'type' && words.length === 0 ? kebabCase(value) : value);
}

function choicesOf(field: string): string[] {
  return protocols
    .flatMap(({ settings = [] }) => settings.map(({ fields }) => fields[field]))
    .flatMap((setting) => (setting?.type === 'choice' ? setting.choices.map(({ value }) => value) : []));
}
