/** Clients hold locks on all servers, while one server is cut off or fails. */
// runner: computes, large
import test from 'ava'
import type { Client, Lease } from '../../src/client/io/connect.js'
import { Held } from '../../src/client/recipes/held.js'
import type { Schedule } from '../../src/simulate/ensemble/fault.js'
import { runSchedule } from '../../src/simulate/ensemble/run-schedule.js'
import type { RecipeWorkload } from '../../src/simulate/recipes/recipe-workload.js'

const lockOwn = (client: Client, name: string): Promise<Held> => client.lock(`/${name}`)

/** The application relies on an ephemeral znode while a lease is valid. */
const relyingOn =
  (leaseOf: (client: Client) => Lease) =>
  async (client: Client): Promise<Held> => {
    const { path } = await client.create('/own-', '', { ephemeral: true, sequential: true })
    return new Held(client, path, async () => {}, { lease: leaseOf(client), release() {} })
  }

/** @returns the violated rule, and whether each lock was still held after the faults */
async function holdDuring(faults: Schedule['faults'], { acquire = lockOwn, minTimeout = 0 } = {}) {
  const kept: boolean[] = []
  const workload: RecipeWorkload = {
    progress: 'LOCK-44',
    async use({ client, name, isLast, holds, sleep }) {
      if (isLast || client.session.timeout < minTimeout) return
      await using lock = await acquire(client, name)
      holds(lock)
      await sleep(7000)
      kept.push(lock.isHeld)
    },
    checkEnd() {},
  }
  const schedule = {
    seed: 1,
    servers: 3,
    observers: 0,
    // Their servers and timeouts are random, and each server needs a client with a short one.
    clients: 40,
    duration: 7000,
    recipes: ['lock'],
    faults,
  }
  const { violation } = await runSchedule(schedule, { recipes: { lock: () => workload } })
  return { rule: violation?.rule, kept }
}

const isolate = (sid: number) => ({ at: 3000, fault: { type: 'isolate', sid, for: 4000 } as const })
const kill = (sid: number, ms: number) => ({
  at: 3001,
  fault: { type: 'crash', sid, kind: 'kill', for: ms } as const,
})

// Server 3 leads. Followers that restart elect another leader before it has noticed the cut, but too late for the shortest leases.
const cuts = { follower: [isolate(2)], leader: [isolate(3), kill(1, 500), kill(2, 500)] }

for (const [role, faults] of Object.entries(cuts)) {
  test(`SESSION-85, CLIENT-51: a holder at a ${role} that is cut off moves, or is notified before its session ends`, async (t) => {
    const { rule, kept } = await holdDuring(faults)
    t.is(rule, undefined)
    // CLIENT-56: while the others have a leader, each holder moves there in time.
    t.is(kept.includes(false), role === 'leader')
  })

  test(`CLIENT-24: a holder that trusts the answers of a ${role} that is cut off is notified too late`, async (t) => {
    const acquire = relyingOn((client) => client['shared'].connection.lease)
    t.is((await holdDuring(faults, { acquire })).rule, 'SESSION-85')
  })

  test(`SESSION-85: session.lease ends before the session, behind a ${role} that is cut off`, async (t) => {
    const { rule, kept } = await holdDuring(faults, { acquire: relyingOn(({ session }) => session.lease) })
    t.is(rule, undefined)
    t.true(kept.includes(true))
  })
}

test('CLIENT-53: a failover costs no lock', async (t) => {
  const { rule, kept } = await holdDuring([kill(3, 4000)], { minTimeout: 3000 })
  t.is(rule, undefined)
  t.deepEqual(new Set(kept), new Set([true]))
})
