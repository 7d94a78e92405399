/** Messages between servers as short labels: the protocol's own names, with the write or the server that they are about. */
import type { Message } from '../../../../spec/ensemble/composed-server.js'
import type { Txn } from '../../../../spec/broadcast/broadcast-types.js'
import { nobody } from '../../../../spec/election/vote.js'
import { counterOf, type Zxid } from '../../../../spec/broadcast/zxid.js'
import type { MessageKind } from '../picture.js'

interface Label {
  readonly label: string
  readonly kind: MessageKind
}

/** @param txns all writes that leaders have proposed, to name a write by its zxid */
export function labelOf(message: Message, txns: readonly Txn[]): Label {
  if ('round' in message) {
    const { state, vote } = message
    if (state !== 'looking') return { kind: 'vote', label: `${vote.leader} leads` }
    return { kind: 'vote', label: vote.leader === nobody ? 'who leads?' : `vote ${vote.leader}` }
  }
  const write = (zxid: Zxid): string => String(txns.find((txn) => txn.zxid === zxid)?.request ?? '')
  switch (message.type) {
    case 'FOLLOWERINFO':
    case 'OBSERVERINFO':
    case 'ACKEPOCH':
      return { kind: 'epoch', label: message.type }
    case 'LEADERINFO':
    case 'NEWLEADER':
      return { kind: 'epoch', label: `${message.type} ${message.epoch}` }
    case 'DIFF':
    case 'TRUNC':
    case 'SNAP':
    case 'UPTODATE':
      return { kind: 'sync', label: message.type }
    case 'PROPOSAL':
    case 'INFORM':
      return { kind: 'write', label: `${message.type} ${message.txn.request}` }
    case 'REQUEST':
      return { kind: 'write', label: `REQUEST ${message.request}` }
    case 'ACK':
      return { kind: 'ack', label: counterOf(message.zxid) === 0 ? 'ACK' : `ACK ${write(message.zxid)}` }
    case 'COMMIT':
      return { kind: 'commit', label: `COMMIT ${write(message.zxid)}` }
    default:
      // A variant may have packets of its own.
      return { kind: 'sync', label: (message as { readonly type: string }).type }
  }
}
