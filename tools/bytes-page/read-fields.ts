/** Finds the fields of a file's bytes by their types, without the code that has written them. */
import { JuteReader } from '../../src/core/wire/index.js'
import type { WrittenField } from './annotating-writer.js'
import type { NamedField } from './bytes-page.js'

/** `TYPE NAME` or `TYPE NAME: NOTE`. `text` is 4 bytes of ASCII, `mark` a single one. */
export type FieldName = `${FieldType} ${string}`
type FieldType = WrittenField['type'] | 'text' | 'mark'

const shown: Readonly<Record<FieldType, (reader: JuteReader) => string>> = {
  int: (reader) => String(reader.int()),
  long: (reader) => shownLong(reader.long()),
  boolean: (reader) => String(reader.bool()),
  ustring: (reader) => JSON.stringify(reader.string()),
  buffer(reader) {
    const value = reader.buffer()
    return value === null
      ? 'null'
      : `${value.length} bytes${value.length > 0 ? `: ${value.toString('latin1')}` : ''}`
  },
  text: (reader) => [1, 2, 3, 4].map(() => String.fromCharCode(reader.byte())).join(''),
  mark: (reader) => `0x${reader.byte().toString(16)}`,
}

/** Throws if the fields are not exactly what the bytes have. */
export function readFields(bytes: Buffer, names: readonly FieldName[]): readonly NamedField[] {
  const reader = new JuteReader(bytes)
  const fields = names.map((text): NamedField => {
    const [, type, name, note = ''] = /^(\w+) ([^:]+)(?:: (.*))?$/.exec(text)!
    const start = bytes.length - reader.remaining
    const value = shown[type as FieldType](reader)
    return {
      type: type as WrittenField['type'],
      name: name!,
      note,
      start,
      end: bytes.length - reader.remaining,
      value,
    }
  })
  if (reader.remaining > 0) throw new Error(`${reader.remaining} bytes have no name`)
  return fields
}

/** Ids and checksums are easier to find in the bytes as hexadecimal. */
function shownLong(value: bigint): string {
  return value >= 0x1_0000n ? `0x${value.toString(16)}` : String(value)
}
