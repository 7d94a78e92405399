/** Inherited ACLs with a mistake: only the first entry is copied, so the parent's owner is locked out of the child. */
import { defineVariant } from 'zoospec/variant'
import { inheriting, variant as right } from './inherited-acls.js'

export const variant = defineVariant({
  ...right,
  id: 'inherited-acls-with-bug',
  title: "a znode without an ACL inherits the first entry of its parent's",
  machines: { tree: inheriting((acl) => acl.slice(0, 1)) },
})
