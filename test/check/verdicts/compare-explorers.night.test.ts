/** The checker and the simple explorer agree on mutants, on the known bugs, and on the spec at larger bounds. */
// runner: computes
import test from 'ava'
import { recipeNames } from '../../../spec/recipes/recipe.js'
import { mutantsOf } from '../../../src/check/mutate/mutants.js'
import { shippedVariants } from '../../../src/check/variants/shipped-variants.js'
import { specMachines } from '../../../src/check/variants/spec-machines.js'
import { compareExplorers } from './compare-explorers.js'
import type { Bounds } from './compared-models.js'

const whole: readonly (readonly [model: string, bounds: Bounds])[] = [
  ['ensemble', { servers: 2, epochs: 2, crashes: 1, symmetry: false }],
  ['ensemble', { servers: 1, observers: 1, epochs: 1, forwarded: 1, crashes: 0, symmetry: false }],
  ['ensemble', { servers: 2, epochs: 2, transactions: 0, crashes: 0, partitions: 1, symmetry: false }],
  // Here the checker takes states that differ in names only for one.
  ['ensemble', { servers: 2, epochs: 1, errors: 1 }],
  ['ensemble', { servers: 3, epochs: 1, transactions: 0, crashes: 0 }],
  ['broadcast', { servers: 2, transactions: 0, symmetry: false }],
  ['election', { servers: 2, rounds: 2, crashes: 1, epochs: 1 }],
  ['composed', { servers: 2, rounds: 1, transactions: 1, crashes: 0 }],
]
for (const [model, bounds] of whole)
  test.serial(`${model} with ${JSON.stringify(bounds)}: the same states, and nothing broken`, async (t) => {
    const { differs, rule, states } = await compareExplorers(model, bounds)
    t.is(differs, null)
    t.is(rule, null)
    t.true(states > 100)
  })

const small: readonly Bounds[] = [
  { servers: 1, observers: 1, history: 1, epochs: 1, transactions: 2, crashes: 0, symmetry: false },
  { servers: 2, history: 1, epochs: 2, transactions: 1, crashes: 1, symmetry: false },
  { servers: 1, observers: 1, epochs: 1, transactions: 1, crashes: 0, snap: true, symmetry: false },
]
test.serial('the shipped variants violate the same rules', async (t) => {
  t.timeout(900_000)
  const broken = new Set<string>()
  for (const variant of shippedVariants)
    for (const bounds of small) {
      const { differs, rule } = await compareExplorers('ensemble', bounds, variant, 600)
      t.is(differs, null, `${variant.id} with ${JSON.stringify(bounds)}`)
      if (rule !== null) broken.add(variant.id)
    }
  t.true(broken.size >= 10, [...broken].join(' '))
})

/** By machine: the model that runs it, and bounds of a few dozen states. Mutants take them in turn. */
const tiny: Readonly<Record<string, readonly [model: string, ...bounds: readonly Bounds[]]>> = {
  leader: ['ensemble', ...ensembles()],
  follower: ['ensemble', ...ensembles()],
  server: ['ensemble', ...ensembles()],
  election: ['election', { servers: 2 }, { servers: 1, observers: 1, crashes: 1, epochs: 1 }],
  service: ['service', { sessions: 1, requests: 1, symmetry: false }],
  session: ['session', { sessions: 1, connections: 1 }],
  tree: ['tree', { requests: 1 }],
  acl: ['acl', { connections: 1, symmetry: false }],
  wire: ['wire', {}],
  client: ['client', { requests: 2 }],
  lock: ['lock', { clients: 2, lag: 0, symmetry: false }],
  ...Object.fromEntries(
    recipeNames
      .filter((name) => !name.endsWith('lock'))
      .map((name) => [name, [name, { clients: 1, lag: 0, calls: 1, ends: 1, losses: 1, symmetry: false }]]),
  ),
}

function ensembles(): readonly Bounds[] {
  return [
    { servers: 2, epochs: 1, crashes: 0, symmetry: false },
    { servers: 1, observers: 1, history: 1, epochs: 1, transactions: 0, crashes: 1, symmetry: false },
    { servers: 1, epochs: 2, transactions: 1, crashes: 1, snapshots: 1, errors: 1, symmetry: false },
  ]
}

/** States after which a mutant is given up. */
const enough = 60

let compared = 0
for (const [id, [model, ...bounds]] of Object.entries(tiny))
  test.serial(`mutants of the ${id} machine have the same states, and break the same`, async (t) => {
    t.timeout(900_000)
    const mutants = [...mutantsOf(specMachines.find((machine) => machine.id === id)!).entries()]
    let killed = 0
    for (const [at, mutant] of mutants) {
      const { differs, rule } = await compareExplorers(
        model,
        bounds[at % bounds.length]!,
        mutant.variant,
        enough,
      )
      t.is(differs, null, mutant.id)
      if (rule !== null) killed++
    }
    compared += mutants.length
    t.true(killed > 0)
  })

test.serial('these are a thousand', (t) => {
  t.true(compared > 1000, `${compared}`)
})
