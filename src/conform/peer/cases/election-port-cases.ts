/** Test cases of `zoospec conform peer` for the election port: connection handling and wire format. */
import { notificationBytes } from '../../../core/wire/peer/notification.js'
import { firstVote, joinLeader } from '../electing.js'
import { awaiting, peerCases } from '../peer-case.js'
import type { ScriptedVoter } from '../scripted-voter.js'
import type { Stage } from '../stage.js'
import { syncLimit } from '../stage.js'
import { makeZxid } from '../../../core/tree/zxid.js'
import { waitUntil } from '../../suite/wait-until.js'
import { masked } from '../../suite/oracle/failure-code.js'

/** A better vote than that of a new server, of a member in the server's round, as bytes. */
async function betterVote(stage: Stage, voter: ScriptedVoter): Promise<Buffer> {
  const { round } = await firstVote(stage)
  await voter.expectVote('ELECTION-31', 'LOOKING', () => true)
  stage.transcript.sent(
    voter.sid,
    `a vote for itself with epoch 1 and 0x100000003, round ${round}, in an older form`,
  )
  const vote = { leader: BigInt(voter.sid), zxid: makeZxid(1, 3), peerEpoch: 1n, round }
  return notificationBytes({ ...vote, state: 'LOOKING', config: null })
}

async function isTaken(rule: string, voter: ScriptedVoter): Promise<void> {
  const { sid } = voter
  await voter.expectVote(
    rule,
    `LOOKING, for server ${sid} with epoch 1`,
    ({ leader }) => leader === BigInt(sid),
  )
}

export const electionPortCases = peerCases(
  'election-port-cases.ts',
  {
    'ELECTION-71: a connecting server sends its sid and its election address': async (stage) => {
      await firstVote(stage)
      const { voter } = stage.first
      const [{ sid, addresses } = { sid: -1n, addresses: [] }] = voter.initials
      const { host, port } = addresses[0] ?? { host: '', port: 0 }
      const wanted = stage.electionPort
      if (sid === BigInt(stage.sid) && addresses.length === 1 && port === wanted) return
      stage.deviates('ELECTION-71', `wrong-address ${masked(host)}`, `sid ${sid} at ${host}:${port}`, [
        `sid ${stage.sid}, port ${wanted}`,
      ])
    },

    'ELECTION-70: the connection of a lesser sid is closed, and made the other way': async (stage) => {
      await firstVote(stage)
      const { voter } = stage.first
      const before = voter.initials.length
      await voter.connect()
      const found = await waitUntil(
        () => (voter.initials.length > before ? true : undefined),
        stage.replyTimeout,
      )
      if (found === undefined)
        stage.deviates('ELECTION-70', 'does-not-connect-back', 'it does not connect back', [
          `a connection to ${voter.sid}`,
        ])
      await voter.sendVote({ state: 'LOOKING', leader: 1n, zxid: 0n, peerEpoch: 0n, round: 0n })
      stage.mark()
      await voter.expectVote('ELECTION-70', 'an answer on its own connection', () => true)
    },

    'ELECTION-70: a server that has a leader connects back to a smaller sid that returns': async (stage) => {
      await joinLeader(stage)
      const { voter } = stage.first
      stage.transcript.note(`server ${voter.sid} is down for a second, and connects`)
      await voter.close()
      // Attempts to reconnect fail in this time. Afterwards the server has no notification to send.
      await stage.pause(1000)
      await voter.listen()
      const before = voter.initials.length
      await voter.connect()
      const found = await waitUntil(
        () => (voter.initials.length > before ? true : undefined),
        stage.replyTimeout,
      )
      if (found === undefined)
        stage.deviates('ELECTION-70', 'does-not-connect-back', 'it does not connect back', [
          `a connection to ${voter.sid}`,
        ])
    },

    'ELECTION-76: the last vote is repeated on a new connection': async (stage) => {
      await firstVote(stage)
      const { voter } = stage.last
      await voter.expectVote('ELECTION-31', 'LOOKING', () => true)
      voter.closeConnection()
      voter.mark()
      await voter.connect()
      await voter.expectVote('ELECTION-76', 'the same again', ({ state }) => state === 'LOOKING')
    },

    'ELECTION-74: a notification of 28 bytes has the epoch of its zxid': async (stage) => {
      const { voter } = stage.last
      const bytes = await betterVote(stage, voter)
      voter.sendRaw(bytes.subarray(0, 28))
      await isTaken('ELECTION-74', voter)
    },

    'ELECTION-74: a notification of 40 bytes has no version': async (stage) => {
      const { voter } = stage.last
      const bytes = await betterVote(stage, voter)
      voter.sendRaw(bytes.subarray(0, 40))
      await isTaken('ELECTION-74', voter)
    },

    'ELECTION-74, ELECTION-73: short messages and unknown states are ignored, and the connection stays open':
      async (stage) => {
        const { voter } = stage.last
        const bytes = await betterVote(stage, voter)
        const ofNoState = Buffer.from(bytes)
        ofNoState.writeInt32BE(9, 0)
        for (const bad of [bytes.subarray(0, 10), bytes.subarray(0, 33), ofNoState]) voter.sendRaw(bad)
        voter.sendRaw(bytes)
        await isTaken('ELECTION-74', voter)
      },

    'ELECTION-72: an invalid message length closes the connection': async (stage) => {
      await firstVote(stage)
      const { voter } = stage.last
      await voter.expectVote('ELECTION-31', 'LOOKING', () => true)
      stage.transcript.sent(voter.sid, 'a message of 524289 bytes')
      const { closedConnections: endings } = voter
      voter.sendLength(524_289)
      const found = await waitUntil(
        () => (voter.closedConnections > endings ? true : undefined),
        stage.replyTimeout,
      )
      if (found === undefined)
        stage.deviates('ELECTION-72', 'stays-open', 'the connection stays open', ['it is closed'])
    },

    'ELECTION-79: a connection without an initial message is closed': awaiting('syncLimit', async (stage) => {
      await firstVote(stage)
      const limit = syncLimit * stage.tickTime
      const isEnded = await stage.first.voter.connectSilently(2 * limit + 1000)
      if (!isEnded)
        stage.deviates('ELECTION-79', 'stays-open', `the connection is open after ${2 * limit + 1000} ms`, [
          `it is closed after ${limit} ms`,
        ])
    }),
  },
  3,
)
