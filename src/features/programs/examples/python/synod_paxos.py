"""Runs a single-decree Paxos in Synod. Extend Paxos, and pass your class to run().

Each instance of Paxos gets an object of your class, with its own messages, timers and records.
This helper labels the messages, so that Synod can draw and check the ballots.
"""
import synod

FIELDS = {
    "prepare": ["ballot"],
    "promise": ["ballot", "vote"],
    "accept": ["ballot", "value"],
    "accepted": ["ballot"],
    "nack": ["ballot"],
}


class Paxos:
    """A request goes to propose(value), a "prepare" to on_prepare(body, sender), and the timer "retry" to timer_retry()."""

    instances = None  # With 1, Synod asks for one decision only.

    def __init__(self, server, instance):
        self.id, self.nodes, self.majority, self.random = server.id, server.nodes, server.majority, server.random
        self.number = self.nodes.index(self.id) + 1
        self._server, self._instance, self._requests, self._answer = server, instance, [], None

    def start(self, stored):
        """Called first, and again after a crash, with the records that were saved."""

    def send(self, dest, body):
        body, kind = {**body, "instance": self._instance}, body["type"]
        for field in FIELDS.get(kind, []):
            if field not in body:
                raise ValueError(f'a message of type "{kind}" needs the field "{field}": {body}')
        self._server.send(dest, body, [{**body, "is": kind}] if kind in FIELDS else None)

    def broadcast(self, body):
        """Sends to every node, this one included."""
        for node in self.nodes:
            self.send(node, body)

    def save(self, records):
        """The records are on disk before any later message leaves."""
        self._server.save({f"{self._instance}/{key}": value for key, value in records.items()})

    def set_timer(self, name, after):
        """Fires once, after so many milliseconds. Replaces a timer of the same name."""
        self._server.set_timer(f"{name} {self._instance}", after)

    def cancel_timer(self, name):
        self._server.cancel_timer(f"{name} {self._instance}")

    def learn(self, value):
        """Says that the value is chosen. This answers the requests to propose, also later ones."""
        self._server.report({"learned": {"instance": self._instance, "value": value}})
        self._answer = {"type": "propose_ok", "value": value}
        while self._requests:
            self._server.reply(*self._requests.pop(0), self._answer)


def run(paxos_class):
    class Server(synod.Node):
        workload, instances = "propose", paxos_class.instances

        def start(self, stored):
            self.objects, records = {}, {}
            for path, value in stored.items():
                instance, key = path.split("/", 1)
                records.setdefault(int(instance), {})[key] = value
            for instance in sorted(records):
                self.object_for(instance, records[instance])

        def object_for(self, instance, stored=None):
            if instance not in self.objects:
                self.objects[instance] = paxos_class(self, instance)
                self.objects[instance].start(stored or {})
            return self.objects[instance]

        def on_propose(self, request, client):
            paxos = self.object_for(request["instance"])
            if paxos._answer:
                return self.reply(client, request, paxos._answer)
            paxos._requests.append((client, request))
            paxos.propose(request["value"])

        def _dispatch(self, body, sender):
            if sender == "synod":
                name, instance = body["name"].rsplit(" ", 1)
                getattr(self.object_for(int(instance)), "timer_" + name)()
            elif sender in self.nodes:
                getattr(self.object_for(body["instance"]), "on_" + body["type"])(body, sender)
            else:
                super()._dispatch(body, sender)

    synod.run(Server)
