/**
 * A change that is safe on zoospec, but not on Apache. A follower applies the commits of a DIFF as they arrive, and still logs them
 * at NEWLEADER. If it loses its leader in between, only reloading its tree (BROADCAST-64) keeps it from claiming unlogged writes.
 */
import { type FollowerContext, type FollowerEvent, isDiff, keepCommit } from 'zoospec/spec/broadcast/follower-actions'
import { append, applyAll } from 'zoospec/spec/broadcast/store'
import { named } from 'zoospec/spec/notation/named'
import { defineVariant, provide } from 'zoospec/variant'

const { does } = named<FollowerContext, FollowerEvent>()

const applyAtOnce = does((follower) => {
  const { notLogged, committed } = follower
  return keepCommit(isDiff(follower) ? applyAll(follower, notLogged.slice(committed, committed + 1)) : follower)
})

const onlyLog = does((follower) => {
  const { notLogged, committed } = follower
  return { ...append(follower, notLogged.slice(0, committed)), notLogged: notLogged.slice(committed), committed: 0 }
})

export const variant = defineVariant({
  id: 'apply-diff-early',
  title: 'a follower applies the commits of a DIFF as they arrive',
  forbidden: [],
  bounds: { servers: 2, epochs: 3, transactions: 2, crashes: 2 },
  machines: { follower: provide({ actions: { keepCommit: applyAtOnce, logCommitted: onlyLog } }) },
})
