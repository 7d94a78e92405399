/** Test cases of `zoospec conform peer` for local sessions: which requests reach the leader, and which upgrade the session to a global one. */
import { ErrorCode, OpCode, openAcl, type Request } from '../../../../spec/vocabulary/index.js'
import type { Client } from '../../../client/recording-client.js'
import { makeZxid } from '../../../core/tree/zxid.js'
import { SkippedCase } from '../../suite/scripted-cases.js'
import { withLimit } from '../../suite/with-limit.js'
import { dropLeader } from '../electing.js'
import type { LeaderConnection } from '../leader-connection.js'
import { startServing } from '../leading.js'
import type { LearnerConnection } from '../learner-connection.js'
import { peerCases } from '../peer-case.js'
import type { Stage } from '../stage.js'
import { followLeader } from '../synchronizing.js'
import { holdsWithin, waitUntil } from '../../suite/wait-until.js'

const file = 'local-session-cases.ts'
const enabled = 'localSessionsEnabled=true'
const upgrading = 'localSessionsUpgradingEnabled=true'

const create = (op: 'create' | 'create2', flags: number) =>
  ({ op, path: `/${op}-${flags}`, data: null, acl: openAcl, flags }) as const
const check = { op: 'check', path: '/', version: -1 } as const

/** Each way to create an ephemeral (SESSION-96). The flags 1 and 3 are ephemeral, and 3 is sequential too. */
const ephemeralCreations: Readonly<Record<string, Request>> = {
  'an ephemeral create': create('create', 1),
  'an ephemeral sequential create': create('create', 3),
  'an ephemeral create2': create('create2', 1),
  'a multi with an ephemeral create': { op: 'multi', ops: [{ ...create('create', 1), path: '/multi' }] },
  'a multi that ends with an ephemeral sequential create2': {
    op: 'multi',
    ops: [check, create('create2', 3)],
  },
}

function creationCode(request: Request): string {
  if (request.op === 'multi') return `multi:${request.ops.map(creationCode).join()}`
  return 'flags' in request ? `${request.op}:${request.flags}` : request.op
}

/** A client with a local session. @param isOrdered whether the leader has got the creation of a session */
async function localClient(stage: Stage, isOrdered: () => boolean): Promise<Client> {
  let client: Client | undefined
  void stage.client().then((found) => (client = found))
  await holdsWithin(() => client !== undefined || isOrdered(), stage.replyTimeout)
  if (isOrdered()) throw new SkippedCase(`the server has no local sessions with ${enabled}`)
  return (
    client ?? stage.deviates('SESSION-90', 'no-session', 'the server creates no session', ['a local session'])
  )
}

const clientOf = (stage: Stage, other: LearnerConnection | LeaderConnection): Promise<Client> =>
  localClient(stage, () => other.unread !== undefined)

async function expectForwarded(
  stage: Stage,
  rule: string,
  learner: LearnerConnection,
  [what, asked]: readonly [string, Request],
  op: 'createSession' | Request['op'],
): Promise<void> {
  const request = await learner.next(rule, 'REQUEST')
  if (request.op !== OpCode[op])
    stage.deviates(
      rule,
      `not-forwarded ${creationCode(asked)} ${op}`,
      `for ${what} the leader gets a REQUEST of operation ${request.op}`,
      [`REQUEST of operation ${OpCode[op]}: ${op}`],
    )
}

/** The next proposal is acknowledged and committed. Returns its transaction. */
async function commitNext(rule: string, learner: LeaderConnection) {
  const { transaction } = await learner.next(rule, 'PROPOSAL')
  learner.send({ type: 'ACK', zxid: transaction.header.zxid })
  await learner.expect('BROADCAST-54', 'COMMIT', transaction.header.zxid)
  return transaction
}

async function errorOf(
  stage: Stage,
  rule: string,
  reply: Promise<{ readonly err: number }>,
): Promise<number> {
  const found = await withLimit(reply, stage.replyTimeout).catch(() => undefined)
  return found?.err ?? stage.deviates(rule, 'client-unanswered', 'the client gets no reply', ['a reply'])
}

