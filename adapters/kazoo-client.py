"""Drives kazoo for `zoospec conform client`: python3 kazoo-client.py HOST:PORT[,HOST:PORT...]"""
import json
import os
import sys
import time
from kazoo.client import KazooClient
from kazoo.exceptions import RolledBackError
from kazoo.protocol.states import EventType, KeeperState

states = {
    KeeperState.CONNECTED: 'SyncConnected',
    KeeperState.CONNECTED_RO: 'ConnectedReadOnly',
    KeeperState.CONNECTING: 'Disconnected',
    KeeperState.EXPIRED_SESSION: 'Expired',
    KeeperState.AUTH_FAILED: 'AuthFailed',
    KeeperState.CLOSED: 'Closed',
}
events = {
    EventType.CREATED: 'NodeCreated',
    EventType.DELETED: 'NodeDeleted',
    EventType.CHANGED: 'NodeDataChanged',
    EventType.CHILD: 'NodeChildrenChanged',
}


def tell(**line):
    sys.stdout.write(json.dumps(line) + '\n')
    sys.stdout.flush()


def watcher(call):
    def fired(event):
        time.sleep(0.001)
        tell(event=events[event.type], path=event.path)
    return fired if call['watch'] else None


sasl = {'mechanism': 'DIGEST-MD5', 'username': 'ann', 'password': 'secret', 'principal': 'zk-sasl-md5'}
client = KazooClient(
    sys.argv[1], timeout=4, auth_data=[('digest', 'ann:secret')],
    read_only='ZOOSPEC_READ_ONLY' in os.environ, sasl_options=sasl if 'ZOOSPEC_SASL' in os.environ else None,
    use_ssl='ZOOSPEC_TLS_CA' in os.environ, ca=os.environ.get('ZOOSPEC_TLS_CA'))
client.add_listener(lambda _: tell(state=states[client.client_state]))
client.start(timeout=60)


def multi(call):
    transaction = client.transaction()
    for part in call['ops']:
        data = [part['data'].encode()] if 'data' in part else []
        version = [part['version']] if 'version' in part else []
        getattr(transaction, part['op'].replace('setData', 'set_data'))(part['path'], *data, *version)
    return transaction.commit_async()


def parts(results):
    for result in results:
        if isinstance(result, Exception) and not isinstance(result, RolledBackError):
            raise result
    return results


def fields(stat):
    return stat and {name: str(value) for name, value in stat._asdict().items()}


def create(c):
    return client.create_async(
        c['path'], c['data'].encode(), ephemeral=c['ephemeral'], sequence=c['op'] == 'createSequential')


# Each starts an operation; the second function makes its result readable as JSON.
calls = {
    'create': (create, str),
    'delete': (lambda c: client.delete_async(c['path'], c.get('version', -1)), bool),
    'exists': (lambda c: client.exists_async(c['path'], watcher(c)), bool),
    'getData': (lambda c: client.get_async(c['path'], watcher(c)), lambda result: (result[0] or b'').decode()),
    'getChildren': (lambda c: client.get_children_async(c['path'], watcher(c)), list),
    'setData': (lambda c: client.set_async(c['path'], c['data'].encode(), c.get('version', -1)), lambda stat: stat.version),
    'stat': (lambda c: client.exists_async(c['path']), fields),
    'multi': (multi, parts),
}
calls.update(createSequential=calls['create'], deleteIf=calls['delete'], setDataIf=calls['setData'])


def answer(call, readable, result):
    try:
        tell(id=call['id'], result=readable(result.get(block=False)))
    except Exception as error:
        tell(id=call['id'], error=getattr(error, 'code', None) or repr(error))


for line in sys.stdin:
    call = json.loads(line)
    if call['op'] == 'close':
        client.stop()
        tell(id=call['id'], result=None)
    elif call['op'] == 'chroot':
        tell(id=call['id'], result=True)
    elif call['op'] in calls:
        start, readable = calls[call['op']]
        start(call).rawlink(lambda result, call=call, readable=readable: answer(call, readable, result))
    else:
        tell(id=call['id'], error='unsupported')
