/**
 * Generates the JSON Schema of scenario files for editors. Conditions and cross-field rules are checked only by the
 * parser.
 */
import * as z from 'zod';
import type { Fault, FaultField } from '#cluster/network/faults/fault.ts';
import { cutFaults, linkFaults, nodeFaults } from '#cluster/network/faults/registry.ts';
import { presets } from '#cluster/network/settings.ts';
import { FLAW_CODE } from '#protocols/kit/mutants/hidden-flaw.ts';
import { effectiveConfig, withEngineDefaults } from '#protocols/kit/config/engines.ts';
import { kits, mutantsOf, protocols } from '#protocols/kits.ts';
import type { AnyProtocol } from '#protocols/kit/protocol.ts';
import { program } from '#protocols/program/machine.ts';
import { stepForms } from './trace/read-step.ts';
import { TRACE_STEPS_MAX } from '#protocols/kit/trace.ts';
import { VOTERS_FIELD } from '#protocols/roles.ts';
import { assumedProgram } from './program.ts';
import { conditionForms } from './expectations/conditions.ts';
import { exactForms } from './expectations/exact-expectations.ts';
import { isNodeSetting } from './config-nodes.ts';
import { expectationForms } from './expectations/expectations.ts';
import { commandMeanings, fieldMeanings, timingMeanings } from './meanings.ts';
import { nodesOf, scenarioSchema } from './schema.ts';
import { withShorthands } from './yaml/shorthands.ts';
import { endingFields } from './teaching/lesson-ending.ts';
import { stepMeanings } from './teaching/lesson-step-schema.ts';
import { systems } from '#protocols/systems.ts';

interface JsonSchema {
  [keyword: string]: unknown;
}

export function schemaText(): string {
  return `${JSON.stringify(scenarioJsonSchema(), null, 2)}\n`;
}

const TIME_RANGE = '^[0-9.]+ *(µs|us|ms|s|min|h)? *(-|–|to) *[0-9.]+ *(µs|us|ms|s|min|h)$';

const NAMES_PROTOCOL = { anyOf: [{ required: ['protocol'] }, { required: ['like'] }] };

const reference = (name: string): JsonSchema => ({ $ref: `#/$defs/${name}` });

export function scenarioJsonSchema(): JsonSchema {
  return { ...withShorthands(canonicalJsonSchema()) };
}

/** The schema without shorthands: every list is a list, and every text is a string. */
export function canonicalJsonSchema(): JsonSchema {
  const shape = z.toJSONSchema(scenarioSchema, {
    io: 'input',
    unrepresentable: 'any',
    target: 'draft-7',
  }) as JsonSchema;
  const properties = shape.properties as { [field: string]: JsonSchema };
  const commands = properties.commands!;
  const notes = shared(properties.notes!);
  const options = (commands.items as { oneOf: JsonSchema[] }).oneOf;
  return {
    $schema: shape.$schema,
    title: 'Synod scenario',
    type: 'object',
    properties: {
      ...Object.fromEntries(
        Object.keys(fieldMeanings).map((field) => [
          field,
          { ...shared(properties[field]!), description: fieldMeanings[field] },
        ]),
      ),
      compare: {
        ...shared(properties.compare!),
        items: {
          ...(properties.compare!.items as JsonSchema),
          allOf: [
            ...ofProtocols(),
            {
              anyOf: [
                { type: 'string' },
                { type: 'object', properties: { commands: { $ref: '#/properties/commands' } }, ...NAMES_PROTOCOL },
              ],
            },
          ],
        },
        description: fieldMeanings.compare,
      },
      network: { ...reference('network'), description: fieldMeanings.network },
      commands: { ...commands, items: reference('command'), description: fieldMeanings.commands },
      nodes: {
        anyOf: [shared(properties.nodes!), { ...shared(properties.names!), minItems: 2 }],
        description: fieldMeanings.nodes,
      },
      [VOTERS_FIELD]: {
        ...properties[VOTERS_FIELD],
        items: { anyOf: [reference('node'), properties.names!.items] },
        description: fieldMeanings[VOTERS_FIELD],
      },
      notes: {
        ...notes,
        items: { ...(notes.items as JsonSchema), oneOf: [{ required: ['at'] }, { required: ['step'] }] },
        description: fieldMeanings.notes,
      },
      trace: {
        anyOf: [
          { type: 'array', items: { type: 'string', examples: stepForms }, maxItems: TRACE_STEPS_MAX },
          { type: 'string' },
        ],
        description: fieldMeanings.trace,
      },
      steps: stepsSchemaOf(properties.steps!),
      expect: {
        ...properties.expect,
        items: { ...reference('text'), examples: expectationForms },
        description: fieldMeanings.expect,
      },
    },
    required: (shape.required as readonly string[]).filter((field) => field !== 'protocol'),
    oneOf: [NAMES_PROTOCOL, { required: ['compare'] }, { required: ['program'] }],
    additionalProperties: false,
    allOf: [
      ...ofProtocols(),
      ...givenStates(),
      { if: { not: { required: ['program'] } }, else: { properties: { config: reference(`config-${program.name}`) } } },
    ],
    $defs: {
      command: { oneOf: options.map(commandSchemaOf) },
      node: {
        anyOf: [
          { type: 'integer', minimum: 1 },
          { type: 'string', pattern: '^[nc][1-9][0-9]?$' },
        ],
        description: 'A server (`n3` or `3`) or a client (`c1`).',
      },
      actor: {
        anyOf: [
          { type: 'integer', minimum: 1 },
          { type: 'string', pattern: '^([nc][1-9][0-9]?|leader|the leader|follower)$' },
        ],
        description:
          'A server (`n3` or `3`), a client (`c1`), `leader` or `follower`: a server that has this role when the command runs.',
      },
      time: {
        anyOf: [
          { type: 'integer', minimum: 0 },
          { type: 'string', pattern: quantity('µs|us|ms|s|min|h') },
        ],
        description: 'A time: `500 ms`, `2 s`, or a number of µs.',
      },
      share: {
        anyOf: [
          { type: 'number', minimum: 0 },
          { type: 'string', pattern: quantity('%') },
        ],
        description: 'A share: `30 %`, or a number from 0 to 1.',
      },
      rate: {
        anyOf: [
          { type: 'number', minimum: 0 },
          { type: 'string', pattern: quantity('[kMG]?B/s') },
        ],
        description: 'Bytes a second: `64 kB/s`, or a number.',
      },
      number: {
        anyOf: [{ type: 'number' }, { type: 'string', pattern: quantity('µs|us|ms|s|min|h|%') }],
        description: 'A number, or a time or percentage with its unit.',
      },
      text: { type: 'string', minLength: 1, maxLength: 200 },
      condition: { ...reference('text'), examples: conditionForms },
      ...Object.fromEntries(protocols.map((protocol) => [`config-${protocol.name}`, configOf(protocol)])),
      [`config-${program.name}`]: programConfig(),
      network: { anyOf: [{ enum: presets.map(({ name }) => name) }, networkSettings()] },
    },
  };
}

