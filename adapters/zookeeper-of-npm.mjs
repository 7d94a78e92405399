// Drives `zookeeper` of npm for `zoospec conform client`, where it is installed. The library prints on standard output,
// so the adapter writes to descriptor 3: node zookeeper-of-npm.mjs {servers} 3>&1 >&2
import { writeSync } from 'node:fs'
import { createRequire } from 'node:module'
import { createInterface } from 'node:readline'

const ZooKeeper = createRequire(`${process.cwd()}/`)('zookeeper')
const tell = (line) => writeSync(3, `${JSON.stringify(line)}\n`)

const client = new ZooKeeper({
  connect: process.argv[2],
  timeout: 4000,
  debug_level: ZooKeeper.ZOO_LOG_LEVEL_ERROR,
})
client.on('connect', () => tell({ state: 'SyncConnected' }))
client.on('connecting', () => tell({ state: 'Disconnected' }))
const endings = {
  [ZooKeeper.ZOO_EXPIRED_SESSION_STATE]: 'Expired',
  [ZooKeeper.ZOO_AUTH_FAILED_STATE]: 'AuthFailed',
}
client.on('close', (_, code) => tell({ state: endings[code] ?? 'Closed' }))
const events = {
  created: 'NodeCreated',
  deleted: 'NodeDeleted',
  changed: 'NodeDataChanged',
  child: 'NodeChildrenChanged',
}
for (const [name, event] of Object.entries(events)) client.on(name, (_, path) => tell({ event, path }))
client.init()
client.add_auth('digest', 'ann:secret', () => {})

const create =
  (flags) =>
  ({ path, data, ephemeral }, done) =>
    client.a_create(path, data, flags | (ephemeral ? ZooKeeper.ZOO_EPHEMERAL : 0), done)
const remove = ({ path, version = -1 }, done) => client.a_delete_(path, version, done)
const setData = ({ path, data, version = -1 }, done) =>
  client.a_set(path, data, version, (code, error, stat) => done(code, error, stat?.version))

/** The library has times as dates, the owner in hexadecimal, and zxids as numbers. */
const fields = ({ ctime, mtime, ephemeralOwner, czxid, mzxid, pzxid, ...others }) => ({
  ...others,
  ctime: Number(ctime),
  mtime: Number(mtime),
  czxid: `${BigInt(czxid)}`,
  mzxid: `${BigInt(mzxid)}`,
  pzxid: `${BigInt(pzxid)}`,
  ephemeralOwner: `${BigInt.asIntN(64, BigInt(`0x${ephemeralOwner}`))}`,
})

const calls = {
  create: create(0),
  createSequential: create(ZooKeeper.ZOO_SEQUENCE),
  delete: remove,
  deleteIf: remove,
  exists: ({ path, watch }, done) =>
    client.a_exists(path, watch, (code, _, stat) =>
      done(code === ZooKeeper.ZNONODE ? 0 : code, _, Boolean(stat)),
    ),
  getData: ({ path, watch }, done) =>
    client.a_get(path, watch, (code, error, _, data) => done(code, error, String(data ?? ''))),
  getChildren: ({ path, watch }, done) => client.a_get_children(path, watch, done),
  setData,
  setDataIf: setData,
  stat: ({ path }, done) =>
    client.a_exists(path, false, (code, error, stat) =>
      done(code === ZooKeeper.ZNONODE ? 0 : code, error, stat && fields(stat)),
    ),
  chroot: (_, done) => void done(0, '', true),
  close: (_, done) => {
    client.close()
    done(0)
  },
}

for await (const line of createInterface({ input: process.stdin })) {
  const { id, op, ...call } = JSON.parse(line)
  if (!(op in calls)) tell({ id, error: 'unsupported' })
  else {
    const refusal = calls[op](call, (code, _, result = null) =>
      tell(code === 0 ? { id, result } : { id, error: code }),
    )
    if (refusal) tell({ id, error: refusal }) // then there is no callback
  }
}
