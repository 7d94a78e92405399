"""kazoo's recipes and caches, as applications use them. Each function gets a Part of kazoo_workload.py."""
import threading
import time
from datetime import timedelta

from kazoo.exceptions import BadVersionError, NoAuthError
from kazoo.recipe.cache import TreeCache, TreeEvent
from kazoo.security import make_digest_acl

PARTS = {}


def part(name):
    return lambda body: PARTS.setdefault(name, body)


def hand_over(p, held, following):
    p.expect("one holder too many", False, following.acquire(blocking=False))
    meet(p, following.acquire, held.release)


def meet(p, first, second):
    waiter = p.spawn(first)
    time.sleep(0.3)
    if waiter.done():
        raise waiter.exception() or AssertionError(f"{first.__qualname__} didn't wait")
    second()
    waiter.result()


@part("Lock")
def lock(p):
    held = p.ann.Lock(p.path)
    held.acquire()
    hand_over(p, held, p.bob.Lock(p.path))


@part("Lock.contenders")
def contenders(p):
    held = p.ann.Lock(p.path)
    held.acquire()
    p.expect("contenders", [""], held.contenders())
    p.spawn(p.bob.Lock(p.path, "bob").acquire)
    p.until("contenders", ["", "bob"], held.contenders)


@part("Lock after a reconnect")
def lock_after_reconnect(p):
    client = p.reconnecting()
    kept, released = client.Lock(p.at("kept")), p.bob.Lock(p.at("released"), "bob")
    kept.acquire()
    released.acquire()
    waiter = p.spawn(client.Lock(p.at("released"), "ann").acquire)
    p.until("contenders", ["bob", "ann"], released.contenders)
    with p.cut_off(client):
        released.release()
    waiter.result()
    hand_over(p, kept, p.bob.Lock(p.at("kept")))


@part("Lock and Party after an expiry")
def expiry(p):
    client = p.expiring()
    states = []
    client.add_listener(states.append)
    member, party = client.Party(p.at("party"), "ann"), p.bob.Party(p.at("party"))
    client.retry(client.Lock(p.at("lock")).acquire)
    member.join()
    with p.cut_off(client):
        p.bob.Lock(p.at("lock")).acquire()
        p.until("members after the expiry", [], lambda: list(party))
    p.until("the holder learns of its loss", True, lambda: "LOST" in states)
    member.join()
    p.expect("members after the return", ["ann"], list(party))


@part("Lock with a chroot and an ACL")
def private_lock(p):
    acl = make_digest_acl("ann", "secret", all=True)
    p.chrooted(auth_data=[("digest", "ann:secret")], default_acl=[acl]).Lock("/lock").acquire()
    try:
        p.bob.Lock(p.at("lock")).acquire(blocking=False)
    except NoAuthError:
        return
    raise AssertionError("a stranger may contend")


@part("ReadLock and WriteLock")
def read_write_lock(p):
    reader, writer = p.ann.ReadLock(p.path), p.bob.WriteLock(p.path)
    with p.bob.ReadLock(p.path):
        reader.acquire()
    hand_over(p, reader, writer)
    hand_over(p, writer, p.ann.ReadLock(p.path))


@part("Semaphore")
def semaphore(p):
    first, second, third = (each.Semaphore(p.at("pool"), max_leases=2) for each in (p.ann, p.ann, p.bob))
    first.acquire()
    second.acquire()
    p.expect("holders", ["", ""], third.lease_holders())
    hand_over(p, first, third)


@part("Election")
def election(p):
    leaders, resignation = [], threading.Event()
    anns, bobs = p.ann.Election(p.path, "ann"), p.bob.Election(p.path, "bob")
    p.spawn(anns.run, lambda: (leaders.append("ann"), resignation.wait()))
    p.until("leaders", ["ann"], leaders.copy)
    p.spawn(bobs.run, leaders.append, "bob")
    p.until("contenders", ["ann", "bob"], anns.contenders)
    resignation.set()
    p.until("leaders", ["ann", "bob"], leaders.copy)


@part("Party")
def party(p):
    anns, nameless = p.ann.Party(p.path, "ann"), p.bob.Party(p.path)
    for each in (anns, anns, nameless):
        each.join()
    p.expect("members", ["", "ann"], sorted(anns))
    p.expect("leaving twice", [True, False], [nameless.leave(), nameless.leave()])
    p.expect("members", ["ann"], list(anns))


@part("ShallowParty")
def shallow_party(p):
    p.ann.ShallowParty(p.path, "zoë:80").join()
    p.expect("members", ["zoë:80"], list(p.bob.ShallowParty(p.path)))


@part("Counter")
def counter(p):
    def add(client):
        count = client.Counter(p.at("count"))
        for _ in range(4):
            count += 1

    for adder in [p.spawn(add, each) for each in (p.ann, p.bob, p.bob)]:
        adder.result()
    p.expect("sum", 12, p.ann.Counter(p.at("count")).value)


@part("Barrier")
def barrier(p):
    anns = p.ann.Barrier(p.at("barrier"))
    anns.create()
    meet(p, p.bob.Barrier(p.at("barrier")).wait, anns.remove)