function stepsSchemaOf(steps: JsonSchema): JsonSchema {
  const step = steps.items as { properties: { [field: string]: JsonSchema } };
  const commands = { type: 'array', items: reference('command') };
  const cluster = Object.keys(fieldMeanings)
    .filter((field) => field !== 'steps' && !(field in endingFields))
    .map((field) => [field, { $ref: `#/properties/${field}` }]);
  const start = { type: 'object', properties: Object.fromEntries(cluster), additionalProperties: false };
  const expect = { ...shared(step.properties.expect!), examples: [...expectationForms, ...exactForms] };
  const special: { [field: string]: JsonSchema } = { commands, do: commands, start, expect };
  const fields = Object.entries(stepMeanings).map(([field, description]) => [
    field,
    { ...(special[field] ?? shared(step.properties[field]!)), description },
  ]);
  return { ...steps, items: { ...step, properties: Object.fromEntries(fields) }, description: fieldMeanings.steps };
}

function ofProtocols(): JsonSchema[] {
  return protocols.flatMap((protocol) => {
    const mutants = mutantsOf(protocol.name).map(({ name }) => name);
    return whereRuns(protocol.name, {
      mutant: { anyOf: [{ enum: mutants }, { type: 'string', pattern: FLAW_CODE.source }] },
      config: reference(`config-${protocol.name}`),
    });
  });
}

function givenStates(): JsonSchema[] {
  return kits.flatMap(({ machine, given }) => {
    const server = given && { type: 'object', properties: given.fields, additionalProperties: false };
    return whereRuns(machine.name, {
      given: server ? { type: 'object', additionalProperties: server } : { not: {} },
    });
  });
}

/**
 * Returns a schema that applies `properties` when `field` has this value. It negates the condition and uses `else`,
 * because JavaScript treats an object with a `then` key like a promise.
 */
function where(field: string, value: string, properties: JsonSchema): JsonSchema {
  const condition = { type: 'object', properties: { [field]: { const: value } }, required: [field] };
  return { if: { not: condition }, else: { type: 'object', properties } };
}

function whereRuns(protocol: string, properties: JsonSchema): JsonSchema[] {
  const real = systems.filter((system) => system.protocol === protocol);
  return [where('protocol', protocol, properties), ...real.map(({ name }) => where('like', name, properties))];
}

function nodeList(): JsonSchema {
  return { type: 'array', items: reference('node') };
}

function quantity(units: string): string {
  return `^\\s*[0-9]+(\\.[0-9]+)?\\s*(${units})\\s*$`;
}

/** Replaces each part whose zod schema names a `definition` with a reference to that, and drops the descriptions. */
function shared({ description: _, aroundServer: _words, definition, ...rest }: JsonSchema): JsonSchema {
  if (typeof definition === 'string') return reference(definition);
  return Object.fromEntries(Object.entries(rest).map(([keyword, value]) => [keyword, sharedIn(value)]));
}

