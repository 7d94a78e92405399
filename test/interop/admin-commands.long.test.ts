/** The admin server's JSON has the fields and the kinds of values of Apache's, for a standalone server and for members. */
// runner: alone
import { setTimeout as sleep } from 'node:timers/promises'
import test from 'ava'
import { connectClient } from '../../src/client/io/client-socket.js'
import { freePorts } from '../../src/base/io/free-ports.js'
import { ask } from '../support/admin.js'
import { create } from '../support/requests.js'
import { isApacheInstalled } from './apache.js'
import { type Kind, MixedEnsemble } from './mixed-ensemble.js'
import { skipMissing } from '../support/skips.js'

const commands =
  'configuration connections dirs dump get_trace_mask is_read_only last_snapshot leader observers ruok server_stats stats voting_view watch_summary watches watches_by_path zabstate'.split(
    ' ',
  )

/** The kind of each value, with names that differ from server to server replaced. */
function shapeOf(value: unknown): unknown {
  if (Array.isArray(value)) return value.slice(0, 1).map(shapeOf)
  if (typeof value !== 'object' || value === null) return typeof value
  const entries = Object.entries(value).map(([key, each]) => [
    /^-?\d+$/.test(key) ? 'ID' : key,
    shapeOf(each),
  ])
  return Object.fromEntries(entries.sort(([a], [b]) => (String(a) < String(b) ? -1 : 1))) as unknown
}

/** The admin server may open after the port for clients. */
async function untilOpen(port: number): Promise<void> {
  for (let tries = 0; ; tries++) {
    try {
      return void (await ask(port, '/commands/ruok'))
    } catch (error) {
      if (tries === 100) throw error
      await sleep(100)
    }
  }
}

/** The shapes of the answers of the leader, server 1, and of its observer, server 2. */
async function answers(kind: Kind): Promise<Readonly<Record<string, unknown>>> {
  const ports = await freePorts(2)
  const settings = (sid: number) => [
    ...['standaloneEnabled=false', 'admin.enableServer=true', 'admin.serverAddress=127.0.0.1'],
    `admin.serverPort=${ports[sid - 1]}`,
  ]
  const ensemble = await MixedEnsemble.of([kind, kind], settings, [2])
  try {
    ensemble.startAll()
    await ensemble.untilServing(1, 2)
    await Promise.all(ports.map(untilOpen))
    const found: Record<string, unknown> = {}
    for (const sid of ensemble.sids) {
      const client = await connectClient({ port: ensemble.clientPort(sid), timeOut: 8000 })
      await client.request(create(`/e${sid}`, 1))
      await client.request({ op: 'exists', path: '/', watch: true })
      for (const command of commands) {
        const { status, text } = await ask(ports[sid - 1]!, `/commands/${command}`)
        found[`server ${sid}: ${command}`] = [status, shapeOf(JSON.parse(text))]
      }
      await client.close()
    }
    return found
  } finally {
    await ensemble.stop()
  }
}

const name = 'the commands of a leader and of an observer answer in the shape of Apache ZooKeeper'
if (!isApacheInstalled) skipMissing(name, 'zookeeper')
else
  test(name, async (t) => {
    t.timeout(240_000)
    const [ours, apaches] = [await answers('zoospec'), await answers('apache')]
    t.deepEqual(ours, apaches)
  })
