/** The suite finds the case that ended the target when several were running. */
// runner: computes
import test from 'ava'
import type { Client } from '../../../src/client/recording-client.js'
import { UnusableTarget } from '../../../src/conform/io/unusable-target.js'
import { type Outage, Supervisor, type Turn } from '../../../src/conform/suite/run/supervisor.js'
import { type Failure, TargetServers } from '../../../src/conform/suite/target/target-servers.js'

const failure: Failure = { code: 'down', text: 'went down', isPermanent: false }

/** Servers that have ended at each check and are restarted. */
const ending = {
  checkServers: (): Promise<Failure> => Promise.resolve(failure),
}
const outages = () => new Supervisor(ending as unknown as TargetServers)

async function runAlone<T>(
  supervisor: Supervisor,
  work: (turn: Turn) => Promise<T>,
  isFine: (value: T) => boolean,
) {
  using turn = await supervisor.takeTurn('alone')
  let outcome
  while (outcome === undefined) outcome = await turn.supervise(work(turn), isFine)
  return outcome
}

test('work that finds the target down does not fail and is repeated', async (t) => {
  let times = 0
  const work = () => {
    return ++times < 3 ? Promise.reject(new UnusableTarget('nobody is there')) : Promise.resolve('passed')
  }
  t.deepEqual(await runAlone(outages(), work, () => true), { value: 'passed' })
})

test('work that can never begin reports that the target is down', async (t) => {
  const work = () => Promise.reject(new UnusableTarget('nobody is there'))
  t.deepEqual(await runAlone(outages(), work, () => true), { failure })
})

test('work that ends the target fails at once', async (t) => {
  const found = await runAlone(
    outages(),
    () => Promise.resolve('failed'),
    () => false,
  )
  t.deepEqual(found, { value: 'failed', failure })
})

/** A server whose health check fails while `isBusy`. Its sockets and its restart are out of reach. */
function watch(isBusy: () => boolean) {
  const client = { isClosed: false, destroy() {} } as Client
  const health = {
    hasAnswered: true,
    isAnswering: async () => !isBusy(),
    isCommitting: async () => true,
    forgetSilence() {},
  }
  const control = { renew: () => Promise.reject(new Error('no restart')) }
  const parts = [[{}, {}], control, [client, client], {}, health, health, 1, {}]
  const recorded: Outage[] = []
  const servers = new TargetServers(...(parts as unknown as ConstructorParameters<typeof TargetServers>))
  return { recorded, supervisor: new Supervisor(servers, (outage) => recorded.push(outage)) }
}

test('a server that answers once the load has stopped has no outage, and the late work is repeated alone', async (t) => {
  let load = 0
  const { recorded, supervisor } = watch(() => load > 0)
  const run = (turns: number) =>
    supervisor.runProbe(async () => {
      const others = load++
      for (let left = turns; left > 0; left--) await new Promise(setImmediate)
      load--
      return others === 0
    }, Boolean)
  const [long, late] = [run(20), run(1)]
  t.deepEqual([await long, await late, recorded], [{ value: true }, { value: true }, []])
})

test('a server that is silent without load too is lost', async (t) => {
  const { recorded, supervisor } = watch(() => true)
  const { failure: found } = await supervisor.runProbe(async () => false, Boolean)
  t.like(found, { isPermanent: true })
  t.regex(recorded[0]!.text, /^stopped responding/)
})

test('work that waits lets the next one run, and continues only after that has ended', async (t) => {
  const { supervisor } = watch(() => false)
  const events: string[] = []
  let reply!: () => void
  const waiting = runAlone(
    supervisor,
    async (turn) => {
      await turn.leaveIfSlow(new Promise((resolve) => (reply = resolve)))
      await turn.take()
      return events.push('the first continues')
    },
    Boolean,
  )
  const next = runAlone(
    supervisor,
    async () => {
      reply()
      await new Promise(setImmediate)
      return events.push('the second ends')
    },
    Boolean,
  )
  await Promise.all([waiting, next])
  t.deepEqual(events, ['the second ends', 'the first continues'])
})
