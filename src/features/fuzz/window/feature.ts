import type { Handlers, Send } from '#session/contract/channels.ts';
import type { WindowCore, WindowFeature } from '#session/window-feature.ts';
import type { labMessages, labRequests, LabResults } from './contract.ts';
import { Lab, type StartJob } from './lab.ts';

export interface FuzzHost {
  readonly startLabJob: StartJob;
  readonly cores: number;
  readonly send: Send<typeof labMessages>;
}

export function fuzzInWindow(
  { service, files, report }: WindowCore,
  { startLabJob, cores, send }: FuzzHost,
): WindowFeature<Handlers<typeof labRequests, LabResults>> {
  const lab = new Lab({ service, files, startJob: startLabJob, cores, send: (news) => send('lab', news), report });
  return {
    onRun: () => void lab.end('It ended because another run was started.'),
    close: () => lab.end('Synod is closing.'),
    handlers: {
      'lab:fuzz': (asked) => lab.fuzz(asked),
      'lab:test': (asked) => lab.testProgram(asked),
      'lab:fuzz-program': (asked) => lab.fuzzProgram(asked),
      'lab:explore': (asked) => lab.explore(asked),
      'lab:cancel': () => lab.cancel(),
      'lab:state': () => lab.state(),
      'lab:open': ({ finding }) => lab.open(finding),
      'lab:save': ({ finding }) => lab.save(finding),
      'lab:save-scenario': ({ finding }) => lab.saveScenario(finding),
    },
  };
}
