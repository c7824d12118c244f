/**
 * Finds the lack of evidence that a file shows before it is played, so that a slip is reported at once and with its line.
 * This is only advice: the user may still supply what is missing, and the run decides the verdict.
 */
import { looksSame } from '#cluster/world/same-text.ts';
import { isClient, nameOf } from '#protocols/kit/protocol.ts';
import { protocolNamed } from '#protocols/kits.ts';
import { sortOf } from '#protocols/log-service/command.ts';
import { parseValue } from '#protocols/log-service/text.ts';
import { nodesNamedIn, type Expectation } from '../expectations/expectations.ts';
import type { Scenario } from '../schema.ts';
import { whyNobodyCan } from './actors.ts';
import { FIXED_RESULT, isEntryText, proposalIn, whyUnproposed, whyUnwritten } from './values.ts';

/** The values that the clients' own load writes. */
const LOAD_VALUE = /^(?:c[\d.]+-)?[\d.]+$/;

/** Returns the rest of a sentence about the expectation, or `null` if the run may give it something to judge. */
export function predictMissingEvidence(expectation: Expectation, scenario: Scenario): string | null {
  const { subject } = expectation;
  const isLimit = subject.type === 'occurs' && subject.min === 0;
  const why = whyFutile(expectation, scenario);
  return why === null ? null : `${isLimit ? 'tests nothing' : 'cannot be met'}, because ${why}`;
}

function whyFutile(expectation: Expectation, scenario: Scenario): string | null {
  const protocol = protocolNamed(scenario.protocol);
  const commands = scenario.commands.map(({ command }) => command);
  const has = (...types: string[]): boolean => commands.some(({ type }) => types.includes(type));
  const mayGrow = protocol.membership && (has('add', 'retire', 'step') || scenario.trace !== undefined);
  const servers = mayGrow ? Infinity : scenario.nodes;
  const absent = nodesNamedIn(expectation).find((node) => !isClient(node) && node > servers);
  if (absent !== undefined) return `there is no ${nameOf(absent)}, and no command adds it`;
  const { subject } = expectation;
  if (subject.type !== 'occurs' || subject.min > 0 || subject.max === null) return null;
  const { pattern, max } = subject;
  const config = has('configure') || mayGrow ? null : scenario.config;
  const why = whyNobodyCan(pattern, max + 1, { protocol, servers, config });
  // A program may answer and commit anything.
  if (why !== null || scenario.program !== undefined) return why;
  const inputs = [scenario.given, scenario.trace, commands];
  if (pattern.type === 'answered' && pattern.result !== null && !FIXED_RESULT.test(pattern.result)) {
    const value = parseValue(pattern.result) ?? pattern.result;
    return LOAD_VALUE.test(value) || mentions(inputs, value) ? null : whyUnwritten(value, valuesIn(inputs));
  }
  if (!('value' in pattern) || pattern.value === null) return null;
  const { value } = pattern;
  if (protocol.propose === null) {
    const mayOccur = sortOf(value) !== 'command' || isEntryText(value) || mentions(inputs, value);
    return mayOccur ? null : whyUnproposed(value, protocol, []);
  }
  const proposal = proposalIn(value, protocol);
  // The built-in client, and a `propose` without a value, make up their own values.
  const invents =
    scenario.client.enabled || has('client') || commands.some((one) => one.type === 'propose' && !one.value);
  if (proposal !== undefined && (invents || mentions(inputs, proposal))) return null;
  return whyUnproposed(value, protocol, valuesIn(inputs));
}

/** Whether the data has this value. It may be part of a longer text, such as `put x = 1`. */
function mentions(data: unknown, value: string): boolean {
  if (typeof data === 'object' && data !== null) return Object.values(data).some((one) => mentions(one, value));
  const text = String(data);
  if (/[\s"=@]/.test(value) && text.includes(value)) return true;
  return [text, ...text.split(/[\s"=@]+/)].some((part) => looksSame(part, value));
}

function valuesIn(data: unknown): string[] {
  if (typeof data !== 'object' || data === null) return [];
  return 'value' in data && typeof data.value === 'string' ? [data.value] : Object.values(data).flatMap(valuesIn);
}
