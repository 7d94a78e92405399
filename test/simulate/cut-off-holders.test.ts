/** Clients hold locks on all servers, while one server is cut off or fails. */
// runner: computes, large
import test from 'ava'
import { Held } from '../../src/client/recipes/held.js'
import type { Schedule } from '../../src/simulate/ensemble/fault.js'
import { runSchedule } from '../../src/simulate/ensemble/run-schedule.js'
import type { RecipeWorkload } from '../../src/simulate/recipes/recipe-workload.js'

/** @returns the violated rule, and whether each lock was still held after the faults */
async function holdDuring(faults: Schedule['faults'], { trustsAnyAnswer = false, minTimeout = 0 } = {}) {
  const kept: boolean[] = []
  const workload: RecipeWorkload = {
    progress: 'LOCK-44',
    async use({ client, name, isLast, holds, sleep }) {
      if (isLast || client.session.timeout < minTimeout) return
      await using lock = trustsAnyAnswer
        ? new Held(
            client,
            (await client.create('/own-', '', { ephemeral: true, sequential: true })).path,
            async () => {},
          )
        : await client.lock(`/${name}`)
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

// Server 3 leads. Followers that restart elect another leader before it has noticed the cut.
const cuts = { follower: [isolate(2)], leader: [isolate(3), kill(1, 10), kill(2, 10)] }

for (const [role, faults] of Object.entries(cuts)) {
  test(`SESSION-85, CLIENT-51: a holder at a ${role} that is cut off moves, or is notified before its session ends`, async (t) => {
    const { rule, kept } = await holdDuring(faults)
    t.is(rule, undefined)
    // CLIENT-56: while the others have a leader, each holder moves there in time.
    t.is(kept.includes(false), role === 'leader')
  })

  test(`CLIENT-24: a holder that trusts the answers of a ${role} that is cut off is notified too late`, async (t) => {
    t.is((await holdDuring(faults, { trustsAnyAnswer: true })).rule, 'SESSION-85')
  })
}

test('CLIENT-53: a failover costs no lock', async (t) => {
  const { rule, kept } = await holdDuring([kill(3, 4000)], { minTimeout: 3000 })
  t.is(rule, undefined)
  t.deepEqual(new Set(kept), new Set([true]))
})
