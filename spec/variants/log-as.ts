/** `logAs` changes the fields of the transactions that a leader proposes (FILES-21). */
import type { RecoveryContext, RecoveryEvent } from '../files/recovery-machine.js'
import type { Transaction } from '../files/replay-model.js'
import { named } from '../notation/named.js'
import { provide } from './provide.js'
import type { Change } from './variant.js'

const { does } = named<RecoveryContext, RecoveryEvent>()

/**
 * Returns a change of the machine `recovery` that rewrites each transaction before it is logged. The actions of the replay get
 * the result.
 * @throws VariantError when the change is applied to another machine
 * @throws TypeError at a write, if `rewrite` returns no transaction
 */
export function logAs(rewrite: (transaction: Transaction) => Transaction): Change {
  const append = does<'COMMIT'>(({ log }, { transaction }) => {
    const logged = rewrite(transaction)
    if (typeof logged?.type !== 'string')
      throw new TypeError(`logAs must return a transaction, also for ${transaction.type}`)
    return { log: [...log, logged] }
  })
  return provide({ actions: { append } })
}
