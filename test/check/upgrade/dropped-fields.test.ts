/** In a mix, an old server keeps only those fields of transactions and votes that its version knows. */
// runner: large
import test from 'ava'
import { record } from '../../../spec/election/election-actions.js'
import type { ElectionContext, ElectionEvent } from '../../../spec/election/election-types.js'
import { named } from '../../../spec/notation/named.js'
import { provide } from '../../../spec/variants/index.js'
import type { Variant } from '../../../spec/variants/variant.js'
import { Random } from '../../../src/base/random/random.js'
import { defaultsOf } from '../../../src/check/model/model-options.js'
import { findModel } from '../../../src/check/models/built-in-models.js'
import { changes, stamped } from './changes.js'

/** The versions of the servers that hold a stamp at some point of seeded walks, after they have started. */
function findHolders(model: string, variant: Variant): readonly string[] {
  const builtIn = findModel(model)!
  const bounds = { ...defaultsOf(builtIn), servers: 2, crashes: 0, upgrade: true }
  const { plain } = builtIn.make(bounds, variant)
  const random = new Random(1)
  const holders = new Set<string>()
  for (let walk = 0; walk < 60; walk++) {
    let state = plain.initial()[0]
    for (let step = 0; step < 60 && plain.actions(state).length > 0; step++) {
      state = plain.next(state, random.pick(plain.actions(state)))
      const { locals } = state as { readonly locals: readonly { readonly isNew: boolean }[] }
      if (locals[0]!.isNew === locals[1]!.isNew) break
      for (const local of locals)
        if (JSON.stringify(local).includes('"stamp"')) holders.add(local.isNew ? 'new' : 'old')
    }
  }
  return [...holders].sort()
}

test('an old server drops a new field of a transaction', (t) => {
  t.deepEqual(findHolders('ensemble', stamped.besideSpec), ['new'])
  t.deepEqual(findHolders('ensemble', stamped.besideDropper), ['new'])
})

test('an old version keeps a field that it declares', (t) => {
  t.deepEqual(findHolders('ensemble', stamped.besideKeeper), ['new', 'old'])
})

test('an old version without keeps drops a new field', (t) => {
  t.deepEqual(findHolders('ensemble', changes.undeclaredStamp), ['new'])
})

test('an old server drops a new field of a vote', (t) => {
  const stamping = named<ElectionContext, ElectionEvent>().does<'NOTIFICATION'>((each, heard) => ({
    ...record(each, heard),
    vote: { ...each.vote!, stamp: true },
  }))
  const machines = { election: provide({ actions: { record: stamping } }) }
  t.deepEqual(findHolders('election', { ...stamped.besideSpec, machines }), ['new'])
})
