/** `listed-ephemerals.ts` with a mistake: a new server deletes only the listed znodes, and an old leader lists none. */
import type { RecoveryContext, RecoveryEvent } from 'zoospec/spec/files/recovery-machine'
import { replayDelete, type Replayed } from 'zoospec/spec/files/replay-model'
import { named } from 'zoospec/spec/notation/named'
import { defineVariant, provide } from 'zoospec/variant'
import { variant as correct } from './listed-ephemerals.js'

const { does } = named<RecoveryContext, RecoveryEvent>()

const replayCloseSession = does<'CLOSE_SESSION'>((context, { session, paths, zxid, now }) => ({
  ...paths.reduce<Replayed>((state, path) => replayDelete(state, { path, zxid, now }), context),
  sessions: context.sessions.filter((each) => each !== session),
}))

export const variant = defineVariant({
  ...correct,
  id: 'listed-ephemerals-with-bug',
  bounds: { model: 'recovery', writes: 2, upgrade: true },
  machines: { recovery: provide({ actions: { replayCloseSession } }) },
})
