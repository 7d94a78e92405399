/** Values under renamings. */
// runner: computes
import test from 'ava'
import * as fc from 'fast-check'
import { RenamedValues, Renamings } from '../../../src/check/spaces/network-symmetry.js'
import { Interner } from '../../../src/check/values/interner.js'
import { permutationsOf } from '../../../src/check/models/ensemble-symmetry.js'

interface NamedServers {
  readonly self: number
  /** In the order of their names, but for those that were never renamed. */
  readonly others: readonly number[]
}

const rename = (value: unknown, to: readonly number[]): NamedServers => {
  const { self, others } = value as NamedServers
  return { self: to[self]!, others: others.map((other) => to[other]!).sort((a, b) => a - b) }
}

test('a value is called what renaming it gives, in whatever order values are asked for', async (t) => {
  const permutations = permutationsOf(3, 4)
  const process = fc.nat({ max: 3 })
  const named = fc.record({ self: process, others: fc.uniqueArray(process) })
  await fc.assert(
    fc.property(fc.array(named, { minLength: 1 }), (values) => {
      const interner = new Interner<unknown>()
      const renamed = new RenamedValues(new Renamings(permutations), interner, rename)
      for (const value of values)
        permutations.forEach((to, number) => {
          const found = renamed.of(interner.intern(value), number)
          const isSame = to.every((target, from) => target === from)
          if (!isSame) t.deepEqual(interner.value(found), rename(value, to))
        })
    }),
  )
})

test('two renamings after each other are a third', (t) => {
  const permutations = permutationsOf(3, 3)
  const renamings = new Renamings(permutations)
  permutations.forEach((first, a) =>
    permutations.forEach((second, b) =>
      t.deepEqual(
        permutations[renamings.then(a, b)],
        first.map((process) => second[process]!),
      ),
    ),
  )
})
