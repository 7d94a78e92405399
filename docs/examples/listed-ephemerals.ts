/**
 * The fix of ZOOKEEPER-3145, in 3.6.0: a closeSession lists its ephemeral znodes. An old server neither writes nor reads the list. A
 * new one also deletes the session's unlisted znodes, so it can follow an old leader.
 *
 * So the upgrade doesn't need the switch `closeSessionTxn.enabled`. Apache added it to turn the new code off without a rollback.
 * Set it alike on all servers: otherwise they confuse the list with the digest behind it (FILES-21). No model has those bytes.
 */
import { variant as ignoresList } from 'zoospec/spec/variants/zookeeper-3145'
import { chain, defineVariant, logAs } from 'zoospec/variant'

const writesNoList = logAs((transaction) =>
  transaction.type === 'CLOSE_SESSION' ? { ...transaction, paths: [] } : transaction,
)

export const variant = defineVariant({
  id: 'listed-ephemerals',
  title: 'a closeSession lists the ephemeral znodes that end with it',
  forbidden: [],
  bounds: { upgrade: true },
  machines: {},
  from: { ...ignoresList, machines: { recovery: chain(ignoresList.machines['recovery']!, writesNoList) } },
})
