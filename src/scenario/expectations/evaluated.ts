import { LINEARIZABILITY } from '#cluster/checks/linearizability/check.ts';
import type { Pattern } from '#cluster/script/patterns.ts';
import type { AnyProtocol } from '#protocols/kit/protocol.ts';
import { checkNames } from '#protocols/proofs.ts';
import type { Expectation } from './expectations.ts';

/** Returns why the expectation cannot be evaluated, or null if it can. */
export function whyNotEvaluated(
  { subject, after }: Expectation,
  protocol: AnyProtocol,
  clients: number,
  notRun: readonly string[] = [],
): string | null {
  const patterns = [
    ...(subject.type === 'occurs' ? [subject.pattern] : []),
    ...(after === null ? [] : [after.pattern]),
  ];
  for (const pattern of patterns) {
    if (pattern.type === 'violated' && pattern.check !== null && notRun.includes(pattern.check))
      return `the check ${pattern.check} is not run`;
    const why = whyNever(pattern, protocol, clients);
    if (why !== null) return why;
  }
  return null;
}

function whyNever(pattern: Pattern, protocol: AnyProtocol, clients: number): string | null {
  const { title, name, membership, leaders, messages } = protocol;
  switch (pattern.type) {
    case 'violated': {
      const names = [...checkNames(name), ...(protocol.clients > 0 ? [LINEARIZABILITY] : [])];
      return pattern.check === null || names.includes(pattern.check)
        ? null
        : `there is no check "${pattern.check}" in ${title}`;
    }
    case 'joins':
    case 'leaves':
      return membership ? null : `${title} cannot change its members`;
    case 'answered':
      return clients > 0 ? null : 'the run has no clients';
    case 'applies':
      return protocol.clients > 0 ? null : `${title} has no log to apply`;
    case 'leads':
    case 'leader-changes':
      return leaders || messages.some(({ family }) => family === 'phase2') ? null : `${title} has no leader`;
    case 'refused':
      return messages.some(({ family }) => family === 'refuse') ? null : `${title} has no message that refuses`;
    default:
      return null;
  }
}
