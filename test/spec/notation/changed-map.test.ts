/** Maps made of one another are what plain copies would be, whichever version is read, and in whatever order. */
// runner: computes
import test from 'ava'
import * as fc from 'fast-check'
import { changedMap } from '../../../spec/notation/changed-map.js'

const change = fc.tuple(fc.nat(40), fc.option(fc.nat(9), { nil: undefined }))
const step = fc.record({ from: fc.nat(), changes: fc.array(change, { maxLength: 3 }), read: fc.nat() })

test('each version stays what it was', async (t) => {
  await fc.assert(
    fc.property(fc.nat(60), fc.array(step, { maxLength: 30 }), (size, steps) => {
      const first = new Map(Array.from({ length: size }, (_, key) => [key, key % 10]))
      const versions: { map: ReadonlyMap<number, number>; plain: ReadonlyMap<number, number> }[] = [
        { map: first, plain: new Map(first) },
      ]
      for (const { from, changes, read } of steps) {
        const { map, plain } = versions[from % versions.length]!
        const copy = new Map(plain)
        for (const [key, value] of changes)
          if (value === undefined) copy.delete(key)
          else copy.set(key, value)
        versions.push({ map: changedMap(map, ...changes), plain: copy })
        const looked = versions[read % versions.length]!
        t.deepEqual(sorted(looked.map), sorted(looked.plain))
      }
      for (const { map, plain } of versions) {
        t.is(map.size, plain.size)
        for (const key of first.keys()) t.is(map.get(key), plain.get(key))
      }
    }),
  )
})

const sorted = (map: ReadonlyMap<number, number>) => [...map].sort(([a], [b]) => a - b)
