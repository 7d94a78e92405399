/** Prompt steps hide no mistake: random small procedures have the same verdict message by message. */
// runner: computes
import test from 'ava'
import { verdictOf } from '../../support/procedures.js'
import { Random } from '../../../src/base/random/random.js'

const all = [1, 2, 3]

/** A procedure of a few steps, which may make no sense. */
function randomProcedure(random: Random): string {
  const below = (limit: number): number => random.below(limit)
  const members = all.slice(0, 1 + below(3))
  const running = new Set(members)
  const lines = [`members ${members.join(' ')}`]
  for (let left = 2 + below(3); left > 0; left--) {
    const sid = 1 + below(3)
    const list = all.filter((each) => each === sid || below(2) === 1).join(' ')
    const choice = below(5)
    if (!running.has(sid)) {
      if (choice === 0) lines.push(`wipe ${sid}`)
      lines.push(`start ${sid} with ${list}`)
      running.add(sid)
    } else if (choice === 0) {
      lines.push(`stop ${sid}`)
      running.delete(sid)
    } else lines.push(choice < 3 ? `restart ${sid} with ${list}` : `wait until ${sid} serves`)
  }
  return lines.length === 1 ? randomProcedure(random) : lines.join('\n')
}

/** The seeds draw procedures of both verdicts early. */
for (const [crashes, seed] of [
  [0, 11],
  [1, 14],
] as const)
  test(`procedures with ${crashes} crashes`, async (t) => {
    t.timeout(600_000)
    const random = new Random(seed)
    const found = new Map<boolean, number>()
    for (let left = 60; left > 0; left--) {
      const text = randomProcedure(random)
      const [quick] = await verdictOf(text, { crashes })
      const [thorough] = await verdictOf(text, { crashes, messages: true }, 20_000)
      if (thorough === 'unfinished') continue
      t.is(quick === 'holds', thorough === 'holds', text)
      found.set(quick === 'holds', (found.get(quick === 'holds') ?? 0) + 1)
    }
    t.log(`${found.get(true)} hold, ${found.get(false)} don't`)
    t.true(found.get(true)! > 0 && found.get(false)! > 3)
  })
