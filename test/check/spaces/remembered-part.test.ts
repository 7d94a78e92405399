/** Steps of the world that are remembered by what they have read. */
// runner: computes
import test from 'ava'
import { type AnyNetwork, NetworkValues } from '../../../src/check/spaces/network-values.js'
import { type AnyPart, RememberedPart } from '../../../src/check/spaces/world-steps.js'

test('a field that is read only later still tells states apart, and one that is never read does not', (t) => {
  const view = (_: number, local: unknown) => local
  const tables = new NetworkValues({ processes: ['switch', 'lamp'], view } as unknown as AnyNetwork)
  let asked = 0
  // The lamp's colour matters only when the switch is on.
  const steps = (_: unknown, views: readonly unknown[]) => {
    asked++
    const [{ on }, lamp] = views as [{ on: boolean }, { colour: number; age: number }]
    return [{ action: on ? lamp.colour : 0 }]
  }
  const part = new RememberedPart({ steps } as unknown as AnyPart, tables, ({ action }) => action as number)
  const seen = (on: boolean, colour: number, age = 1) => {
    const row = [
      tables.locals.intern({ on }),
      tables.locals.intern({ colour, age }),
      tables.worlds.intern({}),
    ]
    return part.of(tables.overviewOf(Int32Array.from(row)))[0]
  }
  t.deepEqual([seen(false, 1), seen(false, 2), seen(true, 1), seen(true, 2)], [0, 0, 1, 2])
  const before = asked
  t.is(seen(true, 2, 5), 2)
  t.is(asked, before)
})
