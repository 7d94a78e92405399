/** Soon after the faults end, no session of a simulated client may expire any more. */
// runner: computes
import test from 'ava'
import { runSchedule } from '../../src/simulate/ensemble/run-schedule.js'
import { inGate } from '../support/skips.js'

const size = { servers: 3, observers: 0, clients: 8, duration: 11_500 }

// With these seeds, a client would draw a wrong password as it returns.
for (const seed of [26, 35, 62, 80])
  inGate(test.serial)(
    `SERVICE-56: a pause until the faults end is no violation (seed ${seed})`,
    async (t) => {
      const faults = Array.from({ length: size.clients }, (_, client) => ({
        at: 2500,
        fault: { type: 'pauseClient', client, for: 20_000 } as const,
      }))
      const { violation, expired } = await runSchedule({ ...size, seed, faults })
      t.is(violation, undefined)
      t.true(expired > 0)
    },
  )

test.serial('SERVICE-56: a later expiry is a violation', async (t) => {
  const { violation } = await runSchedule(
    { ...size, seed: 1, clients: 1, duration: 2000, faults: [] },
    { prepare: ({ queue, clients }) => void queue.after(6000, () => clients[0]!.pause(12_000)) },
  )
  t.regex(String(violation?.message), /a session expired without a fault/)
})

// Every twelfth seed validates the clients' requests in the servers' traces.
inGate(test.serial)(
  'SERVICE-56: a leader whose clock is set ahead expires a follower’s session in time',
  async (t) => {
    const { violation } = await runSchedule({
      ...size,
      seed: 12,
      clients: 4,
      faults: [
        ...[1, 2, 3].map((sid) => ({ at: 1, fault: { type: 'setClock', sid, ahead: 60_000 } as const })),
        ...[0, 1, 2, 3].map((client) => ({ at: 4000, fault: { type: 'loseClient', client } as const })),
      ],
    })
    t.is(violation, undefined)
  },
)
