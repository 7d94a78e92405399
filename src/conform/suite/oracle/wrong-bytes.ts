/** A round-trip check of the server's frames: decoding and encoding must give the same bytes (WIRE-36). It finds what lenient decoders ignore. */
import { equalBytes } from '../../../base/collections/copy-bytes.js'
import { ErrorCode, type Request, Xid } from '../../../../spec/vocabulary/index.js'
import {
  JuteReader,
  JuteWriter,
  MarshallingError,
  readConnectResponse,
  readReplyHeader,
  readResult,
  readWatcherEvent,
  writeConnectResponse,
  writeNotification,
  writeReply,
} from '../../../core/wire/index.js'
import { DeviationError } from './deviation.js'

/** The request that a frame answers: `connect` for the handshake, undefined for an unknown one or none. */
export type AnsweredOperation = Request['op'] | 'connect' | undefined

/** How to report a mismatch: `kind` goes into the failure's code, and `subject` into its message. */
interface MismatchLabel {
  readonly kind: string
  readonly subject: string
  readonly rule: string
}

/** Undefined for a correct frame, and for one that can't be decoded, which is another mistake. @param frame without its length */
export function wrongBytes(frame: Buffer, op: AnsweredOperation): DeviationError | undefined {
  const [reader, writer] = [new JuteReader(frame), new JuteWriter(frame.length + 8)]
  let label: MismatchLabel | undefined
  try {
    label = encodeAgain(reader, writer, op)
  } catch (error) {
    if (!(error instanceof MarshallingError)) throw error
  }
  // The expected bytes, without the length prefix.
  const due = writer.view().subarray(4)
  if (label === undefined || equalBytes(due, frame)) return undefined
  const { kind, subject, rule } = label
  if (reader.remaining > 0) {
    const why = `${subject} has these bytes after its end: ${digitsFrom(frame, reader.offset)}`
    // WIRE-34: an error reply is only a header. So that mistake is the same for all operations.
    const cause = rule === 'WIRE-34' ? 'an error has a record' : `${subject} has bytes after its end`
    return new DeviationError(
      rule,
      `surplus-bytes ${rule === 'WIRE-34' ? 'error' : kind}`,
      why,
      [`a frame of ${reader.offset} bytes`],
      cause,
    )
  }
  // WIRE-11: a string that is no UTF-8 has no single encoding.
  if (due.includes('\uFFFD')) return undefined
  const at = frame.findIndex((byte, place) => byte !== due[place])
  const why = `${subject} has ${digitsFrom(frame, at)} from byte ${at} on`
  return new DeviationError(
    rule,
    `wrong-bytes ${kind}`,
    why,
    [digitsFrom(due, at)],
    `${subject} has wrong bytes that readers ignore`,
  )
}

/** Undefined if the rules leave the frame's record open. */
function encodeAgain(
  reader: JuteReader,
  writer: JuteWriter,
  op: AnsweredOperation,
): MismatchLabel | undefined {
  if (op === 'connect') {
    writeConnectResponse(writer, readConnectResponse(reader))
    return { kind: op, subject: 'the handshake response', rule: 'WIRE-36' }
  }
  const header = readReplyHeader(reader)
  if (header.xid === Xid.notification) {
    writeNotification(writer, { zxid: header.zxid, event: readWatcherEvent(reader) })
    return {
      kind: 'notification',
      subject: 'a notification',
      rule: header.err === ErrorCode.Ok ? 'WIRE-36' : 'WIRE-35',
    }
  }
  if (header.err !== ErrorCode.Ok) {
    // WIRE-45, WIRE-55: these errors may have a record.
    const isMulti = op === 'multi' || op === 'multiRead'
    if (op === 'sasl' || (isMulti && header.err === ErrorCode.MarshallingError)) return undefined
    writeReply(writer, header)
    return { kind: op ?? 'unknown', subject: `the error of ${op ?? 'an unknown operation'}`, rule: 'WIRE-34' }
  }
  if (op === undefined) return undefined
  writeReply(writer, { ...header, result: readResult(op, reader) })
  return { kind: op, subject: `the reply to ${op}`, rule: 'WIRE-36' }
}

const shownBytes = 16

const digitsFrom = (bytes: Buffer, at: number): string =>
  bytes.toString('hex', at, at + shownBytes) + (bytes.length > at + shownBytes ? '…' : '')
