/** Test cases of `zoospec conform peer` before an epoch's first write: the zxid in replies, and which `lastZxidSeen` a handshake may have. */
import { OpCode, type Zxid } from '../../../../spec/vocabulary/index.js'
import { passwordOf } from '../../../../spec/session/password.js'
import { counterOf, formatHex, makeZxid } from '../../../core/tree/zxid.js'
import type { Transaction } from '../../../core/tree/txn.js'
import { dropLeader } from '../electing.js'
import { connectLearners, electWithHistory, establishLeader } from '../leading.js'
import { maxSession } from '../leader-connection.js'
import { peerCases } from '../peer-case.js'
import type { Stage } from '../stage.js'
import { followLeader } from '../synchronizing.js'
import { write } from '../transactions.js'

const sessionId = (1n << 56n) | 1n
const last = makeZxid(1, 2)

/** A session, whose client can return without a write, and a write. */
const history: readonly Transaction[] = [
  {
    ...write(1, 1),
    header: { ...write(1, 1).header, clientId: sessionId, type: OpCode.createSession },
    txn: { op: 'createSession', timeOut: maxSession },
  },
  write(1, 2),
]

/** The session's client connects, after it has seen a zxid. @returns the zxid of its first reply; undefined if it is refused */
async function zxidFor(stage: Stage, lastZxidSeen: Zxid): Promise<Zxid | undefined> {
  const hello = { sessionId, passwd: passwordOf(sessionId), timeOut: maxSession, lastZxidSeen }
  const client = await stage.returningClient(hello)
  if (client === undefined) return undefined
  const { zxid } = await client.request({ op: 'exists', path: '/', watch: false })
  stage.transcript.received('a client', `gets a reply with zxid ${formatHex(zxid)}`)
  return zxid
}

export const seenZxidCases = peerCases('seen-zxid-cases.ts', {
  'SERVICE-62: a leader that has proposed nothing replies with the last write of an earlier epoch': async (
    stage,
  ) => {
    await electWithHistory(stage, history)
    const { epoch, learners } = await connectLearners(stage, [1], { currentEpoch: 1, lastZxid: last })
    await establishLeader(learners, epoch)
    const zxid =
      (await zxidFor(stage, last)) ??
      stage.deviates('SERVICE-51', 'not-renewed', 'a session is not renewed', ['it is renewed'])
    if (counterOf(zxid) === 0n)
      stage.deviates('SERVICE-62', 'wrong-zxid', `a reply has zxid ${formatHex(zxid)}`, [formatHex(last)])
  },

  'SERVICE-62: a follower accepts a client that has seen the beginning of its epoch': async (stage) => {
    dropLeader(stage, await followLeader(stage, 1, history))
    const learner = await followLeader(stage, 2)
    learner.answerSessions(makeZxid(2, 0))
    const zxid = await zxidFor(stage, makeZxid(2, 0))
    if (zxid === undefined)
      stage.deviates(
        'SERVICE-62',
        'client-refused',
        `a client that has seen ${formatHex(makeZxid(2, 0))} is refused`,
        ['it is accepted'],
      )
  },
})
