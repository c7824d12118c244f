/** The sessions of all log protocols. */
import type { RuleTable } from '../table.ts';

export const sessions: RuleTable = {
  'src/protocols/log-service/database/database.ts': [
    {
      rule: 'a repeated operation takes effect once',
      edit: ['sequence <= last.sequence', 'sequence < last.sequence'],
      test: [
        'paper/paxos-made-moderately-complex.test.ts',
        'a command decided in two slots takes effect in the first only',
      ],
    },
    {
      rule: 'an overtaken operation takes no effect',
      edit: ['sequence <= last.sequence', 'sequence === last.sequence'],
      test: [
        'paper/paxos-made-moderately-complex.test.ts',
        'a command that is decided after a later one of its session takes no effect, and a new one is not answered',
      ],
    },
    {
      rule: "a session's result answers only its own operation",
      edit: ['last?.sequence === sequence', 'last?.sequence >= sequence'],
      test: [
        'paper/paxos-made-moderately-complex.test.ts',
        'a command that is decided after a later one of its session takes no effect, and a new one is not answered',
      ],
    },
  ],
};
