"""Runs all of kazoo_parts.py at once, for one line of the input. workloads.ts describes the lines."""
import logging
import os
import time
import uuid
from concurrent.futures import FIRST_COMPLETED, ThreadPoolExecutor, wait
from contextlib import contextmanager

from kazoo.client import KazooClient
from kazoo_parts import PARTS

LONG_SESSION = 40
RETRY = dict(max_tries=100, delay=0.05, max_delay=0.3)


class Part:
    """What one part works with: its own znode, two shared clients, and checks."""

    def __init__(self, name, body):
        self.name = name
        self.path = f"/kazoo-{uuid.uuid4().hex}"
        # The reason to report if the time ends now.
        self.pending = "a call never returned"
        self.end = self.spawn(self.run, body)

    def run(self, body):
        self.ann, self.bob = (each.result() for each in shared_clients)
        self.ann.create(self.path)
        body(self)

    def at(self, name):
        return f"{self.path}/{name}"

    def spawn(self, action, *args):
        return threads.submit(action, *args)

    def expect(self, what, expected, found):
        assert expected == found, difference(what, expected, found)

    def until(self, what, expected, look):
        pause = 0.02
        while (found := look()) != expected:
            self.pending = difference(what, expected, found)
            time.sleep(pause)
            pause = min(2 * pause, 0.25)
        self.pending = f"a call never returned, after: {what}"

    def chrooted(self, **options):
        return connect(port + self.path, **options)

    def reconnecting(self):
        return connect(relays.pop())

    def expiring(self):
        """A busy machine may end this session early, so a part must not rely on its survival."""
        return connect(relays.pop(), timeout=5)

    @contextmanager
    def cut_off(self, client):
        [(_, relay)] = client.hosts
        say("cut", str(relay))
        self.until("connected during the outage", False, lambda: client.connected)
        yield
        say("mend", str(relay))
        self.until("connected after the outage", True, lambda: client.connected)


def difference(what, expected, found):
    return f"{what}: expected {expected!r}, found {found!r}"


def connect(port, timeout=LONG_SESSION, **options):
    client = KazooClient(f"127.0.0.1:{port}", timeout, connection_retry=RETRY, command_retry=RETRY, **options)
    client.start(LONG_SESSION)
    return client


def say(*fields):
    # One write, so that the lines of threads don't mix.
    os.write(1, ("\t".join(fields)[:400] + "\n").encode())


logging.disable()
milliseconds, port, *relays = input().split()
threads = ThreadPoolExecutor(200)
shared_clients = [threads.submit(connect, port) for _ in range(2)]
parts = [Part(name, body) for name, body in PARTS.items()]
waiting = {part.end for part in parts}
while ended := wait(waiting, int(milliseconds) / 1000, FIRST_COMPLETED).done:
    waiting -= ended
for part in parts:
    if not part.end.done():
        say("broken", part.name, part.pending)
    elif (error := part.end.exception()) is not None:
        say("broken", part.name, str(error) if isinstance(error, AssertionError) else repr(error))
say("done")
# The threads of broken parts never end.
os._exit(0)
