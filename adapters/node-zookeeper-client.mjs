// Drives node-zookeeper-client for `zoospec conform client`, where it is installed: node node-zookeeper-client.mjs {servers}
import { createRequire } from 'node:module'
import { createInterface } from 'node:readline'

const zookeeper = createRequire(`${process.cwd()}/`)('node-zookeeper-client')
const tell = (line) => console.log(JSON.stringify(line))

const states = {
  SYNC_CONNECTED: 'SyncConnected',
  CONNECTED_READ_ONLY: 'ConnectedReadOnly',
  DISCONNECTED: 'Disconnected',
  EXPIRED: 'Expired',
  AUTH_FAILED: 'AuthFailed',
}
const events = { 1: 'NodeCreated', 2: 'NodeDeleted', 3: 'NodeDataChanged', 4: 'NodeChildrenChanged' }

const client = zookeeper.createClient(process.argv[2], { sessionTimeout: 4000 })
client.on('state', (state) => tell({ state: states[state.getName()] }))
client.addAuthInfo('digest', Buffer.from('ann:secret'))
client.connect()

const watcher = ({ watch }) =>
  watch ? (event) => tell({ event: events[event.getType()], path: event.getPath() }) : null

const { CreateMode } = zookeeper
const create = (suffix) => (call, done) =>
  client.create(
    call.path,
    Buffer.from(call.data),
    CreateMode[(call.ephemeral ? 'EPHEMERAL' : 'PERSISTENT') + suffix],
    done,
  )
const remove = ({ path, version = -1 }, done) => client.remove(path, version, done)
const setData = ({ path, data, version = -1 }, done) =>
  client.setData(path, Buffer.from(data), version, (error, stat) => done(error, stat?.version))

/** The library has numbers of 64 bits as buffers. */
const fields = (stat) =>
  Object.fromEntries(
    stat.specification.map(({ name }) => [
      name,
      Buffer.isBuffer(stat[name]) ? String(stat[name].readBigInt64BE()) : stat[name],
    ]),
  )

function multi({ ops }, done) {
  const transaction = client.transaction()
  for (const { op, path, data, version } of ops)
    if (op === 'create') transaction.create(path, Buffer.from(data))
    else if (op === 'setData') transaction.setData(path, Buffer.from(data), version)
    else transaction[op === 'delete' ? 'remove' : op](path, version)
  transaction.commit((error, results) =>
    done(
      error,
      results?.map(({ path }) => path),
    ),
  )
}

const calls = {
  create: create(''),
  createSequential: create('_SEQUENTIAL'),
  delete: remove,
  deleteIf: remove,
  exists: (call, done) =>
    client.exists(call.path, watcher(call), (error, stat) => done(error, Boolean(stat))),
  getData: (call, done) =>
    client.getData(call.path, watcher(call), (error, data) => done(error, String(data ?? ''))),
  getChildren: (call, done) => client.getChildren(call.path, watcher(call), done),
  setData,
  setDataIf: setData,
  stat: ({ path }, done) => client.exists(path, (error, stat) => done(error, stat && fields(stat))),
  multi,
  chroot: (_, done) => done(null, true),
  close: (_, done) => {
    client.once('disconnected', () => done())
    client.close()
  },
}

for await (const line of createInterface({ input: process.stdin })) {
  const { id, op, ...call } = JSON.parse(line)
  if (!(op in calls)) tell({ id, error: 'unsupported' })
  else
    calls[op](call, (error, result = null) =>
      tell(error ? { id, error: error.code ?? String(error) } : { id, result }),
    )
}
