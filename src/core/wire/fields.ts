/** Encodes and decodes a record field by field, by the kinds in the table of operations. */
import { type Bytes, fieldOf } from '../../../spec/vocabulary/index.js'
import type { JuteReader } from './jute-reader.js'
import type { JuteWriter } from './jute-writer.js'

export interface Codec<Value> {
  readonly read: (reader: JuteReader) => Value
  readonly write: (writer: JuteWriter, value: Value) => void
}

export type Codecs<Values> = { readonly [Kind in keyof Values]: Codec<Values[Kind]> }

type Fields<Values> = readonly (readonly [name: string, kind: keyof Values])[]

export const int: Codec<number> = { read: (from) => from.int(), write: (to, value) => to.int(value) }
export const long: Codec<bigint> = { read: (from) => from.long(), write: (to, value) => to.long(value) }
export const boolean: Codec<boolean> = { read: (from) => from.bool(), write: (to, value) => to.bool(value) }
export const string: Codec<string> = { read: (from) => from.string(), write: (to, value) => to.string(value) }
export const nullableString: Codec<string | null> = {
  read: (from) => from.nullableString(),
  write: (to, value) => to.string(value),
}
export const buffer: Codec<Bytes | null> = {
  read: (from) => from.buffer(),
  write: (to, value) => to.buffer(value),
}

export function readFields<Values>(
  reader: JuteReader,
  op: string,
  fields: Fields<NoInfer<Values>>,
  codecs: Codecs<Values>,
): object {
  const record: Record<string, unknown> = { op }
  for (const [name, kind] of fields) record[name] = codecs[kind].read(reader)
  return record
}

export function writeFields<Values>(
  writer: JuteWriter,
  record: object,
  fields: Fields<NoInfer<Values>>,
  codecs: Codecs<Values>,
): void {
  for (const [name, kind] of fields) codecs[kind].write(writer, fieldOf(record, name))
}
