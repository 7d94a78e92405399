/** Finds the field at which decoding a malformed record fails, for error messages. */
import { JuteReader } from './jute-reader.js'

/** The value of each field from the first unreadable one on. */
const unread = {} as never

/**
 * The name of the field, such as `stat.pzxid`; undefined if none is to blame. @param bytes the record that `read` can't
 * decode
 */
export function unreadField(bytes: Buffer, read: (reader: JuteReader) => unknown): string | undefined {
  try {
    return pathIn(read(new MarkingReader(bytes)))
  } catch {
    return undefined // a value that makes no sense, and no field that is missing
  }
}

/** Continues where bytes are missing or wrong, with {@link unread} instead. */
class MarkingReader extends JuteReader {
  private isLost = false

  override int = (): number => this.mark(() => super.int())
  override long = (): bigint => this.mark(() => super.long())
  override time = (): number => this.mark(() => super.time())
  override bool = (): boolean => this.mark(() => super.bool())
  override string = (): string => this.mark(() => super.string())
  override nullableString = (): string | null => this.mark(() => super.nullableString())
  override data = (): Buffer | null => this.mark(() => super.data())
  override buffer = (): Buffer | null => this.mark(() => super.buffer())

  /** As far as it can be read, with {@link unread} in it. */
  override vector<T>(min: number, element: (reader: JuteReader) => T): T[] | null {
    let found: T[] | null = unread
    this.mark(() => (found = super.vector(min, element)))
    return this.isLost && pathIn(found) === undefined ? unread : found
  }

  private mark<T>(read: () => T): T {
    if (this.isLost) return unread
    try {
      const value = read()
      if (!this.isLost) return value
    } catch {
      this.isLost = true
    }
    return unread
  }
}

/** Where the first {@link unread} is: records are read in the order of their fields. */
function pathIn(value: unknown): string | undefined {
  if (value === unread) return ''
  if (typeof value !== 'object' || value === null || value instanceof Uint8Array) return undefined
  for (const [name, each] of Object.entries(value)) {
    const inner = pathIn(each)
    if (inner !== undefined) return inner === '' ? name : `${name}.${inner}`
  }
  return undefined
}