export const localFollowerCases = peerCases(
  file,
  {
    'SESSION-90, SESSION-91, SESSION-93, SESSION-94, SESSION-95: only the writes of a local session reach the leader':
      async (stage) => {
        const learner = await followLeader(stage, 1)
        const closing = await clientOf(stage, learner)
        const { answeredPings } = learner
        await waitUntil(async () => {
          await errorOf(stage, 'SESSION-90', closing.request({ op: 'exists', path: '/', watch: false }))
          return learner.answeredPings > answeredPings + 2 || undefined
        }, stage.replyTimeout)
        if (learner.touched.has(closing.sessionId))
          stage.deviates(
            'SESSION-91',
            'local-session-reported',
            'an answer to a PING names a local session',
            ['only global sessions'],
          )
        void closing.request({ op: 'closeSession' })
        await learner.expectNothing('SESSION-94', 300, 'nothing: a local session ends without the leader')

        const writing = await clientOf(stage, learner)
        const multi: Request = { op: 'multi', ops: [check, create('create', 2)] }
        void writing.request(multi)
        await expectForwarded(stage, 'SESSION-95', learner, ['a multi without an ephemeral', multi], 'multi')

        const { sessionId, passwd, timeOut } = (await clientOf(stage, learner)).response!
        dropLeader(stage, learner)
        const next = await followLeader(stage, 2)
        await clientOf(stage, next)
        let isRenewed = false
        void stage
          .returningClient({ sessionId, passwd, timeOut }, 0)
          .then((client) => (isRenewed = client !== undefined))
        // A server that has forgotten the session asks the leader, or refuses it at once.
        await holdsWithin(() => isRenewed || next.unread !== undefined, 500)
        if (isRenewed)
          stage.deviates(
            'SESSION-93',
            'local-session-survives',
            'a local session continues with the next leader',
            ['it has ended'],
          )
      },

    'SESSION-96: a follower makes a local session global before each kind of ephemeral creation': async (
      stage,
    ) => {
      const learner = await followLeader(stage, 1)
      for (const [what, request] of Object.entries(ephemeralCreations)) {
        void (await clientOf(stage, learner)).request(request)
        await expectForwarded(stage, 'SESSION-96', learner, [what, request], 'createSession')
        await expectForwarded(stage, 'SESSION-96', learner, [what, request], request.op)
      }
    },
  },
  3,
  { settings: [enabled, upgrading] },
)

const withUpgrading = peerCases(
  file,
  {
    'SESSION-96, SESSION-99: a leader makes a local session global before each kind of ephemeral creation':
      async (stage) => {
        const { epoch, learners } = await startServing(stage, [1])
        const [learner] = learners as [LeaderConnection]
        let counter = 0
        for (const [what, request] of Object.entries(ephemeralCreations)) {
          const client = await clientOf(stage, learner)
          const reply = client.request(request)
          const first = (await learner.next('SESSION-96', 'PROPOSAL')).transaction
          if (first.txn.op !== 'createSession' || first.header.clientId !== client.sessionId)
            stage.deviates(
              'SESSION-96',
              `not-upgraded ${creationCode(request)} ${first.txn.op}`,
              `for ${what} the leader first proposes ${first.txn.op}`,
              ['createSession, with the id of the local session'],
            )
          await learner.next('SESSION-96', 'PROPOSAL')
          for (const zxid of [makeZxid(epoch, ++counter), makeZxid(epoch, ++counter)]) {
            learner.send({ type: 'ACK', zxid })
            await learner.expect('BROADCAST-54', 'COMMIT', zxid)
          }
          const err = await errorOf(stage, 'SESSION-96', reply)
          if (err !== 0)
            stage.deviates(
              'SESSION-96',
              `request-fails ${creationCode(request)}`,
              `${what} fails with the error ${err}`,
              ['it succeeds'],
            )
        }
      },
  },
  3,
  { settings: [enabled, upgrading] },
)

const withoutUpgrading = peerCases(
  file,
  {
    'SESSION-97, SESSION-99: without upgrading, a local session creates no ephemeral': async (stage) => {
      const [learner] = (await startServing(stage, [1])).learners as [LeaderConnection]
      const client = await clientOf(stage, learner)
      for (const [what, request] of Object.entries(ephemeralCreations)) {
        void client.request(request)
        const { txn } = await commitNext('SESSION-97', learner)
        const part = txn.op === 'multi' ? txn.txns.at(-1)! : txn
        if (part.op !== 'error' || part.err !== ErrorCode.EphemeralOnLocalSession) {
          const found = part.op === 'error' ? `the error ${part.err}` : part.op
          stage.deviates(
            'SESSION-97',
            `not-refused ${creationCode(request)} ${part.op}`,
            `for ${what} the leader proposes ${found}`,
            ['EphemeralOnLocalSession'],
          )
        }
      }
    },
  },
  3,
  { settings: [enabled] },
)

export const localLeaderCases = [...withUpgrading, ...withoutUpgrading]
