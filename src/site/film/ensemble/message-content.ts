/** What a message between servers asks its receiver to do, in plain words, and its fields. */
import { nobody } from '../../../../spec/election/vote.js'
import type { Message } from '../../../../spec/ensemble/composed-server.js'
import type { Txn } from '../../../../spec/broadcast/broadcast-types.js'
import { counterOf, epochOf, formatZxid, type Zxid } from '../../../../spec/broadcast/zxid.js'
import type { MessageContent } from '../picture.js'

/**
 * @param txns all writes that leaders have proposed, to name a write by its zxid
 * @param committed the writes that are committed when the message is sent
 */
export function contentOf(
  message: Message,
  txns: readonly Txn[],
  committed: readonly Txn[] = txns,
): MessageContent {
  const last = (zxid: Zxid): string => {
    const request = txns.find((txn) => txn.zxid === zxid)?.request
    return request === undefined ? formatZxid(zxid) : `${formatZxid(zxid)}, which is write ${request}`
  }
  if ('round' in message) {
    const { state, vote, round } = message
    return {
      meaning:
        state === 'looking'
          ? vote.leader === nobody
            ? 'I am an observer. Who leads?'
            : `I vote for server ${vote.leader}. Do you know a better one?`
          : `We have a leader: server ${vote.leader}.`,
      fields: [
        ['sender', state],
        ['vote for', vote.leader === nobody ? 'nobody' : `server ${vote.leader}`],
        ['its last epoch', String(vote.peerEpoch)],
        ['its last write', last(vote.zxid)],
        ['round', String(round)],
      ],
    }
  }
  // A new leader's data can contain a write that is committed only when a quorum has all of it.
  const isEarly = message.type === 'COMMIT' && committed.every(({ zxid }) => zxid !== message.zxid)
  const meaning = isEarly ? 'This write belongs to my data. Apply it before you serve clients.' : null
  const isKnown = message.type === 'PROPOSAL' && committed.some(({ zxid }) => zxid === message.txn.zxid)
  if (isKnown)
    return {
      meaning: 'You lack this write, which is committed. Write it to disk.',
      fields: fieldsOf(message, last),
    }
  return { meaning: meaning ?? meanings[message.type] ?? '', fields: fieldsOf(message, last) }
}

const meanings: Readonly<Record<string, string>> = {
  FOLLOWERINFO: 'I follow you. This is the last epoch that I have promised.',
  OBSERVERINFO: 'I observe you. This is the last epoch that I have promised.',
  LEADERINFO: 'I lead this new epoch. Promise on your disk to follow no older leader.',
  ACKEPOCH: 'I have promised it. This is the last write that I have.',
  DIFF: 'You lack only the writes that follow.',
  TRUNC: 'Cut your log back to the write that I name. I will send you all that follows it.',
  SNAP: 'Take a copy of all my data.',
  NEWLEADER: 'This was all. Write it to disk, and acknowledge it.',
  UPTODATE: 'A quorum has the same data. You can serve clients.',
  PROPOSAL: 'Write this to disk, and acknowledge it. It isn’t committed yet.',
  ACK: 'I have this on disk.',
  COMMIT: 'This write is committed. Apply it, so that clients can read it.',
  INFORM: 'This write is committed. Apply it, so that clients can read it.',
  REQUEST: 'A client asks me for this write. Propose it to all.',
}

function fieldsOf(packet: object, last: (zxid: Zxid) => string): MessageContent['fields'] {
  return Object.entries(packet).flatMap(([name, value]): readonly (readonly [string, string])[] => {
    if (name === 'type') return []
    if (name === 'txn') {
      const { request, zxid } = value as Txn
      return [
        ['write', String(request)],
        ['zxid', `${formatZxid(zxid)}: epoch ${epochOf(zxid)}, number ${counterOf(zxid)}`],
      ]
    }
    if (name.toLowerCase().includes('zxid'))
      return [[name === 'zxid' ? 'zxid' : 'its last write', last(value as Zxid)]]
    if (Array.isArray(value)) return [[name, `${value.length}`]]
    return typeof value === 'object' ? [] : [[name, String(value)]]
  })
}
