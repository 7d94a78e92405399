/** A model of ELECTION-39: when a member replaces the connection of a server that sends nothing. */
import assert from 'node:assert/strict'
import * as fc from 'fast-check'
import { reconnectsAt } from '../../../spec/election/election-timers.js'
import { serverOf } from '../../../spec/election/vote.js'
import { five, fresh, hear, tick } from './commands.js'
import { openMember } from './compare-member.js'

/** The member checks once a second, so it notices both the start and the end of a wait up to a second late. */
const tolerance = 2000

interface Silences {
  readonly tickTime: number
  readonly syncLimit: number
  /** The step at which the search starts. */
  readonly looksAt: number
  readonly steps: readonly { readonly ms: number; readonly from: number }[]
}

export const silences: fc.Arbitrary<Silences> = fc.record({
  tickTime: fc.constantFrom(500, 2000),
  syncLimit: fc.integer({ min: 2, max: 5 }),
  looksAt: fc.nat(15),
  steps: fc.array(
    fc.record({ ms: fc.integer({ min: 1, max: 2000 }), from: fc.integer({ min: 2, max: 6 }) }),
    { minLength: 20, maxLength: 30 },
  ),
})

/** Rejects if a connection is replaced too early or too late. */
export async function compareSilences({ tickTime, syncLimit, looksAt, steps }: Silences): Promise<void> {
  const { network, links, run } = await openMember(five, { tickTime, syncLimit })
  const { voters } = serverOf(1, five)
  // Each server has announced its sid as its port.
  const dialed = new Set<number>()
  network.onAttempt = ({ port }) => void dialed.add(port)
  const heardAt = new Map<number, number>()
  let [now, lookingSince] = [0, Infinity]
  for (const [at, { ms, from }] of steps.entries()) {
    // The member has the best history, and each other server votes for itself. So the search never ends.
    if (at === looksAt) {
      run({ type: 'LOOK', history: { zxid: 0, peerEpoch: 9 } })
      lookingSince = now
    }
    if (links.has(from)) run(hear(from, 'looking', { leader: from, ...fresh }, 1))
    heardAt.set(from, now)
    run(tick(ms))
    now += ms
    await network.drain()
    for (const [sid, { isOpen }] of links) {
      const silentUntil = reconnectsAt(heardAt.get(sid) ?? 0, syncLimit, tickTime)
      const due = voters.includes(sid) ? Math.max(lookingSince + 1000, silentUntil) : Infinity
      const found = `the connection of ${sid} is ${isOpen ? 'open' : 'closed'} at ${now}, and due at ${due}`
      assert.ok(isOpen ? now < due + tolerance : now >= due, found)
      assert.equal(dialed.has(sid), !isOpen, found)
      if (!isOpen) links.delete(sid)
    }
  }
}
