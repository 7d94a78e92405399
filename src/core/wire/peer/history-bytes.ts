/** HISTORY-40: a history at the end of a notification or of LEADERINFO. Apache's servers ignore those bytes. */
import { type History, maxRecentTerms } from '../../history/history.js'

export interface AnnouncedHistory extends History {
  /** HISTORY-32: no write was committed without the server that has this history. */
  readonly isInEveryQuorum: boolean
}

/** The letters `zsh1`. */
const magic = 0x7a73_6831
const headSize = 13
const termSize = 24
/** An unnamed term and the first named one precede the recent terms. */
const maxSize = headSize + termSize * (2 + maxRecentTerms)

export function historyBytes(history: AnnouncedHistory | undefined): Buffer {
  if (history === undefined) return Buffer.alloc(0)
  const bytes = Buffer.alloc(headSize + termSize * history.terms.length)
  let at = bytes.writeInt32BE(magic)
  at = bytes.writeBigUInt64BE(history.last, at)
  at = bytes.writeUInt8(Number(history.isInEveryQuorum), at)
  for (const { id, first, after } of history.terms)
    for (const value of [id, first, after]) at = bytes.writeBigUInt64BE(value, at)
  return bytes
}

/** The field of a message. It is absent if the bytes are no history, because a receiver ignores additional bytes. */
export function readHistory(bytes: Buffer): { readonly history?: AnnouncedHistory } {
  const count = (bytes.length - headSize) / termSize
  if (count < 0 || !Number.isInteger(count) || bytes.length > maxSize || bytes.readInt32BE() !== magic)
    return {}
  const terms = Array.from({ length: count }, (_, index) => {
    const read = (field: number) => bytes.readBigUInt64BE(headSize + termSize * index + 8 * field)
    return { id: read(0), first: read(1), after: read(2) }
  })
  return { history: { terms, last: bytes.readBigUInt64BE(4), isInEveryQuorum: bytes[12] === 1 } }
}
