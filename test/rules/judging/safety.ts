/** The steps by which a user's program is judged: whether it is safe. */
import type { RuleTable } from '../table.ts';

const LOCAL_READS = [
  'property/cluster/checks/local-reads.property.test.ts',
  'the verdict on a history with local reads is that of brute force',
] as const;

export const safety: RuleTable = {
  'src/protocols/program/lin-kv.ts': [
    {
      rule: 'an indefinite error may have taken effect',
      edit: ["DEFINITE.includes(code) ? 'did-not-happen' : 'indefinite'", "'did-not-happen'"],
      test: ['unit/protocols/program/replies.test.ts', 'the reply to a %s, %j, counts as %s'],
    },
    {
      rule: 'a definite error took no effect',
      edit: ["DEFINITE.includes(code) ? 'did-not-happen' : 'indefinite'", "'indefinite'"],
      test: ['unit/protocols/program/replies.test.ts', 'the reply to a %s, %j, counts as %s'],
    },
    {
      rule: "a missing key is a read's answer",
      edit: ["if (type === 'get' && code === KEY_MISSING)", 'if (false)'],
      test: ['unit/protocols/program/replies.test.ts', 'the reply to a %s, %j, counts as %s'],
    },
    {
      rule: "a failed comparison is a swap's answer",
      edit: ['code === KEY_MISSING || code === COMPARISON_FAILED', 'code === KEY_MISSING'],
      test: ['unit/protocols/program/replies.test.ts', 'the reply to a %s, %j, counts as %s'],
    },
    {
      rule: 'a reply of another type is no answer',
      edit: ['if (body.type !== expected)', 'if (false)'],
      test: ['unit/protocols/program/replies.test.ts', 'the reply to a %s, %j, counts as %s'],
    },
  ],
  'src/protocols/program/client.ts': [
    {
      rule: 'a late reply does not answer a later request',
      edit: ['pending === null || id !== sequence', 'pending === null'],
      test: ['unit/protocols/program/replies.test.ts', 'a late reply does not answer a later request'],
    },
    {
      rule: 'no value is written twice',
      edit: ['setup.clients.length + setup.node - CLIENT_FIRST + 1', 'setup.clients.length'],
      test: ['unit/protocols/program/replies.test.ts', 'no value is written twice, by any client'],
    },
  ],
  'src/cluster/checks/linearizability/model.ts': [
    {
      rule: 'a read must return the current value',
      edit: ["given.type === 'value' && given.value === result.value", "given.type === 'value'"],
      test: [
        'unit/cluster/checks/linearizability/linearizability.test.ts',
        'the checker gives the known verdict for model %s, linearizable %s: %s',
      ],
    },
    {
      rule: 'a failed swap must have found another value',
      edit: ["result.type === 'swapped' && !result.swapped;", "result.type === 'swapped';"],
      test: [
        'unit/cluster/checks/linearizability/linearizability.test.ts',
        'the checker gives the known verdict for model %s, linearizable %s: %s',
      ],
    },
  ],
  'src/cluster/checks/linearizability/log-order.ts': [
    {
      rule: "the log's order must keep real time",
      edit: ['if (places[index]! <= latest) return null;', ''],
      test: LOCAL_READS,
    },
    {
      rule: "a read in the log's order follows what its client knows",
      edit: ['(latestOf!.get(processOf(call)) ?? 0)', '0'],
      test: LOCAL_READS,
    },
  ],
  'src/cluster/checks/linearizability/pending.ts': [
    {
      rule: "a local read follows its client's earlier operations",
      edit: ['predecessorsIn(calls);', 'predecessorsIn([]);'],
      test: LOCAL_READS,
    },
    {
      rule: 'operations keep their order in real time',
      edit: ['return this.#calls[this.#byReturn.first]!.returned;', 'return Infinity;'],
      test: [
        'unit/cluster/checks/linearizability/linearizability.test.ts',
        'the checker gives the known verdict for model %s, linearizable %s: %s',
      ],
    },
  ],
  'src/cluster/checks/linearizability/check.ts': [
    {
      rule: 'an unanswered write may have taken effect',
      edit: ['call.result !== null || model.kindOf(call) !== null', 'call.result !== null'],
      test: [
        'unit/cluster/checks/linearizability/linearizability.test.ts',
        'the checker gives the known verdict for model %s, linearizable %s: %s',
      ],
    },
    {
      rule: 'every key is checked',
      edit: ['hopeless === undefined ? parts :', 'hopeless === undefined ? parts.slice(0, 1) :'],
      test: [
        'unit/cluster/checks/linearizability/linearizability.test.ts',
        'the checker orders the operations of every key',
      ],
    },
    {
      rule: 'a search that gives up is no pass',
      edit: ['if (open !== null)', 'if (false)'],
      test: [
        'unit/cluster/checks/linearizability/linearizability.test.ts',
        'the linearizability checker returns unknown at the state, memory or time limit',
      ],
    },
  ],
  'src/cluster/checks/linearizability/answered.ts': [
    {
      rule: 'a history without a success is no pass',
      edit: ['isProgram ? answered.succeeded', 'isProgram ? 1'],
      test: [
        'unit/session/terminal/program/outcome.test.ts',
        'a history without a success is no pass, although it is linearizable',
      ],
    },
    {
      rule: 'an undecided history is no pass',
      edit: ["verdict.type === 'unknown' ||", 'false ||'],
      test: ['unit/session/terminal/program/outcome.test.ts', 'an undecided history is no pass'],
    },
  ],
  'src/protocols/program/checks/invariants.ts': [
    {
      rule: 'two leaders of a term are found',
      edit: ["if (facts.protocol !== 'paxos')", 'if (false)'],
      test: ['unit/protocols/program/reports.test.ts', 'violate %s, also in a replay'],
    },
    {
      rule: 'a shortened log is found',
      edit: ['last < held.index', 'last < held.index - 1'],
      test: ['unit/protocols/program/reports.test.ts', 'violate %s, also in a replay'],
    },
    {
      rule: 'a replaced committed entry is found',
      edit: ['slot <= held.index;', 'slot < held.index;'],
      test: ['unit/protocols/program/reports.test.ts', 'violate %s, also in a replay'],
    },
    {
      rule: 'a loss in a restart is found',
      edit: ['if (hasRestarted && (facts.protocol', 'if (hasRestarted && (true || facts.protocol'],
      test: ['unit/protocols/program/reports.test.ts', 'violate %s, also in a replay'],
    },
    {
      rule: 'different values of one term and index are found',
      edit: ['if (earlier.value !== value)', 'if (false)'],
      test: ['unit/protocols/program/reports.test.ts', 'violate %s, also in a replay'],
    },
    {
      rule: 'different previous terms are found',
      edit: ['previousTerm !== earlier.previousTerm', 'false'],
      test: ['unit/protocols/program/reports.test.ts', 'violate %s, also in a replay'],
    },
    {
      rule: 'an incomplete leader is found',
      edit: ['checkCompleteness(inspection);', ''],
      test: ['unit/protocols/program/reports.test.ts', 'violate %s, also in a replay'],
    },
    {
      rule: 'a late leader is not blamed',
      edit: ['entry.byTerm >= leads || entry.value', 'entry.value'],
      test: ['unit/protocols/program/reports.test.ts', 'may show %s'],
    },
    {
      rule: 'a lying disk excuses a loss',
      edit: ['|| facts.damaged.has(node)', ''],
      test: ['unit/protocols/program/reports.test.ts', 'a lying disk excuses entries that are lost in a restart'],
    },
  ],
  'src/cluster/checks/incident/wrong-reply.ts': [
    {
      rule: 'the first wrong reply is the one explained',
      edit: ['const wrong = calls[blocked]!;', 'const wrong = calls.at(-1)!;'],
      test: [
        'unit/cluster/checks/incident/wrong-reply.test.ts',
        'a stale read is told with both writes, and later wrong replies are left out',
      ],
    },
  ],
  'src/scenario/judge/history-verdict.ts': [
    {
      rule: 'a summary does not pass a history without answers',
      edit: ["return { verdict: 'none'", "return { verdict: 'linearizable'"],
      test: [
        'unit/scenario/history-verdict.test.ts',
        'the summary calls a history linearizable only if it has an answer, and no wrong one',
      ],
    },
    {
      rule: 'a summary judges the last operation of a history',
      edit: ['this.#recorder.take(event);', 'if (event.seq < 200_000) this.#recorder.take(event);'],
      test: ['unit/scenario/history-verdict.test.ts', 'the summary judges the last operation of a long history'],
    },
  ],
};
