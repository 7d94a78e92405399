/** A message on a link that is cut stays on its sender's side. */
// runner: computes
import test from 'ava'
import { isBlocked, layoutOf, positionOf } from '../../../src/site/animation/layout.js'
import type { Flight } from '../../../src/site/animation/picture.js'

const vote: Flight = { id: 1, from: 'server 2', to: 'server 0', label: 'vote 3', kind: 'vote', sentAt: 0 }

test('a vote stops before the cut, and arrives where there is none', (t) => {
  const layout = layoutOf({ servers: 3, clients: 0, hasTree: false }, 800, 500)
  const nearer = (blocked: boolean, time: number): boolean => {
    const { x, y } = positionOf({ ...vote, endsAt: 1 }, layout, time, blocked)
    const [from, to] = [layout.servers[2]!, layout.servers[0]!]
    return Math.hypot(x - from.x, y - from.y) < Math.hypot(x - to.x, y - to.y)
  }
  t.true(isBlocked(vote, { cut: [[0, 2]] }))
  t.false(isBlocked(vote, { cut: [[0, 1]] }))
  t.true(nearer(true, 1))
  t.false(nearer(false, 1))
})