function sharedIn(value: unknown): unknown {
  if (Array.isArray(value)) return value.map(sharedIn);
  return typeof value === 'object' && value !== null ? shared(value as JsonSchema) : value;
}

function commandSchemaOf(option: JsonSchema): JsonSchema {
  const properties = option.properties as { [field: string]: JsonSchema };
  const type = (properties.type as { const: string }).const;
  const { meaning, fields = {} } = commandMeanings[type as keyof typeof commandMeanings];
  const special: { [field: string]: JsonSchema } = {
    when: reference('condition'),
    after: reference('condition'),
    ...(type === 'fault' && { fault: { enum: nodeFaults.map(({ name }) => name) } }),
    ...(type === 'request' && {
      request: { type: 'object', ...where('type', 'change-members', { add: nodeList(), remove: nodeList() }) },
    }),
    ...(type === 'cut-pattern' && { pattern: { enum: cutFaults.map(({ name }) => name) } }),
  };
  const described = Object.entries(properties).map(([field, schema]) => {
    const description = fields[field] ?? timingMeanings[field];
    return [field, { ...(special[field] ?? shared(schema)), ...(description !== undefined && { description }) }];
  });
  const ofFaults = type === 'fault' && {
    allOf: nodeFaults.map((fault) => where('fault', fault.name, { settings: settingsOf(fault) })),
  };
  return { ...option, properties: Object.fromEntries(described), description: meaning, ...ofFaults };
}

function networkSettings(): JsonSchema {
  const properties = linkFaults.map((fault) => {
    const { short, fields, meaning } = fault;
    const settings = settingsOf(fault);
    const ranges = fault.name === 'latency' ? [{ type: 'string', pattern: TIME_RANGE }] : [];
    return [
      fault.name,
      short === undefined
        ? settings
        : { anyOf: [settings, valueOf(fields[short.field]!), ...ranges], description: meaning },
    ];
  });
  return { type: 'object', properties: Object.fromEntries(properties), additionalProperties: false };
}

function settingsOf({ fields, meaning }: Fault): JsonSchema {
  const properties = Object.entries(fields).map(([name, field]) => [
    name,
    { ...valueOf(field), description: field.meaning },
  ]);
  return {
    type: 'object',
    properties: Object.fromEntries(properties),
    additionalProperties: false,
    description: meaning,
  };
}

function valueOf(field: FaultField): JsonSchema {
  if (field.type === 'choice') return { enum: field.choices.map(({ value }) => value) };
  const units: { readonly [unit: string]: string } = { µs: 'time', share: 'share', 'bytes/s': 'rate' };
  const name = units[field.unit];
  const one = name === undefined ? { type: 'number', minimum: field.min, maximum: field.max } : reference(name);
  return field.type === 'number' ? one : { type: 'array', items: one, minItems: 1, maxItems: field.longest };
}

/** Returns the default of every setting, including those that a run stores only when they are set. */
export function configDefaults({ config, settingTable }: AnyProtocol): { readonly [field: string]: unknown } {
  return effectiveConfig(settingTable, config(withEngineDefaults(settingTable, {}), nodesOf(3)));
}

function configOf(protocol: AnyProtocol): JsonSchema {
  const schema = objectLike(configDefaults(protocol), protocol.fields ?? {}, '');
  const properties = schema.properties as { [field: string]: JsonSchema };
  for (const [field, { description }] of Object.entries(properties))
    if (isNodeSetting(field)) properties[field] = { anyOf: [reference('number'), reference('node')], description };
  return schema;
}

function programConfig(): JsonSchema {
  const { command: _command, mode: _mode, ...settings } = program.config(assumedProgram('any'), []);
  return objectLike(settings, program.fields ?? {}, '');
}

function objectLike(
  defaults: { readonly [field: string]: unknown },
  meanings: { readonly [field: string]: string },
  prefix: string,
): JsonSchema {
  const properties = Object.entries(defaults).map(([field, value]) => {
    const description = meanings[prefix + field];
    return [
      field,
      { ...typeLike(value, meanings, `${prefix}${field}.`), ...(description !== undefined && { description }) },
    ];
  });
  return { type: 'object', properties: Object.fromEntries(properties), additionalProperties: false };
}

function typeLike(value: unknown, meanings: { readonly [field: string]: string }, prefix: string): JsonSchema {
  if (Array.isArray(value))
    return { type: 'array', items: value.length > 0 ? typeLike(value[0], meanings, prefix) : {} };
  if (typeof value === 'number') return reference('number');
  if (typeof value !== 'object' || value === null) return { type: typeof value };
  // The fields of a quorum system depend on its type.
  if ('type' in value) {
    const sets = { type: 'array', items: nodeList() };
    return { type: 'object', required: ['type'], ...where('type', 'sets', { phase1: sets, phase2: sets }) };
  }
  return objectLike(value as { readonly [field: string]: unknown }, meanings, prefix);
}
