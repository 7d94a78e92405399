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

const calls = {
  create: ({ path, data, ephemeral }, done) =>
    client.a_create(path, data, ephemeral ? ZooKeeper.ZOO_EPHEMERAL : 0, done),
  delete: ({ path }, done) => client.a_delete_(path, -1, done),
  exists: ({ path, watch }, done) =>
    client.a_exists(path, watch, (code, _, stat) =>
      done(code === ZooKeeper.ZNONODE ? 0 : code, _, stat !== undefined),
    ),
  getData: ({ path, watch }, done) =>
    client.a_get(path, watch, (code, error, _, data) => done(code, error, String(data))),
  getChildren: ({ path, watch }, done) => client.a_get_children(path, watch, done),
  setData: ({ path, data }, done) => client.a_set(path, data, -1, (code, error) => done(code, error)),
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
