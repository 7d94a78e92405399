/** SERVICE-27 bounds a server's silence, and not the age of its data. */
// runner: computes, large
import test from 'ava'
import { Client } from '../../src/client/recording-client.js'
import { applyFault } from '../../src/simulate/ensemble/apply-fault.js'
import { clientPort } from '../../src/simulate/ensemble/config-file.js'
import { compareTrees } from '../../src/simulate/ensemble/run-schedule.js'
import { SimulatedEnsemble } from '../../src/simulate/ensemble/simulated-ensemble.js'

/** The milliseconds of the simulation's `syncLimit`. */
const syncTimeout = 2000

/** @param keys settings of the servers that the checks don't know of */
async function start(keys = {}, observers = 0) {
  const ensemble = new SimulatedEnsemble({
    seed: 1,
    servers: 3,
    observers,
    clients: 0,
    duration: 0,
    faults: [],
  })
  for (const { options } of ensemble.members) Object.assign(options.config, keys)
  const pass = (ms: number) => ensemble.runUntil(ensemble.queue.now + ms)
  ensemble.start()
  await pass(6000)
  const find = (mode: string) => ensemble.members.find(({ server }) => server?.mode === mode)!
  return { ensemble, pass, find }
}

for (const [mode, silent] of Object.entries({ following: 'leader', leading: 'quorum' }))
  test(`SERVICE-27: the simulation fails if a server keeps ${mode} without its ${silent}`, async (t) => {
    const isolate = async (keys: object) => {
      const { ensemble, pass, find } = await start(keys)
      const { host } = find(mode)
      for (const other of ensemble.members) ensemble.network.cut(other.host, host)
      await pass(3 * syncTimeout)
      return ensemble.violation
    }
    t.is(await isolate({}), undefined)
    const violation = await isolate({ syncLimit: 8 })
    t.is(violation?.rule, 'SERVICE-27')
    t.regex(violation!.message, new RegExp(`heard from no ${silent}`))
  })

// A follower can't lag as far, because its leader disconnects it when an ACK is late (BROADCAST-69).
test('SERVICE-27: an observer on a slow link serves reads that are older than syncLimit, and then catches up', async (t) => {
  const { ensemble, pass, find } = await start({}, 1)
  const [leader, observer] = [find('leading'), find('observing')]
  let reader!: Client
  void ensemble.network.of('client').connect({ host: observer.host, port: clientPort }, 1000, (link) => {
    reader = new Client(link)
    return { received: (bytes) => reader.received(bytes), drained: () => {}, ended: () => reader.ended() }
  })
  await pass(100)
  await Promise.all([reader.greet({ timeOut: 10_000 }), pass(500)])
  applyFault(ensemble, {
    type: 'thinLink',
    sid: Number(observer.sid),
    direction: 'in',
    rate: 600,
    for: 4 * syncTimeout,
  })
  const writers = Array.from({ length: 8 }, () => ensemble.addClient())
  await pass(1500)
  for (const writer of writers) writer.stopLoad()
  const committed = leader.server!.tree.lastProcessedZxid
  await pass(2 * syncTimeout)
  const [reply] = await Promise.all([reader.request({ op: 'exists', path: '/', watch: false }), pass(100)])
  t.is(observer.server!.mode, 'observing')
  t.is(reply.err, 0)
  t.true(reply.zxid < committed)
  t.throws(() => compareTrees(ensemble), { message: new RegExp(`^server ${observer.sid} ends with`) })
  await pass(8 * syncTimeout)
  t.notThrows(() => compareTrees(ensemble))
  t.is(ensemble.violation, undefined)
})
