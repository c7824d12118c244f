/** The files of a new project. They are part of the bundle, so every installation has them. */
/* oxlint-disable import/default -- ?raw imports a module's text, which the rule does not know. */
import javascriptNode from './javascript/node.mjs?raw';
import raft from './javascript/raft.mjs?raw';
import javascriptHelper from './javascript/synod.mjs?raw';
import pythonNode from './python/node.py?raw';
import paxos from './python/paxos.py?raw';
import pythonHelper from './python/synod.py?raw';
import javascriptDecree from './javascript/decree.mjs?raw';
import javascriptSkeleton from './javascript/decree-skeleton.mjs?raw';
import javascriptPaxosHelper from './javascript/synod-paxos.mjs?raw';
import pythonDecree from './python/decree.py?raw';
import pythonSkeleton from './python/decree-skeleton.py?raw';
import pythonPaxosHelper from './python/synod_paxos.py?raw';
import { mistakeTraces } from './traces.ts';

export const languages = ['python', 'javascript'] as const;
export type Language = (typeof languages)[number];

export const EXAMPLES = 'a store on Paxos in Python or on Raft in JavaScript; with --paxos, the finished skeleton';
export const DECIDING = {
  help: 'write the skeleton of a single-decree Paxos, in place of a key-value store',
  tracesHelp: 'write only traces, one for each classic mistake in Paxos',
  example: 'synod new my-paxos --paxos',
};
export const SCENARIO = 'synod.yaml';

export interface ProjectFile {
  readonly name: string;
  readonly about: string;
  readonly text: string;
}

const STARTER = 'a small key-value store: edit this file';
const HELPER = 'the helper: messages, timers, randomness and storage';

// An .mjs file is a module whatever a package.json above it says.
const templates = {
  python: {
    interpreter: 'python3',
    starter: { name: 'node.py', about: STARTER, text: pythonNode },
    example: { name: 'paxos.py', about: 'a register per key on Paxos', text: paxos },
    helper: { name: 'synod.py', about: HELPER, text: pythonHelper },
  },
  javascript: {
    interpreter: 'node',
    starter: { name: 'node.mjs', about: STARTER, text: javascriptNode },
    example: { name: 'raft.mjs', about: 'a key-value store on Raft', text: raft },
    helper: { name: 'synod.mjs', about: HELPER, text: javascriptHelper },
  },
};

const SKELETON = 'the three roles of Paxos: finish this file';
const DECREE = 'single-decree Paxos';
const PAXOS_HELPER = 'the helper for Paxos: instances, requests and labels';

const paxosTemplates = {
  python: {
    starter: { name: 'decree.py', about: SKELETON, text: pythonSkeleton },
    example: { name: 'decree.py', about: DECREE, text: pythonDecree },
    helper: { name: 'synod_paxos.py', about: PAXOS_HELPER, text: pythonPaxosHelper },
  },
  javascript: {
    starter: { name: 'decree.mjs', about: SKELETON, text: javascriptSkeleton },
    example: { name: 'decree.mjs', about: DECREE, text: javascriptDecree },
    helper: { name: 'synod-paxos.mjs', about: PAXOS_HELPER, text: javascriptPaxosHelper },
  },
};

interface ProjectChoices {
  readonly language: Language;
  readonly example: boolean;
  readonly paxos: boolean;
  readonly traces: boolean;
}

export const isDeciding = ({ paxos, traces }: ProjectChoices): boolean => paxos || traces;

/** Returns the files, and the command that starts the node from their folder. */
export function projectOf(choices: ProjectChoices, onWindows: boolean): { command: string; files: ProjectFile[] } {
  const { language, example } = choices;
  const decides = isDeciding(choices);
  const { interpreter, helper } = templates[language];
  const node = (decides ? paxosTemplates : templates)[language][example ? 'example' : 'starter'];
  // Python's installer for Windows provides no python3.
  const command = `${onWindows && language === 'python' ? 'python' : interpreter} ${node.name}`;
  if (decides) {
    const scenario = { name: SCENARIO, about: 'five nodes on a slow network', text: classroomOf(command) };
    return { command, files: [node, paxosTemplates[language].helper, helper, scenario] };
  }
  const scenario = { name: SCENARIO, about: 'a scenario with a crash and a partition', text: scenarioOf(command) };
  return { command, files: [node, helper, scenario] };
}

export function traceFiles(): ProjectFile[] {
  return Object.entries(mistakeTraces).map(([mistake, text]) => ({
    name: `${mistake}.yaml`,
    about: /^title: (.*)/m.exec(text)![1]!,
    text,
  }));
}

function classroomOf(command: string): string {
  return `synod: 1
title: My Paxos
program: ${command}
nodes: 5
seed: 1
network: { latency: 500 ms }
client: { enabled: true, demo: true }
`;
}

function scenarioOf(command: string): string {
  return `synod: 1
title: A crash and a partition
program: ${command}
nodes: 3
seed: 1
commands:
  - { at: 4 s, type: crash, node: n1 }
  - { at: 6 s, type: restart, node: n1 }
  - { at: 10 s, type: partition, groups: [[n1, n2], [n3]] }
  - { at: 14 s, type: partition, groups: [[n1, n2, n3]] }
until: 20 s
`;
}
