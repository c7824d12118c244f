/** Reads the option `--roles`, for the command line, the window's launch and the library alike. */
import { nodeCountOf, roleCountsProblem, type RoleCounts } from '#protocols/kit/separate-roles.ts';
import { kitNamed, kits } from '#protocols/kits.ts';
import { pluralOf } from '#util/plural.ts';
import { didYouMean } from '#util/spelling.ts';

/** One role and its number: `acceptors=3` or `3 acceptors`. */
const PART = /^(?:(\p{L}+)\s*[=:]\s*(\d+)|(\d+)\s*(\p{L}+))$/u;

type Reading = { readonly counts: RoleCounts | null; readonly problem?: never } | { readonly problem: string };

/**
 * The counts are `null` if every node has all roles. A role that is left out keeps its usual number.
 * @param nodes the value of `--nodes`, if it was given
 * @param flag writes the name of an option as the caller knows it
 */
export function readRolesOption(
  text: string,
  protocol: string,
  nodes?: number | null,
  flag = (name: string) => `--${name}`,
): Reading {
  const { separateRoles, machine } = kitNamed(protocol);
  if (separateRoles === undefined) {
    const able = kits.filter((kit) => kit.separateRoles).map((kit) => `${flag('protocol')} ${kit.machine.name}`);
    return { problem: `${flag('roles')} needs ${able.join(' or ')}: the roles of ${machine.title} cannot be chosen` };
  }
  const { usual } = separateRoles;
  const typed = text.trim().toLowerCase();
  if (typed === 'all') return { counts: null };
  const roles = Object.keys(usual);
  const given: Record<string, number> = {};
  for (const part of typed === 'separate' ? [] : typed.split(/\s*,\s*(?:and\s+)?|\s+and\s+/)) {
    const [, before, after, count = after, word = before] = PART.exec(part) ?? [];
    if (word === undefined) {
      const example = roles.map((role) => `${pluralOf(role)}=${usual[role]}`).join(',');
      const hint = didYouMean(typed, ['all', 'separate']);
      return {
        problem: `${flag('roles')} must be all, separate or numbers such as ${example}, not ${JSON.stringify(text)}${hint}`,
      };
    }
    const role = roles.find((one) => one === word || pluralOf(one) === word);
    if (role === undefined)
      return {
        problem: `${flag('roles')}: ${JSON.stringify(word)} is not a role; there are ${roles.map(pluralOf).join(', ')}`,
      };
    if (role in given) return { problem: `${flag('roles')} gives the number of ${pluralOf(role)} twice` };
    given[role] = Number(count);
  }
  const counts = { ...usual, ...given };
  const problem = roleCountsProblem(counts);
  const stated = roles.map((role) => `${pluralOf(role)}=${counts[role]}`).join(',');
  if (problem !== null) return { problem: `${flag('roles')} ${stated}: ${problem}` };
  if (nodes != null && nodes !== nodeCountOf(counts))
    return {
      problem: `${flag('nodes')} ${nodes} does not go with ${flag('roles')} ${stated}, which makes ${nodeCountOf(counts)} nodes: leave out ${flag('nodes')}`,
    };
  return { counts };
}
