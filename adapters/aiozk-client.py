"""Drives aiozk for `zoospec conform client`: python3 aiozk-client.py HOST:PORT[,HOST:PORT...]"""
import asyncio
import json
import os
import sys
from aiozk import ZKClient, exc
from aiozk.protocol import WatchEvent
from aiozk.states import States

states = {
    States.CONNECTED: 'SyncConnected',
    States.READ_ONLY: 'ConnectedReadOnly',
    States.SUSPENDED: 'Disconnected',
    States.LOST: 'Expired',
}
events = {
    WatchEvent.CREATED: 'NodeCreated',
    WatchEvent.DELETED: 'NodeDeleted',
    WatchEvent.DATA_CHANGED: 'NodeDataChanged',
    WatchEvent.CHILDREN_CHANGED: 'NodeChildrenChanged',
}
codes = {exc.ConnectError: -4, exc.TimeoutError: -4, exc.SessionLost: -112}

servers, slash, root = sys.argv[1].partition('/')
client = ZKClient(servers, chroot=slash + root, session_timeout=4, allow_read_only='ZOOSPEC_READ_ONLY' in os.environ)
# The library prints unknown error codes.
out, sys.stdout = sys.stdout, sys.stderr


def tell(**line):
    print(json.dumps(line), file=out, flush=True)


async def tell_states():
    machine = client.session.state
    known = States.LOST
    while True:
        await machine.wait_for(*(state for state in states if state != known))
        known = machine.current_state
        tell(state=states[known])


def watch(path, *types):
    """Sets one callback for each type of event, as the library's recipes do. The first event removes them all."""
    full = client.normalize_path(path)

    def fired(kind):
        if callbacks:
            remove()
            tell(event=events[kind], path=path)

    def remove():
        while callbacks:
            kind, callback = callbacks.popitem()
            client.session.remove_watch_callback(kind, full, callback)

    callbacks = {kind: lambda _, kind=kind: fired(kind) for kind in types}
    for kind, callback in callbacks.items():
        client.session.add_watch_callback(kind, full, callback)


async def read(c):
    """The library resumes a call before it runs the callbacks of a later event."""
    path, changed = c['path'], WatchEvent.DATA_CHANGED
    if c['op'] == 'getChildren':
        result, changed = await client.get_children(path, c['watch']), WatchEvent.CHILDREN_CHANGED
    elif c['op'] == 'getData':
        result = (await client.get_data(path, c['watch']) or b'').decode()
    else:
        result = await client.exists(path, c['watch'])
    if c['watch']:
        watch(path, *([WatchEvent.CREATED] if result is False else [changed, WatchEvent.DELETED]))
    return result


async def set_data(c):
    return (await client.set(c['path'], c['data'].encode(), c.get('version', -1))).version


def create(c):
    return client.create(c['path'], c['data'].encode(), ephemeral=c['ephemeral'], sequential=c['op'] == 'createSequential')


# The library has no identities. Its transactions report no error, its `exists` no Stat, and its `delete` takes no version.
calls = {
    'create': create, 'createSequential': create,
    'delete': lambda c: client.delete(c['path'], force=True),
    'exists': read, 'getData': read, 'getChildren': read,
    'setData': set_data, 'setDataIf': set_data,
    'chroot': lambda _: asyncio.sleep(0, True),
    'close': lambda _: client.close(),
}


async def answer(call):
    try:
        tell(id=call['id'], result=await calls[call['op']](call))
    except Exception as error:
        tell(id=call['id'], error=getattr(error, 'error_code', None) or codes.get(type(error), repr(error)))


async def main():
    tasks = [asyncio.create_task(tell_states())]
    await client.start()
    while line := await asyncio.to_thread(sys.stdin.readline):
        call = json.loads(line)
        if call['op'] in calls:
            tasks.append(asyncio.create_task(answer(call)))
        else:
            tell(id=call['id'], error='unsupported')


asyncio.run(main())
