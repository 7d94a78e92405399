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

/** What ends the watches of each path. */
const removals = new Map()
const removalOf = (path) => removals.get(path) ?? removals.set(path, new AbortController()).get(path)

/**
 * The library offers no one-time watches, so a loop stands in for each. Its first value is the result. The event is the next change, or the
 * next value if the client has missed the change.
 * @param eventsOf gives the events that reach the watch, by the first value; none if the read sets no watch
 */
async function watch(path, method, eventsOf) {
  const stop = new AbortController()
  const signal = AbortSignal.any([stop.signal, removalOf(path).signal])
  // The types of events come from a persistent watch, which must be there before the read.
  Array.fromAsync(client.watch(path, { signal })).catch(() => {})
  const values = client[method](path, { signal })
  const { value: first } = await values.next().catch((error) => (stop.abort(), Promise.reject(error)))
  const events = eventsOf(first)
  const report = (event) => {
    if (event && !signal.aborted) tell({ event, path })
    stop.abort()
  }
  const hear = async () => {
    for await (const { type } of client.watch(path, { signal })) if (events.includes(type)) report(type)
  }
  const read = async () => {
    const { done, value } = await values.next()
    report(!done && (value === null ? 'NodeDeleted' : events[0]))
  }
  if (events.length === 0) await values.return().then(() => stop.abort())
  else void Promise.allSettled([hear(), read()])
  return first
}

const ofZnode =
  (change, ofNone = []) =>
  (first) =>
    first === null ? ofNone : [change, 'NodeDeleted']
const found = (value) => value ?? Promise.reject({ code: 'NoNode' })

async function addWatch({ path, recursive }) {
  const hear = async () => {
    for await (const event of client.watch(path, { recursive, signal: removalOf(path).signal }))
      if (event.type !== 'missed') tell({ event: event.type, path: event.path })
  }
  hear().catch(() => {})
  await client.sync() // Loops don't report the answers to their requests, but this one comes after them.
}

async function removeWatches({ path }) {
  removalOf(path).abort()
  removals.delete(path)
  await client.sync()
}

const create =
  (sequential) =>
  async ({ path, data, ephemeral }) =>
    (await client.create(path, data, { ephemeral, sequential })).path
const remove = ({ path, version = -1 }) => client.delete(path, { version })
const setData = async ({ path, data, version = -1 }) =>
  (await client.setData(path, data, { version })).version
const fields = (stat) =>
  stat && Object.fromEntries(Object.entries(stat).map(([name, value]) => [name, `${value}`]))

const calls = {
  create: create(false),
  createSequential: create(true),
  delete: remove,
  deleteIf: remove,
  exists: async ({ path, watch: isWatched }) =>
    (await (isWatched
      ? watch(path, 'watchData', ofZnode('NodeDataChanged', ['NodeCreated']))
      : client.exists(path))) !== null,
  getData: async ({ path, watch: isWatched }) =>
    `${(await (isWatched ? watch(path, 'watchData', ofZnode('NodeDataChanged')).then(found) : client.getData(path))).data}`,
  getChildren: async ({ path, watch: isWatched }) =>
    isWatched
      ? watch(path, 'watchChildren', ofZnode('NodeChildrenChanged')).then(found)
      : (await client.getChildren(path)).children,
  setData,
  setDataIf: setData,
  stat: async ({ path }) => fields(await client.exists(path)),
  multi: async ({ ops }) =>
    (await client.multi(ops.map(({ op, path, ...others }) => ({ [op]: path, ...others })))).map(
      (result) => result?.path,
    ),
  addWatch,
  removeWatches,
  chroot: async () => true,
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