@part("DoubleBarrier")
def double_barrier(p):
    anns, bobs = p.ann.DoubleBarrier(p.path, 2, "ann"), p.bob.DoubleBarrier(p.path, 2, "bob")
    meet(p, anns.enter, bobs.enter)
    p.expect("both entered", True, anns.participating and bobs.participating)
    meet(p, anns.leave, bobs.leave)


@part("Queue")
def queue(p):
    anns, bobs = p.ann.Queue(p.path), p.bob.Queue(p.path)
    anns.put(b"a")
    anns.put(b"b")
    anns.put(b"urgent", priority=1)
    p.expect("length", 3, len(bobs))
    p.expect("items", [b"urgent", b"a", b"b", None], [bobs.get() for _ in range(4)])
    p.expect("length", 0, len(bobs))


@part("LockingQueue")
def locking_queue(p):
    anns, bobs = p.ann.LockingQueue(p.path), p.bob.LockingQueue(p.path)
    anns.put_all([b"a", b"b"])
    p.expect("items", [b"a", b"b"], [anns.get(), bobs.get()])
    p.expect("released and consumed", True, anns.release() and bobs.consume())
    p.expect("the released item", b"a", bobs.get())
    p.expect("length", 1, len(anns))


@part("leases")
def leases(p):
    def obtains(name):
        return bool(p.ann.MultiNonBlockingLease(2, p.path, timedelta(hours=1), name))

    p.expect("obtained", [True, True, False, True], [obtains(each) for each in ("ann", "bob", "eve", "ann")])


@part("SetPartitioner")
def partitioner(p):
    # A partitioner may block its client's callbacks, so each has its own client.
    workers = [p.chrooted().SetPartitioner("/set", range(4), identifier=name, time_boundary=0.5) for name in "ab"]

    def share(worker):
        p.expect("failed", False, worker.failed)
        if worker.release:
            worker.release_set()
        return list(worker) if worker.acquired else None

    p.until("shares", [[0, 2], [1, 3]], lambda: [share(each) for each in workers])


@part("transaction")
def transaction(p):
    def commit_if(version, name):
        steps = p.ann.transaction()
        steps.create(p.at(name))
        steps.check(p.path, version)
        steps.set_data(p.path, name.encode())
        return steps.commit()

    version = p.ann.exists(p.path).version
    p.expect("created path", p.at("a"), commit_if(version, "a")[0])
    p.expect("a stale check", BadVersionError, type(commit_if(version, "b")[1]))
    p.expect("children", ["a"], p.bob.get_children(p.path))
    p.expect("data", b"a", p.bob.get(p.path)[0])


@part("makepath and recursive delete")
def whole_paths(p):
    p.ann.create(p.at("a/b/c"), None, makepath=True)
    p.ann.ensure_path(p.at("a/d/e"))
    p.ann.delete(p.at("a"), recursive=True)
    p.expect("children", [], p.bob.get_children(p.path))


@part("large folder")
def large_folder(p):
    items, names = p.ann.LockingQueue(p.path), set()
    for _ in range(20):
        items.put_all([b"item"] * 100)
    p.expect("length", 2000, len(items))
    p.bob.ChildrenWatch(p.at("entries"), names.update)
    p.expect("children", 2000, len(names))


def cache(name, shown=dict):
    """Adds two parts for a function that keeps the children's data in a view. `shown` selects what to compare."""

    def follow(p, start, client, has_outage):
        def expect(what, **data):
            p.until(what, shown(data), lambda: shown({k: v for k, v in view.copy().items() if v is not None}))

        def change():
            p.bob.set(p.at("changed"), b"2")
            p.bob.delete(p.at("deleted"))
            p.bob.create(p.at("new"), b"2")

        view = {}
        for child in ("changed", "deleted", "replaced"):
            p.bob.create(p.at(child), b"1")
        start(p, client, view)
        expect("first view", changed=b"1", deleted=b"1", replaced=b"1")
        if has_outage:
            with p.cut_off(client):
                change()
                p.bob.delete(p.at("replaced"))
                p.bob.create(p.at("replaced"), b"2")
        else:
            change()
            p.bob.set(p.at("replaced"), b"2")
        expect("view", changed=b"2", new=b"2", replaced=b"2")
        p.bob.set(p.at("changed"), b"3")
        p.bob.delete(p.at("new"))
        expect("later view", changed=b"3", replaced=b"2")

    def add(start):
        PARTS[name] = lambda p: follow(p, start, p.ann, False)
        PARTS[f"{name} after a reconnect"] = lambda p: follow(p, start, p.reconnecting(), True)

    return add


@cache("DataWatch")
def data_watch(p, client, view):
    def watch(name):
        client.DataWatch(p.at(name), lambda data, stat, event: view.update({name: data}))

    for name in ("changed", "deleted", "replaced", "new"):
        watch(name)


@cache("ChildrenWatch", shown=sorted)
def children_watch(p, client, view):
    client.ChildrenWatch(p.path, lambda names: view.update(dict.fromkeys(view) | dict.fromkeys(names, b"")))


@cache("TreeCache")
def tree_cache(p, client, view):
    def note(event):
        kind, node = event
        if kind == TreeEvent.INITIALIZED:
            start.set()
        elif node is not None and node.path != p.path:
            view[node.path.rpartition("/")[2]] = None if kind == TreeEvent.NODE_REMOVED else node.data

    start, tree = threading.Event(), TreeCache(client, p.path)
    tree.listen(note)
    tree.start()
    start.wait()
