import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { isRunning } from '#util/system/process-identity.ts';

/**
 * Returns the script of a node that records its process ID and refuses every operation. It is a shell script because a
 * shell starts much faster than Node.
 * @param onRequest shell code to run before each refusal; it may set `text`
 */
export function shellNode(mode: 'wall-clock' | 'lock-step', onRequest = ':'): string {
  const reply = '{"dest":"%s","body":{%s,"in_reply_to":%s,"text":"%s"}}';
  return `echo $$ >> "$SYNOD_PROGRAM_DIR/started"
while read -r line; do
  src=\${line#*'"src":"'}; id=\${line#*'"msg_id":'}
  case $line in
    *'"init"'*) type='"type":"init_ok"'; echo ready >&2;;
    *) type='"type":"error","code":11'; ${onRequest};;
  esac
  printf '${mode === 'lock-step' ? `[${reply}]` : reply}\\n' "\${src%%'"'*}" "$type" "\${id%%[!0-9]*}" "$text"
done
`;
}

/** The IDs of all processes that were started in this folder. */
export function startedIn(folder: string): number[] {
  const file = join(folder, 'started');
  return existsSync(file) ? (readFileSync(file, 'utf8').match(/\d+/g) ?? []).map(Number) : [];
}

export function runningIn(folder: string): number[] {
  return startedIn(folder).filter((pid) => isRunning({ pid, start: '' }) && !isZombie(pid));
}

/** A terminated thread cannot reap its killed children, so their IDs stay taken until its process ends. */
function isZombie(pid: number): boolean {
  if (process.platform !== 'linux') return spawnSync('ps', ['-o', 'stat=', '-p', String(pid)]).stdout.includes('Z');
  try {
    return readFileSync(`/proc/${pid}/stat`, 'utf8').includes(') Z ');
  } catch {
    // The process was reaped just now.
    return true;
  }
}
