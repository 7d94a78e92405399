/** What the client keeps in memory doesn't grow with the number of calls, even if their signals never abort. */
// runner: alone, large
import { setTimeout as sleep } from 'node:timers/promises'
import { queryObjects } from 'node:v8'
import test from 'ava'
import { connect } from '../../src/client/io/connect.js'
import { startServer } from '../../src/server/io/embedded-server.js'
import { Random } from '../../src/base/random/random.js'
import { carelessUses, type Use } from '../interop/careless-uses.js'

/** How often each is used. */
const times = 60

test('no use of the client leaves a signal behind', async (t) => {
  await using server = await startServer()
  await using client = await connect(server.address)
  const random = new Random(1)
  const signals = (): number => queryObjects(AbortSignal, { format: 'count' })
  const before = signals()
  const useOnce = async (use: Use): Promise<void> => {
    const giveUp = new AbortController()
    const timer = setTimeout(() => giveUp.abort(), 50)
    await use(client, { signal: giveUp.signal }, random).catch(() => {})
    clearTimeout(timer)
  }
  for (const use of Object.values(carelessUses))
    await Promise.all(Array.from({ length: times }, () => useOnce(use)))
  // What was given up is removed in the background, which each count of the heap interrupts.
  const end = Date.now() + 60_000
  let left: number
  while ((left = signals() - before) > times / 2 && Date.now() < end) await sleep(1000)
  t.true(left <= times / 2, `${left} signals are left after ${times} uses of each kind`)
})
