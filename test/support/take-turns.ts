/** Loaded first where test files share a process. ava would start all their tests at once, and their servers would time out. */
import { setImmediate as nextTurn } from 'node:timers/promises'
import test from 'ava'

let latest = Promise.resolve()
const ends: (() => void)[] = []

test.beforeEach(async () => {
  const earlier = latest
  latest = new Promise((end) => ends.push(end))
  await earlier
  // ava reports results only between two turns of the event loop.
  await nextTurn()
})

test.afterEach.always(() => ends.shift()!())
