/** A server is made to delay or drop one client. The simulation accepts that only with a cause. */
// runner: computes, large
import test from 'ava'
import { applyFault } from '../../src/simulate/ensemble/apply-fault.js'
import type { Fault } from '../../src/simulate/ensemble/fault.js'
import { SimulatedEnsemble } from '../../src/simulate/ensemble/simulated-ensemble.js'

type Mistake = (ensemble: SimulatedEnsemble) => void

const calm = { seed: 38, servers: 3, observers: 1, clients: 0, duration: 1000 }
const forever = 1_000_000

/** The violation in a liveness phase whose faults begin after ten seconds; empty if there is none. */
async function observe(seconds: number, mistake: Mistake, ...injected: Fault[]): Promise<string> {
  const faults = injected.map((fault) => ({ at: 10_000, fault }))
  const ensemble = new SimulatedEnsemble({ ...calm, faults, liveness: { quorum: [1, 2], socketBuffer: 256 } })
  ensemble.start()
  await ensemble.runUntil(10_000)
  ensemble.liveness!.begin()
  mistake(ensemble)
  for (const fault of injected) applyFault(ensemble, fault)
  for (let second = 0; second < seconds; second++) {
    ensemble.validate(() => ensemble.liveness!.check())
    await ensemble.runUntil(ensemble.queue.now + 1000)
  }
  return ensemble.violation?.message ?? ''
}

const expireLate =
  (sid: bigint, ms: number): Mistake =>
  ({ liveness, queue }) => {
    const end = liveness!.sessionEnded.bind(liveness)
    liveness!.sessionEnded = (session) =>
      void queue.after(session >> 56n === sid ? ms : 0, () => end(session))
  }

test.serial('only a faulty learner’s reports may be late, and not for ever (SESSION-57)', async (t) => {
  const slow: Fault = { type: 'slowDisk', sid: 4, factor: 2, for: forever }
  t.is(await observe(60, expireLate(4n, 26_000), slow), '')
  t.regex(await observe(60, expireLate(4n, 26_000)), /of server 4 doesn't expire/)
  t.regex(await observe(60, expireLate(3n, 26_000), slow), /of server 3 doesn't expire/)
  t.regex(await observe(60, expireLate(4n, forever), slow), /of server 4 doesn't expire/)
})

/** Server 1 sends nothing more to the first client that reads a long znode, and closes its connection later. */
const starve =
  (closesAfter: number): Mistake =>
  (ensemble) => {
    const { clientPort } = ensemble.member(1)
    const send = clientPort.send.bind(clientPort)
    let victim: number | undefined
    clientPort.send = (id, output) => {
      if (victim === undefined && output.length > 100 && output.every((byte) => byte === 0)) {
        victim = id
        ensemble.queue.after(closesAfter, () => clientPort.drop(id))
      }
      return id === victim ? 'taken' : send(id, output)
    }
  }

const readers = (count: number, sid = 1): Fault => ({
  type: 'probeClients',
  kind: 'steadyReader',
  count,
  sid,
  for: forever,
})
const idlers: Fault = { type: 'rudeClients', kind: 'idle', count: 2, sid: 1, for: forever }

test.serial('a reader’s wait is timed unless other readers hold its server’s memory (WIRE-92)', async (t) => {
  t.is(await observe(50, starve(forever), readers(3)), '')
  t.regex(await observe(50, starve(forever), readers(1), idlers), /neither answers nor closes/)
})

test.serial(
  'a reader may be closed only after other readers have starved it for its timeout (WIRE-92)',
  async (t) => {
    t.is(await observe(10, starve(7000), readers(3)), '')
    t.regex(await observe(10, starve(3000), readers(3)), /closes a client/)
    t.regex(await observe(10, starve(7000), readers(1), idlers, readers(2, 2)), /closes a client/)
  },
)

test.serial('a reader may be closed only once it has stalled (WIRE-84)', async (t) => {
  const close = async (kind: 'stalledReader' | 'idle', afterWelcome: number) => {
    const ensemble = new SimulatedEnsemble({ ...calm, duration: forever, faults: [], overload: true })
    ensemble.start()
    await ensemble.runUntil(5000)
    ensemble.reader?.stop()
    const { clientPort } = ensemble.member(1)
    const send = clientPort.send.bind(clientPort)
    clientPort.send = (id, output) => {
      ensemble.queue.after(afterWelcome, () => clientPort.drop(id))
      return send(id, output)
    }
    ensemble.overload!.addClient(kind, ensemble.member(1), 9000)
    await ensemble.runUntil(12_000)
    return ensemble.violation?.rule
  }
  t.is(await close('stalledReader', 1200), undefined)
  t.is(await close('stalledReader', 20), 'WIRE-84')
  t.is(await close('idle', 1200), 'WIRE-84')
})
