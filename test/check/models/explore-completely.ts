/** Explores subsystems completely at their default bounds, and compares the number of states. */
import test from 'ava'
import { subsystems } from '../../../src/check/models/subsystems.js'
import { explore } from './explore-model.js'
import { defaultsOf } from '../../../src/check/model/model-options.js'

/** @param counts distinct states at the default bounds, by subsystem */
export function explorationTests(counts: Readonly<Record<string, number>>): void {
  for (const [name, distinct] of Object.entries(counts)) {
    const { about, bounds, machines, make } = subsystems.find((subsystem) => subsystem.name === name)!
    test(`${name}: ${about}`, async (t) => {
      const model = make(defaultsOf({ bounds }))
      t.is(model.name, name)
      t.deepEqual(model.initial(), make({}).initial())
      t.true(machines.includes(name))
      const result = await explore(model)
      t.is(result.verdict, 'holds')
      t.true(result.exhausted)
      t.is(result.distinct, distinct)
    })
  }
}
