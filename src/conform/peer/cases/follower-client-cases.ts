/** Test cases of `zoospec conform peer` for client requests that a follower or observer may answer only after asking its leader. */
import type { Client } from '../../../client/recording-client.js'
import type { LeaderMessage } from '../../../core/wire/peer/quorum-message.js'
import { succeeds } from '../../suite/with-limit.js'
import type { LearnerConnection } from '../learner-connection.js'
import { peerCases } from '../peer-case.js'
import { expectServed } from '../served.js'
import type { Stage } from '../stage.js'
import { followLeader } from '../synchronizing.js'
import { holdsWithin, waitUntil } from '../../suite/wait-until.js'

/** Milliseconds in which a server that doesn't wait for its leader would have answered. */
const silenceMs = 300

/** The server follows a leader, and has a client. */
export async function serveClient(stage: Stage): Promise<LearnerConnection> {
  const learner = await followLeader(stage, 1)
  await expectServed(stage, learner, 'BROADCAST-49', 1, [])
  return learner
}

/** The server asks its leader, and answers the client after the leader's answer. */
async function expectToWait(
  stage: Stage,
  rule: string,
  learner: LearnerConnection,
  answer: Promise<unknown>,
  ofLeader: Extract<LeaderMessage, { type: 'SYNC' | 'REVALIDATE' }>,
): Promise<void> {
  const { type } = ofLeader
  let isAnswered = false
  void succeeds(answer).then((isFulfilled) => (isAnswered = isFulfilled))
  await holdsWithin(() => isAnswered || learner.unread !== undefined || learner.isEnded, stage.replyTimeout)
  if (!isAnswered) await learner.next(rule, type)
  if (await holdsWithin(() => isAnswered, silenceMs))
    stage.deviates(rule, `answers-without ${type}`, `the client is answered without the leader's ${type}`, [
      'it waits for the leader',
    ])
  // A learner may ask again for its own reasons, such as before the first write of a renewed session.
  learner.unanswered.delete(type)
  learner.send(ofLeader)
  if (!(await holdsWithin(() => isAnswered, stage.replyTimeout)))
    stage.deviates(rule, 'client-unanswered', 'the client is not answered, though the leader has answered', [
      'an answer',
    ])
}

type ClientScript = (stage: Stage, learner: LearnerConnection, client: Client) => Promise<void>

/** They hold for followers and for observers. */
export const clientScripts = {
  async waitsForSync(stage, learner, client) {
    learner.unanswered.add('SYNC')
    const answer = client.request({ op: 'sync', path: '/' })
    await expectToWait(stage, 'ANSWERS-20', learner, answer, { type: 'SYNC' })
  },

  async asksAboutSession(stage, learner, client) {
    learner.unanswered.add('REVALIDATE')
    const { sessionId, passwd, timeOut } = client.response!
    client.destroy()
    const returned = stage.returningClient({ sessionId, passwd, timeOut })
    await expectToWait(stage, 'SESSION-53', learner, returned, {
      type: 'REVALIDATE',
      sessionId,
      isValid: true,
    })
  },

  async forwardsIdentities(stage, learner, client) {
    await client.request({ op: 'auth', authType: 0, scheme: 'digest', auth: Buffer.from('ann:secret') })
    void client.request({ op: 'create', path: '/x', data: new Uint8Array(), acl: [], flags: 0 })
    const { identities } = await learner.next('BROADCAST-50', 'REQUEST')
    if (identities.some(({ scheme, id }) => scheme === 'digest' && id?.startsWith('ann:'))) return
    const found = identities.map(({ scheme }) => scheme).join(', ') || 'none'
    stage.deviates(
      'BROADCAST-90',
      `wrong-identities ${identities.map(({ scheme }) => scheme).join()}`,
      `identities of the REQUEST: ${found}`,
      ['digest, of the user ann'],
    )
  },

  async reportsSessions(stage, learner, client) {
    learner.touched.clear()
    const isReported = async (): Promise<true | undefined> => {
      await client.request({ op: 'exists', path: '/', watch: false })
      return learner.touched.has(client.sessionId) || undefined
    }
    if ((await waitUntil(isReported, stage.replyTimeout)) === undefined)
      stage.deviates(
        'BROADCAST-59',
        'session-unreported',
        'no answer to a PING names the session of a client',
        ['the session, in the next answer'],
      )
  },
} satisfies Record<string, ClientScript>

const withClient = (run: ClientScript) => async (stage: Stage) => {
  const learner = await serveClient(stage)
  await run(stage, learner, stage.latestClient)
}

export const followerClientCases = peerCases('follower-client-cases.ts', {
  'BROADCAST-59, ANSWERS-20: a sync is answered after the leader has answered it': withClient(
    clientScripts.waitsForSync,
  ),
  'SESSION-53: the leader decides whether a returning client’s session is alive': withClient(
    clientScripts.asksAboutSession,
  ),
  'BROADCAST-90, BROADCAST-94: a forwarded write has the identities of its client': withClient(
    clientScripts.forwardsIdentities,
  ),
  'BROADCAST-59: a follower reports which sessions it has heard from': withClient(
    clientScripts.reportsSessions,
  ),
})
