/**
 * Encodes and decodes requests (WIRE-30, WIRE-50, WIRE-60) by the table of operations. The frequent ones are spelled out,
 * because access to fields by computed names is slow.
 */
import {
  argumentsOf,
  type ArgumentValues,
  type MultiOp,
  type MultiReadOp,
  OpCode,
  operationNames,
  operationsWith,
  type Request,
} from '../../../spec/vocabulary/index.js'
import { type JuteReader, NullPathError } from './jute-reader.js'
import type { JuteWriter } from './jute-writer.js'
import { readAskedAcls, writeAcls, writeStrings } from './records.js'
import {
  boolean,
  buffer,
  type Codec,
  type Codecs,
  int,
  long,
  nullableString,
  readFields,
  string,
  writeFields,
} from './fields.js'

const byNumber = <Op extends Request['op']>(ops: readonly Op[]): ReadonlyMap<number, Op> =>
  new Map(ops.map((op) => [OpCode[op], op]))

/** The request of each type; undefined for a type that no client may send. */
export const requestNames = byNumber(operationNames)
const multiOps = byNumber(operationsWith({ partOf: 'multi' }))
const multiReadOps = byNumber(operationsWith({ partOf: 'multiRead' }))
const multiReadParts = `${[...multiReadOps.values()].join(' or ')}, the parts of a multiRead`

const stringOrEmpty: Codec<string> = { ...string, read: (reader) => reader.nullableString() ?? '' }

/** The encoding of each kind of argument. */
export const argumentCodecs: Codecs<ArgumentValues> = {
  path: { ...string, read: (reader) => reader.path() },
  prefix: stringOrEmpty,
  paths: { read: readPaths, write: writeStrings },
  nullablePaths: { read: readLastingPaths, write: writeStrings },
  data: { ...buffer, read: (reader) => reader.data() },
  acl: { read: readAskedAcls, write: writeAcls },
  version: int,
  createMode: int,
  ttl: long,
  watch: boolean,
  watchMode: int,
  watcherType: int,
  int,
  long,
  boolean,
  string: stringOrEmpty,
  nullableString,
  bytes: buffer,
  writes: {
    read: (reader) => readParts(reader, multiOps, 'the type of a part that a multi may have') as MultiOp[],
    write: writeParts,
  },
  reads: {
    read: (reader) => readParts(reader, multiReadOps, multiReadParts) as MultiReadOp[],
    write: writeParts,
  },
}

/**
 * Reads the record that follows a request's header.
 * @throws MarshallingError when the bytes are not such a record. Bytes after it are left, as Apache leaves them.
 * @throws NullPathError when they are, and a path is null
 */
export function readRequest(op: Request['op'], reader: JuteReader): Request {
  const request = readRecord(op, reader)
  if (reader.nullPathAt >= 0) {
    checkNumber(request, reader)
    throw new NullPathError(reader.nullPathAt)
  }
  return request
}

/** WIRE-42: a number that means nothing makes a watch request unreadable, whatever its path. */
function checkNumber(request: Request, reader: JuteReader): void {
  if (request.op === 'addWatch' && request.mode !== 0 && request.mode !== 1)
    throw reader.error('a mode of 0 or 1', String(request.mode))
  if (request.op === 'removeWatches' && ![1, 2, 3].includes(request.type))
    throw reader.error('a type of 1, 2 or 3', String(request.type))
}

function readRecord(op: Request['op'], reader: JuteReader): Request {
  switch (op) {
    case 'getData':
    case 'getChildren':
    case 'exists':
    case 'getChildren2':
      return { op, path: reader.path(), watch: reader.bool() }
    case 'create':
    case 'create2':
      return { op, path: reader.path(), data: reader.data(), acl: readAskedAcls(reader), flags: reader.int() }
    case 'delete':
    case 'check':
      return { op, path: reader.path(), version: reader.int() }
    case 'setData':
      return { op, path: reader.path(), data: reader.data(), version: reader.int() }
    default:
      return readFields(reader, op, argumentsOf(op), argumentCodecs) as Request
  }
}

/** A list of watched paths, which can't be null (WATCHER-66). */
function readPaths(reader: JuteReader): string[] {
  const paths = reader.vector(4, (each) => each.string())
  if (paths === null) throw reader.error('a list of paths', 'null')
  return paths
}

/** Reads the paths of persistent watches. A null path among them does no harm (WIRE-45). */
function readLastingPaths(reader: JuteReader): string[] {
  const paths = reader.vector(4, (each) => each.nullableString())
  if (paths === null) throw reader.error('a list of paths', 'null')
  return paths.filter((path) => path !== null)
}

/** Reads parts up to the final header. */
function readParts(
  reader: JuteReader,
  allowed: ReadonlyMap<number, Request['op']>,
  expected: string,
): Request[] {
  const parts: Request[] = []
  for (;;) {
    const type = reader.int()
    const done = reader.bool()
    reader.int()
    if (done) return parts
    const op = allowed.get(type)
    if (op === undefined) throw reader.error(expected, String(type))
    parts.push(readRecord(op, reader))
  }
}

/** Writes a complete frame: length, header, record. */
export function writeRequest(writer: JuteWriter, xid: number, request: Request): void {
  const frame = writer.beginFrame()
  writer.int(xid)
  writer.int(OpCode[request.op])
  writeRequestRecord(writer, request)
  writer.endFrame(frame)
}

function writeRequestRecord(writer: JuteWriter, request: Request): void {
  switch (request.op) {
    case 'create':
    case 'create2':
      writer.string(request.path)
      writer.buffer(request.data)
      writeAcls(writer, request.acl)
      writer.int(request.flags)
      return
    case 'delete':
    case 'check':
      writer.string(request.path)
      writer.int(request.version)
      return
    case 'setData':
      writer.string(request.path)
      writer.buffer(request.data)
      writer.int(request.version)
      return
    case 'exists':
    case 'getData':
    case 'getChildren':
    case 'getChildren2':
      writer.string(request.path)
      writer.bool(request.watch)
      return
    default:
      writeFields(writer, request, argumentsOf(request.op), argumentCodecs)
  }
}

function writeParts(writer: JuteWriter, parts: readonly Request[]): void {
  for (const part of parts) {
    writeMultiHeader(writer, OpCode[part.op], false, -1)
    writeRequestRecord(writer, part)
  }
  writeMultiHeader(writer, -1, true, -1)
}

/** Writes the jute `MultiHeader` that precedes each part, and ends them. */
export function writeMultiHeader(writer: JuteWriter, type: number, done: boolean, err: number): void {
  writer.int(type)
  writer.bool(done)
  writer.int(err)
}
