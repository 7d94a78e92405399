/** Tracks and labels the messages in transit for an animation, by comparing the model's channels before and after each step. */
import type { Message } from '../../../../spec/ensemble/composed-server.js'
import type { Txn } from '../../../../spec/broadcast/broadcast-types.js'
import { nobody } from '../../../../spec/election/vote.js'
import { counterOf, type Zxid, epochOf, formatZxid } from '../../../../spec/broadcast/zxid.js'
import type { NetworkAction } from '../../../check/model/network.js'
import { canonical } from '../../../check/values/canonical.js'
import { type Flight, type MessageContent, kindOfPacket } from '../picture.js'
import { type EnsembleState, kindOf } from './ensemble-picture.js'

/** Each channel's indexes into `flights`, oldest first, by `lane from to`. Null is a connection's end, which isn't drawn. */
export type FlightsByChannel = ReadonlyMap<string, readonly (number | null)[]>

interface MessageFlights {
  readonly flights: readonly Flight[]
  readonly onTheirWay: FlightsByChannel
}

export function followMessages(
  flights: readonly Flight[],
  onTheirWay: FlightsByChannel,
  before: EnsembleState,
  action: NetworkAction<unknown>,
  after: EnsembleState,
  at: number,
): MessageFlights {
  const all = [...flights]
  const now = new Map(onTheirWay)
  after.channels.forEach((senders, lane) =>
    senders.forEach((receivers, from) =>
      receivers.forEach((channel, to) => {
        const was = before.channels[lane]![from]![to]!
        if (channel === was || (channel.length === 0 && was.length === 0)) return
        const key = `${lane} ${from} ${to}`
        const ids = now.get(key) ?? []
        const gone = goneFrom(was, channel)
        const isDelivered =
          action.kind === 'deliver' && action.lane === lane && action.from === from && action.to === to
        ids.slice(0, gone).forEach((id, place) => {
          if (id !== null)
            all[id] = { ...all[id]!, endsAt: at, ...(isDelivered && place === 0 ? {} : { isLost: true }) }
        })
        const sent = channel.slice(was.length - gone).map((message): number | null => {
          if (message === null) return null
          const id = all.length
          all.push({
            id,
            from: `server ${from}`,
            to: `server ${to}`,
            ...labelOf(message, after.world.proposed ?? []),
            content: contentOf(message, after.world.proposed ?? [], after.world.committed),
            sentAt: at,
          })
          return id
        })
        now.set(key, [...ids.slice(gone), ...sent])
      }),
    ),
  )
  return { flights: all, onTheirWay: now }
}

/** How many messages have left a FIFO channel: the shortest prefix of `was` without which it is a prefix of `now`. */
function goneFrom(was: readonly (Message | null)[], now: readonly (Message | null)[]): number {
  const texts = now.map(canonical)
  for (let gone = 0; gone < was.length; gone++) {
    const left = was.slice(gone)
    if (left.length <= now.length && left.every((message, at) => canonical(message) === texts[at]))
      return gone
  }
  return was.length
}

/**
 * Messages between servers as short labels: the protocol's own names, with the write or the server that they are about.
 * @param txns all writes that leaders have proposed, to name a write by its zxid
 */
function labelOf(message: Message, txns: readonly Txn[]): Pick<Flight, 'label' | 'kind'> {
  if ('round' in message) {
    const { state, vote } = message
    if (state !== 'looking') return { kind: 'vote', label: `${vote.leader} leads` }
    return { kind: 'vote', label: vote.leader === nobody ? 'who leads?' : `vote ${vote.leader}` }
  }
  const { type, epoch, zxid, txn, request } = message as { type: string } & Partial<
    Txn & { epoch: number; txn: Txn }
  >
  const written = ['ACK', 'COMMIT'].includes(type) ? txns.find((each) => each.zxid === zxid) : txn
  const about = type.endsWith('ACTIVATE')
    ? ''
    : (written?.request ?? request ?? (/LEADER/.test(type) ? epoch : ''))
  return { kind: kindOfPacket(type), label: `${type} ${about}`.trimEnd() }
}

/**
 * What a message between servers asks its receiver to do, in plain words, and its fields.
 * @param txns all writes that leaders have proposed, to name a write by its zxid
 * @param committed the writes that are committed when the message is sent
 */
function contentOf(message: Message, txns: readonly Txn[], committed: readonly Txn[] = txns): MessageContent {
  const last = (zxid: Zxid): string => {
    const txn = txns.find((each) => each.zxid === zxid)
    return txn === undefined
      ? formatZxid(zxid)
      : `${formatZxid(zxid)}, which is ${kindOf(txn)} ${txn.request}`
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
  COMMITANDACTIVATE: 'This reconfig is committed. Use the new list of members.',
  INFORMANDACTIVATE: 'This reconfig is committed. Use the new list of members.',
  REQUEST: 'A client asks me for this write. Propose it to all.',
}

function fieldsOf(packet: object, last: (zxid: Zxid) => string): MessageContent['fields'] {
  return Object.entries(packet).flatMap(([name, value]): readonly (readonly [string, string])[] => {
    if (name === 'type') return []
    if (name === 'txn') {
      const { request, zxid } = value as Txn
      return [
        [kindOf(value as Txn), String(request)],
        ['zxid', `${formatZxid(zxid)}: epoch ${epochOf(zxid)}, number ${counterOf(zxid)}`],
      ]
    }
    if (name.toLowerCase().includes('zxid'))
      return [[name === 'zxid' ? 'zxid' : 'its last write', last(value as Zxid)]]
    if (Array.isArray(value)) return [[name, `${value.length}`]]
    return typeof value === 'object' ? [] : [[name, String(value)]]
  })
}
