// A key-value store to start from. The first node holds all data, and the others forward requests to it.
// That is linearizable, but nothing is answered while the first node is down or cut off. Can you do better?
import { Node, run } from './synod.mjs';

/** With --bug, nothing is saved: a crash loses acknowledged writes. */
const BUG = process.argv.includes('--bug');

class Store extends Node {
  on_read = this.request;
  on_write = this.request;
  on_cas = this.request;

  start(stored) {
    this.primary = this.nodes[0];
    this.data = stored.data ?? {};
    this.lastRequest = stored.lastRequest ?? {};
    console.log(`started with ${Object.keys(this.data).length} keys`);
  }

  request(request, client) {
    if (this.id === this.primary) this.on_forward({ client, request });
    else this.send(this.primary, { type: 'forward', client, request });
  }

  on_forward({ client, request }) {
    // The network may deliver a message twice.
    if (request.msg_id <= (this.lastRequest[client] ?? -1)) return;
    this.lastRequest[client] = request.msg_id;
    const result = this.execute(request);
    if (!BUG) this.save({ data: this.data, lastRequest: this.lastRequest });
    this.reply(client, request, result);
  }

  /** Applies a read, write or compare-and-set, and returns the reply. */
  execute({ type, key, value, from, to }) {
    if (type === 'write') {
      this.data[key] = value;
      return { type: 'write_ok' };
    }
    if (!Object.hasOwn(this.data, key)) return { type: 'error', code: 20, text: 'no such key' };
    if (type === 'read') return { type: 'read_ok', value: this.data[key] };
    if (this.data[key] !== from) return { type: 'error', code: 22, text: 'the value differs' };
    this.data[key] = to;
    return { type: 'cas_ok' };
  }
}

run(Store);
