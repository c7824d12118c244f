/** Programs that run in the test's own thread, for clusters that need no real process. */
import { readEvents } from '#cluster/events/event-log.ts';
import type { RunEvent } from '#cluster/events/events.ts';
import { programHeader } from '#cluster/setup/program.ts';
import { InlineCluster } from '#cluster/inline/inline.ts';
import type { ProcessOutput, Programs } from '#protocols/kit/programs.ts';
import type { ProgramMode } from '#protocols/program/config.ts';

export interface Line {
  readonly src: string;
  readonly dest: string;
  readonly now?: number;
  readonly body: ReturnType<typeof JSON.parse>;
}

interface Io {
  send(dest: string, body: object, src?: string): void;
  reply(to: Line, body: object): void;
  raw(json: string): void;
  /** Prints its own line to standard output, even in lock-step mode, where other output is batched. */
  print(line: string): void;
  log(line: string): void;
}

/**
 * A program is called with the `init` message, which the harness answers, and returns the handler of all later
 * messages. An exception ends the simulated process, and its field `exception` is the one that Synod finds.
 */
export type MemoryProgram = (io: Io, init: Line) => (message: Line) => void;

interface Started {
  readonly node: number;
  readonly erase: boolean;
  readonly lines: string[];
  isKilled: boolean;
}

export function memoryPrograms(mode: ProgramMode, program: MemoryProgram): Programs & { readonly started: Started[] } {
  const started: Started[] = [];
  return {
    started,
    start(node, { erase }) {
      const own: Started = { node, erase, lines: [], isKilled: false };
      started.push(own);
      const [stdout, stderr, batch]: [string[], string[], string[]] = [[], [], []];
      let error: string | null = null;
      let details: Pick<ProcessOutput, 'exception'> = {};
      let handle: ReturnType<MemoryProgram> | undefined;
      const io: Io = {
        send: (dest, body, src) => io.raw(JSON.stringify({ src, dest, body })),
        reply: (to, body) => io.send(to.src, { ...body, in_reply_to: to.body.msg_id }),
        raw: (json) => (mode === 'lock-step' ? batch : stdout).push(json),
        print: (line) => stdout.push(line),
        log: (line) => stderr.push(line),
      };
      const read = (): ProcessOutput => ({ stdout: stdout.splice(0), stderr: stderr.splice(0), error, ...details });
      function write(line: string): void {
        own.lines.push(line);
        const message = JSON.parse(line) as Line;
        try {
          if (handle === undefined) {
            handle = program(io, message);
            io.reply(message, { type: 'init_ok' });
          } else handle(message);
          if (mode === 'lock-step') stdout.push(`[${batch.splice(0).join(',')}]`);
        } catch (thrown) {
          const { message: text, exception } = thrown as Error & typeof details;
          [error, details] = [text, exception ? { exception } : {}];
        }
      }
      return { write, read, answer: read, kill: () => (own.isKilled = true) };
    },
  };
}

export function proxyTo(service: string): MemoryProgram {
  return (io) => {
    const asked: Line[] = [];
    return (message) => {
      if (message.src === service) io.reply(asked[message.body.in_reply_to - 1]!, message.body);
      else io.send(service, { ...message.body, msg_id: asked.push(message) });
    };
  };
}

/**
 * Returns a primary-copy store. The first server executes all requests and copies its log to the others, which forward
 * requests to it with the client's `src`.
 * @param readsLocally plants a bug: every server answers reads from its own copy
 */
export function primaryCopy(readsLocally = false): MemoryProgram {
  return (io, { body: { node_id: self, node_ids: all, lockstep } }) => {
    const [primary, ...backups] = all as [string, ...string[]];
    let log: [key: number, value: number][] = [];
    function keep(next: typeof log): void {
      log = next;
      if (lockstep) io.send('synod', { type: 'save', records: { log } });
      const entries = log.map((value) => ({ term: 1, value }));
      const role = self === primary ? 'leader' : 'follower';
      io.send('synod', { type: 'report', role, term: 1, log: entries, commit: log.length });
    }
    keep(lockstep?.stored.log ?? []);
    return (message) => {
      const { type, key, from, to, value = to } = message.body;
      io.log(`got ${type}`);
      if (type === 'append') return message.body.log.length > log.length ? keep(message.body.log) : undefined;
      if (self !== primary && !(readsLocally && type === 'read')) return io.send(primary, message.body, message.src);
      const found = new Map(log).get(key);
      if (type !== 'write' && found === undefined) return io.reply(message, { type: 'error', code: 20 });
      if (type === 'read') return io.reply(message, { type: 'read_ok', value: found });
      if (type === 'cas' && found !== from) return io.reply(message, { type: 'error', code: 22 });
      keep([...log, [key, value]]);
      for (const backup of backups) io.send(backup, { type: 'append', log });
      io.reply(message, { type: `${type}_ok` });
    };
  };
}

export function programRun(
  mode: ProgramMode,
  program: MemoryProgram,
  { twice = false, ...choices }: Partial<Parameters<typeof programHeader>[0]> & { readonly twice?: boolean } = {},
) {
  const programs = memoryPrograms(mode, program);
  const header = programHeader({ command: './node', mode, nodes: 3, seed: 1, ...choices });
  const cluster = new InlineCluster(header, { programs, twice, observe: true });
  const start = cluster.scheduler.log.mark();
  const events = (): RunEvent[] => [...readEvents(cluster.scheduler.log.since(start)!)];
  return {
    cluster,
    header,
    started: programs.started,
    events,
    eventsOf: <Type extends RunEvent['type']>(type: Type) =>
      events().filter((event): event is Extract<RunEvent, { type: Type }> => event.type === type),
    play(seconds: number): void {
      for (const end = cluster.now + seconds * 1e6; cluster.now < end; cluster.pump())
        cluster.runUntil(Math.min(end, cluster.now + 2000));
    },
  };
}
