/**
 * Encodes and decodes replies and notifications (WIRE-30, WIRE-34, WIRE-35, WIRE-36, WIRE-50, WIRE-61 to WIRE-63) by the table
 * of operations. The frequent results are spelled out, because access to fields by computed names is slow.
 */
import {
  ErrorCode,
  type EventType,
  type MultiResult,
  type Notification,
  OpCode,
  operationOf,
  type Reply,
  type Request,
  type Result,
  resultFieldsOf,
  type ResultValues,
  Xid,
} from '../../../spec/vocabulary/index.js'
import type { JuteReader } from './jute-reader.js'
import type { JuteWriter } from './jute-writer.js'
import { readAcls, readStat, readStrings, writeAcls, writeStat, writeStrings } from './records.js'
import { requestNames, writeMultiHeader } from './requests.js'
import {
  boolean,
  buffer,
  type Codecs,
  int,
  long,
  nullableString,
  readFields,
  string,
  writeFields,
} from './fields.js'

/** The encoding of each kind of field. */
export const resultCodecs: Codecs<ResultValues> = {
  string,
  requestedPath: { read: string.read, write: nullableString.write },
  orderedStrings: { read: readStrings, write: writeStrings },
  unorderedStrings: { read: readStrings, write: writeStrings },
  data: buffer,
  stat: { read: readStat, write: writeStat },
  acl: { read: (reader) => readAcls(reader) ?? [], write: writeAcls },
  int,
  long,
  boolean,
  unorderedIdentities: {
    read: (reader) => reader.vector(8, (each) => ({ authScheme: each.string(), user: each.string() })) ?? [],
    write: (writer, identities) =>
      writer.vector(identities, (each, { authScheme, user }) => {
        each.string(authScheme)
        each.string(user)
      }),
  },
  parts: { read: readParts, write: writeParts },
}

/** Writes a complete frame: length, header, and the record if there is one. @param type the request's opcode */
export function writeReply(writer: JuteWriter, reply: Reply, type?: number): void {
  const frame = writer.beginFrame()
  writeReplyHeader(writer, reply.xid, reply.zxid, reply.err)
  if (reply.result !== undefined) writeResult(writer, reply.result)
  else if (type === OpCode.sasl) writer.buffer(null) // AUTHENTICATION-40
  writer.endFrame(frame)
}

/** Writes the jute `ReplyHeader`. */
function writeReplyHeader(writer: JuteWriter, xid: number, zxid: bigint, err: number): void {
  writer.int(xid)
  writer.long(zxid)
  writer.int(err)
}

/** Writes a notification's frame. */
export function writeNotification(writer: JuteWriter, { zxid, event }: Notification): void {
  const frame = writer.beginFrame()
  writeReplyHeader(writer, Xid.notification, zxid, ErrorCode.Ok)
  writer.int(event.type)
  writer.int(event.state)
  writer.string(event.path)
  writer.endFrame(frame)
}

/** Writes the record of a result, without header. */
export function writeResult(writer: JuteWriter, result: Result): void {
  switch (result.op) {
    case 'create':
      writer.string(result.path)
      return
    case 'create2':
      writer.string(result.path)
      writeStat(writer, result.stat)
      return
    case 'exists':
    case 'setData':
      writeStat(writer, result.stat)
      return
    case 'getData':
      writer.buffer(result.data)
      writeStat(writer, result.stat)
      return
    case 'getChildren':
      writeStrings(writer, result.children)
      return
    case 'getChildren2':
      writeStrings(writer, result.children)
      writeStat(writer, result.stat)
      return
    // An `ErrorResponse`, though nothing went wrong.
    case 'addWatch':
      writer.int(ErrorCode.Ok)
      return
    default:
      writeFields(writer, result, resultFieldsOf(result.op), resultCodecs)
  }
}

function writeParts(writer: JuteWriter, parts: readonly MultiResult[]): void {
  for (const part of parts) writePart(writer, part)
  writeMultiHeader(writer, -1, true, -1)
}

function writePart(writer: JuteWriter, part: MultiResult): void {
  if (part.op === 'error') {
    writeMultiHeader(writer, OpCode.error, false, part.err)
    writer.int(part.err)
    return
  }
  writeMultiHeader(writer, OpCode[part.op], false, 0)
  writeResult(writer, part)
}

/** Reads the jute `ReplyHeader`. */
export function readReplyHeader(reader: JuteReader): { xid: number; zxid: bigint; err: number } {
  return { xid: reader.int(), zxid: reader.long(), err: reader.int() }
}

/** Reads a notification after its header. */
export function readWatcherEvent(reader: JuteReader): Notification['event'] {
  return { type: reader.int() as EventType, state: reader.int(), path: reader.string() }
}

/** Reads the record of a successful reply to a request of this operation. */
export function readResult(op: Request['op'], reader: JuteReader): Result {
  switch (op) {
    case 'create':
      return { op, path: reader.string() }
    case 'create2':
      return { op, path: reader.string(), stat: readStat(reader) }
    case 'exists':
    case 'setData':
      return { op, stat: readStat(reader) }
    case 'getData':
      return { op, data: reader.buffer(), stat: readStat(reader) }
    case 'addWatch':
      reader.int()
      return { op }
    // The new configuration, as getData returns it.
    case 'reconfig':
      return { op: 'getData', data: reader.buffer(), stat: readStat(reader) }
    default:
      return readFields(reader, op, resultFieldsOf(op), resultCodecs) as Result
  }
}

function readParts(reader: JuteReader): MultiResult[] {
  const results: MultiResult[] = []
  for (;;) {
    const type = reader.int()
    const done = reader.bool()
    reader.int()
    if (done) return results
    results.push(readPart(type, reader))
  }
}

function readPart(type: number, reader: JuteReader): MultiResult {
  if (type === OpCode.error) return { op: 'error', err: reader.int() }
  const op = requestNames.get(type)
  if (op === undefined || operationOf(op)?.partOf === undefined)
    throw reader.error("the type of a multi's result", String(type))
  return readResult(op, reader) as MultiResult
}
