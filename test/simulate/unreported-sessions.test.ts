/** Sessions depend on the reports of their learners: they last while those arrive, and expire when the learner is lost. */
// runner: computes, large
import test from 'ava'
import { Client } from '../../src/client/recording-client.js'
import { SimulatedEnsemble } from '../../src/simulate/ensemble/simulated-ensemble.js'

const tickTime = 500
const timeOut = 2 * tickTime

test('SESSION-83, SERVICE-56: activity that a lost learner had not reported extends no session; that is half a tick at most', async (t) => {
  const ensemble = new SimulatedEnsemble({
    seed: 1,
    servers: 3,
    observers: 0,
    clients: 0,
    duration: 0,
    faults: [],
  })
  const { queue } = ensemble
  const pass = (ms: number) => ensemble.runUntil(queue.now + ms)
  // The leader learns of sessions right before its tick ends, so they may expire in the next one at the earliest.
  for (const { clockError } of ensemble.members) clockError.skipped = 200
  ensemble.start()
  await pass(5000)

  /** Milliseconds from a client's last ping, which its server doesn't live to report, to the session's end. */
  async function silence(pings: number): Promise<number> {
    const connecting = clientOf(ensemble, 'server1')
    await pass(20)
    const client = await connecting
    void client.greet({ timeOut }).catch(() => {})
    await pass(500)
    for (let sent = 0; sent < pings; sent++) {
      void client.ping().catch(() => {})
      await pass(20)
    }
    const heard = queue.now
    ensemble.member(1).crash('kill')
    while (ensemble.order.isAlive(client.sessionId)) await pass(5)
    const silent = queue.now - heard
    ensemble.member(1).start()
    await pass(2000)
    return silent
  }

  const silences: number[] = []
  for (let pings = 1; pings <= 13; pings++) silences.push(await silence(pings))
  t.is(ensemble.violation, undefined)
  const [min, max] = [Math.min(...silences), Math.max(...silences)]
  t.log(`ended ${min} to ${max} ms after the last ping, with a timeout of ${timeOut}`)
  t.true(min < timeOut && min > timeOut - tickTime / 2 - 25, `${min}`)
  t.true(max <= timeOut + tickTime + 25, `${max}`)
})

test('SESSION-84: a client that pings in each third of its timeout keeps its session, on every kind of server', async (t) => {
  const ensemble = new SimulatedEnsemble({
    seed: 1,
    servers: 3,
    observers: 1,
    clients: 0,
    duration: 0,
    faults: [],
  })
  const pass = (ms: number) => ensemble.runUntil(ensemble.queue.now + ms)
  ensemble.start()
  await pass(5000)
  const connecting = Promise.all([1, 2, 3, 4].map((sid) => clientOf(ensemble, `server${sid}`)))
  await pass(20)
  const clients = await connecting
  for (const client of clients) void client.greet({ timeOut }).catch(() => {})
  for (let pings = 0; pings < 30; pings++) {
    await pass(timeOut / 3)
    for (const client of clients) void client.ping().catch(() => {})
  }
  t.deepEqual(
    clients.map(({ sessionId }) => ensemble.order.isAlive(sessionId)),
    [true, true, true, true],
  )
})

function clientOf({ network }: SimulatedEnsemble, host: string): Promise<Client> {
  return new Promise((resolve, reject) => {
    network
      .of('client')
      .connect({ host, port: 2181 }, 1000, (link) => {
        const client = new Client({
          send: (bytes) => link.send(bytes),
          end: () => link.end(),
          close: () => link.close(),
          pause: () => link.pause(),
          resume: () => link.resume(),
        })
        resolve(client)
        return { received: (bytes) => client.received(bytes), drained: () => {}, ended: () => client.ended() }
      })
      .catch(reject)
  })
}
