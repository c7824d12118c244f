"""A key-value store to start from. The first node holds all data, and the others forward requests to it.

That is linearizable, but nothing is answered while the first node is down or cut off. Can you do better?
"""
import sys

from synod import Node, run

# With --bug, nothing is saved: a crash loses acknowledged writes.
BUG = "--bug" in sys.argv


class Store(Node):
    def start(self, stored):
        self.primary = self.nodes[0]
        self.data = stored.get("data", {})
        self.last_request = stored.get("last_request", {})
        print(f"started with {len(self.data)} keys")

    def request(self, request, client):
        forward = {"type": "forward", "client": client, "request": request}
        if self.id == self.primary:
            self.on_forward(forward, self.id)
        else:
            self.send(self.primary, forward)

    on_read = on_write = on_cas = request

    def on_forward(self, body, sender):
        client, request = body["client"], body["request"]
        # The network may deliver a message twice.
        if request["msg_id"] <= self.last_request.get(client, -1):
            return
        self.last_request[client] = request["msg_id"]
        key = str(request["key"])  # Saved as JSON, where every key is text.
        self.data[key], result = execute(request, self.data.get(key))
        if not BUG:
            self.save({"data": self.data, "last_request": self.last_request})
        self.reply(client, request, result)


def execute(request, value):
    """Applies a read, write or compare-and-set to a value. Returns the new value and the reply."""
    if request["type"] == "write":
        return request["value"], {"type": "write_ok"}
    if value is None:
        return value, {"type": "error", "code": 20, "text": "no such key"}
    if request["type"] == "read":
        return value, {"type": "read_ok", "value": value}
    if value != request["from"]:
        return value, {"type": "error", "code": 22, "text": "the value differs"}
    return request["to"], {"type": "cas_ok"}


if __name__ == "__main__":
    run(Store)
