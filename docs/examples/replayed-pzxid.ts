/**
 * The fix of ZOOKEEPER-3125, in 3.5.5: a replayed deletion raises its parent's pzxid, even if the snapshot lacks the znode. The spec
 * has the fix, so only the old version is a change. Since 3.6, servers whose pzxids differ report a digest mismatch.
 */
import { variant as from } from 'zoospec/spec/variants/zookeeper-3125'
import { defineVariant } from 'zoospec/variant'

export const variant = defineVariant({
  id: 'replayed-pzxid',
  title: "a replayed deletion always raises its parent's pzxid",
  forbidden: [],
  bounds: { upgrade: true },
  machines: {},
  from,
})
