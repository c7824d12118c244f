// A node that passes every request on to a service. Arguments: the mode, and a flaw.
import { createInterface } from 'node:readline';

const [mode, flaw] = process.argv.slice(2);
const service = flaw === 'stale' ? 'lww-kv' : 'lin-kv';
const requests = [];

const reply = (request, body) => ({ dest: request.src, body: { ...body, in_reply_to: request.body.msg_id } });

function handle(message) {
  const { src, dest, body } = message;
  console.error(`${dest} got ${body.type}`);
  if (body.type === 'init') return [reply(message, { type: 'init_ok', ...(flaw === 'random' && { pid: process.pid }) })];
  if (flaw === 'exit') process.exit(3);
  if (flaw === 'garbage') console.log('hello');
  if (flaw === 'mute' || (flaw === 'stuck' && requests.length > 10)) return [];
  if (src === service) return [reply(requests[body.in_reply_to - 1], body)];
  return [{ dest: service, body: { ...body, msg_id: requests.push(message) } }];
}

for await (const line of createInterface({ input: process.stdin })) {
  const messages = handle(JSON.parse(line));
  for (const one of mode === 'lock-step' ? [messages] : messages) console.log(JSON.stringify(one));
}
