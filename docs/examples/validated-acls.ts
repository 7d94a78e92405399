/**
 * A stricter check by the leader alone: since ZOOKEEPER-1877, in 3.5.0, it refuses an invalid ACL even with `skipACL`. Followers apply
 * what their leader has granted, so it doesn't matter which version they run.
 */
import { aclIsValid } from 'zoospec/spec/tree/checks'
import type { treeMachine } from 'zoospec/spec/tree/tree-machine'
import { defineVariant, provide } from 'zoospec/variant'

const from = defineVariant({
  id: 'unvalidated-acls',
  title: 'with skipACL, a leader accepts any ACL',
  forbidden: [],
  bounds: {},
  machines: {
    tree: provide<typeof treeMachine>({
      guards: { aclIsValid: ({ event: { asked } }) => asked.settings.skipAcl || aclIsValid(asked) },
    }),
  },
})

export const variant = defineVariant({
  id: 'validated-acls',
  title: 'a leader refuses an invalid ACL even with skipACL',
  forbidden: [],
  bounds: { upgrade: true },
  machines: {},
  samples: { acls: [[]] },
  from,
})
