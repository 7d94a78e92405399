/** Pages with a mistake: the next one begins after a czxid, so it skips the other children of the same transaction. */
import { defineVariant } from 'zoospec/variant'
import { paginated } from './paginated-children.js'

export const variant = defineVariant({
  ...paginated((child, last) => child.czxid > last.czxid),
  id: 'paginated-children-with-bug',
  title: 'the next page of children begins after the last czxid',
})
