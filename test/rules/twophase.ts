/** Two-phase commit. */
import type { RuleTable } from './table.ts';

export const twophase: RuleTable = {
  'src/protocols/twophase/machine.ts': [
    {
      rule: 'a commit needs every yes',
      edit: ['if (missing.length > 0) server.keep', 'if (missing.length > 1) server.keep'],
      test: ['paper/two-phase-commit.test.ts', 'the coordinator commits only when every participant has said yes'],
    },
    {
      rule: 'a yes counts once',
      edit: ['known.missing.filter((node) => node !== from)', 'known.missing.slice(0, -1)'],
      test: ['paper/two-phase-commit.test.ts', 'the coordinator commits only when every participant has said yes'],
    },
    {
      rule: 'only a yes is a vote to commit',
      edit: [
        "type === 'no' && known?.stage === 'asked') { end(server, 'abort'",
        "type === 'no' && known?.stage === 'asked') { end(server, 'commit'",
      ],
      test: [
        'paper/two-phase-commit.test.ts',
        'one no aborts the transaction, at the participant and at the coordinator',
      ],
    },
    {
      rule: 'a timeout aborts',
      edit: [
        "if (stage === 'asked') return end(server, 'abort',",
        "if (stage === 'asked') return end(server, 'commit',",
      ],
      test: ['paper/two-phase-commit.test.ts', 'a coordinator that times out aborts, also after a restart'],
    },
    {
      rule: 'an outcome is final',
      edit: ["type === 'no' && known?.stage === 'asked'", "type === 'no'"],
      test: ['paper/two-phase-commit.test.ts', 'an outcome is final, whatever votes arrive later'],
    },
    {
      rule: "a participant's outcome is final",
      edit: ["type === 'prepare' && known === undefined", "type === 'prepare'"],
      test: ['paper/two-phase-commit.test.ts', 'a late prepare does not reopen an aborted transaction'],
    },
    {
      rule: 'a yes is saved before it is sent',
      edit: ["server.save({ value, stage: 'ready',", "server.keep({ value, stage: 'ready',"],
      test: ['paper/two-phase-commit.test.ts', 'a participant saves its yes before it sends it'],
    },
    {
      rule: 'an outcome is saved before it is sent',
      edit: ['server.save({ value, stage, missing })', 'server.keep({ value, stage, missing })'],
      test: ['paper/two-phase-commit.test.ts', 'the coordinator saves the outcome before it tells anybody'],
    },
    {
      rule: 'a transaction is saved before it is prepared',
      edit: ["server.save({ value, stage: 'asked',", "server.keep({ value, stage: 'asked',"],
      test: ['paper/two-phase-commit.test.ts', 'a coordinator that times out aborts, also after a restart'],
    },
    {
      rule: 'a participant that said yes never decides alone',
      edit: ["if (stage === 'asked') return end", "if (stage === 'asked' || stage === 'ready') return end"],
      test: ['paper/two-phase-commit.test.ts', 'a participant that said yes never decides alone, even after a restart'],
    },
    {
      rule: 'an undecided coordinator tells no outcome',
      edit: ["type === 'ask' && isOver(known)", "type === 'ask'"],
      test: ['paper/two-phase-commit.test.ts', 'the coordinator answers a question only once there is an outcome'],
    },
    {
      rule: 'a participant that says no aborts',
      edit: ["if (refuses) end(server, 'abort', value);", 'if (refuses);'],
      test: [
        'paper/two-phase-commit.test.ts',
        'one no aborts the transaction, at the participant and at the coordinator',
      ],
    },
  ],
};
