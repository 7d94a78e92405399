/** ENSEMBLE-60 to ENSEMBLE-62: how members stop while clients write. */
import { setImmediate as turn, setTimeout as sleep } from 'node:timers/promises'
import test from 'ava'
import { connectClient } from '../../../src/client/io/client-socket.js'
import { connect } from '../../../src/client/io/connect.js'
import { Members } from '../../support/members.js'

/** On a busy machine a server may need seconds to begin its role. */
const patient = { tickTime: 2000, initLimit: 5, syncLimit: 5 }

const addressOf = ({ host, port }: { readonly host: string; readonly port: number }) => `${host}:${port}`

test('ENSEMBLE-61: a rolling restart loses no acknowledged write and no session', async (t) => {
  const ensemble = await Members.serving(t, 3, { config: patient })
  const client = await connect(ensemble.addresses.map(addressOf).join(','))
  await client.create('/here', '', { ephemeral: true })
  const { id } = client.session
  const written: string[] = []
  let isOver = false
  const write = async () => {
    while (!isOver)
      try {
        const { path } = await client.create('/write-', '', { sequential: true })
        written.push(path.slice(1))
      } catch (error) {
        t.is((error as { readonly effect?: string }).effect, 'unknown')
      }
  }
  const writing = write()
  for (const server of [1, 2, 3]) {
    await ensemble.stop(server)
    const { length } = written
    while (written.length < length + 5) await sleep(5)
    await ensemble.start(server)
    await ensemble.untilServing(server)
  }
  isOver = true
  await writing
  t.is(client.session.id, id)
  t.not(await client.exists('/here'), null)
  const { children } = await client.getChildren('/')
  const lost = written.filter((name) => !children.includes(name))
  t.deepEqual(lost, [])
  await client.close()
})

/** Stops the leader, and connects once to each other server. @returns for each refused client, the milliseconds since the stop */
async function connectWithoutLeader(ensemble: Members): Promise<readonly number[]> {
  const leader = [1, 2, 3].find((each) => ensemble.server(each).mode === 'leading')!
  const others = [1, 2, 3].filter((each) => each !== leader)
  const began = performance.now()
  const stopped = ensemble.stop(leader)
  while (others.some((each) => ensemble.server(each).core !== undefined)) await turn()
  const refusals = await Promise.all(
    others.map((each) =>
      connectClient({ ...ensemble.addresses[each - 1]!, timeOut: 4000 }).then(
        (client) => void client.close(),
        () => performance.now() - began,
      ),
    ),
  )
  await stopped
  await ensemble.start(leader)
  await ensemble.untilServing(1, 2, 3)
  return refusals.filter((time) => time !== undefined)
}

test('ENSEMBLE-63: a client that reconnects just after its leader has stopped is served by the next one', async (t) => {
  const ensemble = await Members.serving(t, 3, { config: patient })
  // On a busy machine an election may outlast the second for which clients are kept. Only then may they be refused.
  for (let elections = 0; elections < 10; elections++) {
    const refusals = await connectWithoutLeader(ensemble)
    t.deepEqual(
      refusals.filter((time) => time < 1000),
      [],
    )
    if (refusals.length === 0) return
  }
  t.fail('no client was served in ten elections')
})

for (const role of ['leading', 'following'])
  test(`ENSEMBLE-60: a server that is ${role} answers the writes that it has taken before it stops`, async (t) => {
    // A server waits one tick for these answers, and a busy machine may need seconds.
    const ensemble = await Members.serving(t, 3, { config: { tickTime: 20_000 } })
    const sid = [1, 2, 3].find((each) => ensemble.server(each).mode === role)!
    const client = await connect(addressOf(ensemble.addresses[sid - 1]!))
    const { stats } = ensemble.server(sid).core!.context
    const before = stats.packetsReceived
    const writes = Promise.all(Array.from({ length: 50 }, (_, at) => client.create(`/${at}`, '')))
    while (stats.packetsReceived < before + 50) await turn()
    await ensemble.stop(sid)
    t.is((await writes).length, 50)
    void client.close()
  })
