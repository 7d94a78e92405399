/** Assertions for peer cases about the transactions that the server under test has. They read its znodes as a client, or the zxid in its vote. */
import { formatHex, makeZxid } from '../../core/tree/zxid.js'
import type { Transaction } from '../../core/tree/txn.js'
import type { Notification } from '../../core/wire/peer/notification.js'
import type { LearnerConnection } from './learner-connection.js'
import type { Stage } from './stage.js'
import { nameOfWrite } from './transactions.js'
import { differences, voteCode } from './wrong-vote.js'

/** The names of writes that a client sees, in order. Its session is one more transaction of the leader's. */
export async function visibleWrites(stage: Stage): Promise<readonly string[]> {
  const client = await stage.client()
  if (client === undefined)
    stage.deviates('BROADCAST-49', 'no-session', 'the server creates no session', ['a session'])
  const { result } = await client.request({ op: 'getChildren', path: '/', watch: false })
  const names = result?.op === 'getChildren' ? result.children.filter((name) => name !== 'zookeeper') : []
  stage.transcript.received('a client', `reads ${names.toSorted().join(', ') || 'no znode'}`)
  return names.toSorted()
}

/** Clients see the writes of a history, and no others. From now on the leader opens their sessions. */
export async function expectServed(
  stage: Stage,
  learner: LearnerConnection,
  rule: string,
  epoch: number,
  history: readonly Transaction[],
): Promise<void> {
  const last = history.at(-1)?.header.zxid ?? 0n
  const first = makeZxid(epoch, 0)
  learner.answerSessions(last > first ? last : first)
  await expectVisible(stage, rule, history)
}

/** For a longer history, a report names only the first difference. */
const maxListLength = 8

export async function expectVisible(
  stage: Stage,
  rule: string,
  history: readonly Transaction[],
): Promise<void> {
  const wanted = history.map(({ header }) => nameOfWrite(header.zxid)).toSorted()
  const found = await visibleWrites(stage)
  if (found.join() === wanted.join()) return
  if (wanted.length > maxListLength) {
    const missing = wanted.filter((name) => !found.includes(name))
    const surplus = found.filter((name) => !wanted.includes(name))
    const why = missing.length > 0 ? `clients don't see ${missing[0]!}` : `clients see ${surplus[0]!}`
    stage.deviates(
      rule,
      missing.length > 0
        ? `write-missing ${nameCode(missing[0]!)}`
        : `write-unexpected ${nameCode(surplus[0]!)}`,
      why,
      [`exactly the ${wanted.length} writes of the history`],
    )
  }
  stage.deviates(rule, writesCode(wanted, found), `clients see ${found.join(', ') || 'nothing'}`, [
    wanted.join(', ') || 'nothing',
  ])
}

export const writesCode = (wanted: readonly string[], found: readonly string[]): string =>
  `wrong-writes ${nameCode(found.join())}/${nameCode(wanted.join())}`

/** Masks numbers of several digits in a failure's fingerprint: how far a server gets in a long history depends on timing. */
const nameCode = (names: string): string => names.replaceAll(/\d{2,}/g, '#')

/** The server is looking for a leader, and its vote has this epoch and zxid. */
export async function expectVote(stage: Stage, rule: string, epoch: number, zxid: bigint): Promise<void> {
  const wanted = `LOOKING, with epoch ${epoch} and ${formatHex(zxid)}`
  const vote = await ownVote(stage, rule, wanted)
  const due = { ...vote, peerEpoch: BigInt(epoch), zxid }
  const wrong = differences(vote, due)
  if (wrong !== '') stage.deviates(rule, voteCode(vote, due), `in its vote, ${wrong}`, [wanted])
}

/** The server's vote for itself. @param wanted describes it in reports */
export function ownVote({ first, sid }: Stage, rule: string, wanted: string): Promise<Notification> {
  return first.voter.expectVote(
    rule,
    wanted,
    ({ state, leader }) => state === 'LOOKING' && leader === BigInt(sid),
  )
}
