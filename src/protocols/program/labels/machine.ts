/** A program that decides values. It has no clients: its servers are asked to propose, as in the built-in Paxos. */
import { configuredBy } from '#protocols/kit/config/describe.ts';
import { integerField, objectField, oneOfField } from '#protocols/kit/fields.ts';
import { TEXT_LENGTH_MAX } from '#protocols/kit/protocol.ts';
import { checkText } from '#protocols/log-service/check.ts';
import { decidingSettings, INSTANCES_MAX, DECIDING_PROGRAM, type ProgramConfig } from '../config.ts';
import { program, type ProgramProtocol } from '../machine.ts';
import { decidingKinds } from '../messages.ts';
import { labelText } from './label.ts';
import { votes } from './votes.ts';

export const decidingProgram: ProgramProtocol = {
  ...program,
  // Only clients read the settings that this table lacks.
  ...(configuredBy(decidingSettings) as unknown as Pick<ProgramProtocol, 'config' | 'settingTable'>),
  name: DECIDING_PROGRAM,
  title: 'Your Paxos',
  meaning: 'Each server is a process of your own program, which is asked to propose values.',
  slotName: 'instance',
  messages: decidingKinds,
  clients: 0,
  leaders: false,
  votes,
  lastSlot: ({ instances }) => instances!,
  request(given) {
    const { type, config, instance, value } = objectField('request', given, ['type', 'config', 'instance', 'value']);
    if (oneOfField('request.type', type, ['propose', 'configure']) === 'configure')
      return { type: 'configure', config: decidingSettings.check(config) as ProgramConfig };
    return {
      type: 'propose',
      instance: integerField('request.instance', instance, 1, INSTANCES_MAX, ''),
      value: checkText('request.value', value, TEXT_LENGTH_MAX),
    };
  },
  propose: (instance, value) => ({ type: 'propose', instance, value }),
  describe: (message) => message.labels?.map(labelText).join('; ') ?? program.describe(message),
  describeRequest: (request) =>
    request.type === 'propose'
      ? `propose ${JSON.stringify(request.value)} in instance ${request.instance}`
      : program.describeRequest(request),
};
