/** Local and upgraded sessions across a change of leader. */
import test from 'ava'
import { CreateMode } from '../../../spec/vocabulary/index.js'
import type { Client } from '../../../src/client/recording-client.js'
import { connectClient } from '../../../src/client/io/client-socket.js'
import { Members } from '../../support/members.js'
import { create } from '../../support/requests.js'
import { until } from '../../support/until.js'

test('SESSION-93: a local session ends with the role of its server, and one that is global by then lives on', async (t) => {
  const members = new Members(3, [], { localSessionsEnabled: true, localSessionsUpgradingEnabled: true })
  t.teardown(() => members.stopAll())
  await members.startAll()
  members.elect(3n, 1n, 2n)
  await members.untilServing(1n, 2n, 3n)
  const port = (sid: bigint) => members.servers.get(sid)!.port
  const timeOut = 10_000
  const local: [bigint, Client][] = []
  const global: [bigint, Client][] = []
  for (const sid of [1n, 2n]) {
    local.push([sid, await connectClient({ port: port(sid), timeOut })])
    const owner = await connectClient({ port: port(sid), timeOut })
    const path = `/${sid}`
    await owner.request(create(path, CreateMode.ephemeral))
    global.push([sid, owner])
  }
  await members.crash(3n)
  await Promise.all([...local, ...global].map(([, client]) => client.closed))
  await until('both look', () => members.looking.has(1n) && members.looking.has(2n))
  members.electAmong(1n, 2n)
  await members.untilServing(1n, 2n)
  const again = async ([sid, { sessionId, passwd }]: [bigint, Client]) =>
    (await connectClient({ port: port(sid), sessionId, passwd, timeOut })).response!.timeOut
  t.deepEqual(await Promise.all(local.map(again)), [0, 0])
  t.deepEqual(await Promise.all(global.map(again)), [timeOut, timeOut])
})
