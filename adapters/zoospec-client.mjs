// Drives zoospec/client for `zoospec conform client`: node zoospec-client.mjs {servers}
import { readFileSync } from 'node:fs'
import { createInterface } from 'node:readline'
import { ErrorCode } from 'zoospec'
import { connect } from 'zoospec/client'

const tell = (line) => console.log(JSON.stringify(line))

const { ZOOSPEC_READ_ONLY, ZOOSPEC_SASL, ZOOSPEC_TLS_CA } = process.env
const client = await connect(process.argv[2], {
  sessionTimeout: 4000,
  auth: [{ scheme: 'digest', credentials: 'ann:secret' }],
  keepProcessAlive: true,
  readOnly: ZOOSPEC_READ_ONLY !== undefined,
  ...(ZOOSPEC_SASL && { sasl: { username: 'ann', password: 'secret' } }),
  ...(ZOOSPEC_TLS_CA && { tls: { ca: readFileSync(ZOOSPEC_TLS_CA) } }),
})

const watchSession = () =>
  client.session.signal.addEventListener('abort', () => {
    if (client.state === 'closed') return
    tell({ state: 'Expired' })
    watchSession()
  })
watchSession()

async function tellStates() {
  const names = {
    connecting: 'Disconnected',
    connected: 'SyncConnected',
    readOnly: 'ConnectedReadOnly',
    closed: 'Closed',
  }
  for await (const state of client.states()) tell({ state: names[state] })
}
void tellStates()

/** The first value is the result. The event is the next change, or the next value if the client has missed the change. */
async function watch(path, method, kinds, eventOf) {
  const stop = new AbortController()
  const values = client[method](path, { signal: stop.signal })
  const first = (await values.next()).value
  const report = (event) => {
    if (event && !stop.signal.aborted) tell({ event, path })
    stop.abort()
  }
  const hear = async () => {
    for await (const { type } of client.watch(path, { signal: stop.signal }))
      if (kinds.test(type)) report(type)
  }
  const read = values.next().then(({ done, value }) => report(!done && eventOf(first, value)))
  void Promise.allSettled([hear(), read])
  return first
}

const dataEvent = (before, now) =>
  now === null ? 'NodeDeleted' : before === null ? 'NodeCreated' : 'NodeDataChanged'
const childEvent = (_, now) => (now === null ? 'NodeDeleted' : 'NodeChildrenChanged')
const watchData = (path) => watch(path, 'watchData', /Created|Deleted|Data/, dataEvent)
const watchChildren = (path) => watch(path, 'watchChildren', /Deleted|Children/, childEvent)
const found = (value) => value ?? Promise.reject({ code: 'NoNode' })

const calls = {
  create: async ({ path, data, ephemeral }) => (await client.create(path, data, { ephemeral })).path,
  delete: ({ path }) => client.delete(path),
  exists: async ({ path, watch }) => (await (watch ? watchData(path) : client.exists(path))) !== null,
  getData: async ({ path, watch }) =>
    `${(await (watch ? watchData(path).then(found) : client.getData(path))).data}`,
  getChildren: async ({ path, watch }) =>
    watch ? watchChildren(path).then(found) : (await client.getChildren(path)).children,
  setData: async ({ path, data }) => (await client.setData(path, data)).version,
  close: () => client.close(),
}

// A loop has its event before a later call resolves, but takes more steps to print it.
const answer = (line) => setImmediate(tell, line)
for await (const line of createInterface({ input: process.stdin })) {
  const { id, op, ...call } = JSON.parse(line)
  if (!(op in calls)) tell({ id, error: 'unsupported' })
  else
    calls[op](call).then(
      (result) => answer({ id, result: result ?? null }),
      ({ code, message }) => answer({ id, error: ErrorCode[code] ?? code ?? message }),
    )
}
