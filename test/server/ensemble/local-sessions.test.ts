/** Local and upgraded sessions across a change of leader. */
import test from 'ava'
import { CreateMode } from '../../../spec/vocabulary/index.js'
import type { Client } from '../../../src/client/recording-client.js'
import { connectClient } from '../../../src/client/io/client-socket.js'
import { Members } from '../../support/members.js'
import { create } from '../../support/requests.js'
import { until } from '../../support/until.js'

test('SESSION-93: a local session ends with the role of its server, and one that is global by then lives on', async (t) => {
  const config = { localSessionsEnabled: true, localSessionsUpgradingEnabled: true }
  const members = await Members.serving(t, 3, { config, steered: true })
  const port = (sid: number) => members.server(sid).port
  const timeOut = 10_000
  const local: [number, Client][] = []
  const global: [number, Client][] = []
  for (const sid of [1, 2]) {
    local.push([sid, await connectClient({ port: port(sid), timeOut })])
    const owner = await connectClient({ port: port(sid), timeOut })
    const path = `/${sid}`
    await owner.request(create(path, CreateMode.ephemeral))
    global.push([sid, owner])
  }
  await members.kill(3)
  await Promise.all([...local, ...global].map(([, client]) => client.closed))
  await until('both look', () => members.looking.has(1) && members.looking.has(2))
  members.electAmong(1, 2)
  await members.untilServing(1, 2)
  const again = async ([sid, { sessionId, passwd }]: [number, Client]) =>
    (await connectClient({ port: port(sid), sessionId, passwd, timeOut })).response!.timeOut
  t.deepEqual(await Promise.all(local.map(again)), [0, 0])
  t.deepEqual(await Promise.all(global.map(again)), [timeOut, timeOut])
})
