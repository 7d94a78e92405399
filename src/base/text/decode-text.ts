/** Decodes text files for all readers, as browsers do: as UTF-8, unless a byte order mark names UTF-16. */
import { getBOMEncoding, legacyHookDecode } from '@exodus/bytes/encoding-lite.js'

/** The result has `\n` as line ends, and U+FFFD in place of each invalid byte. */
export const decodeText = (bytes: Uint8Array): string => legacyHookDecode(bytes).replaceAll(/\r\n?/g, '\n')

/** Decodes a file that may be too long for one string. Line ends stay as they are. */
export async function* decodeChunks(chunks: AsyncIterable<Uint8Array>): AsyncGenerator<string> {
  let decoder: InstanceType<typeof TextDecoder> | undefined
  for await (const chunk of chunks) {
    decoder ??= new TextDecoder(getBOMEncoding(chunk) ?? 'utf-8')
    yield decoder.decode(chunk, { stream: true })
  }
  yield decoder?.decode() ?? ''
}

/** Parsers refuse a value for which this holds, with {@link invalidBytes}. They ignore such bytes in a comment. */
export const hasInvalidBytes = (value: string): boolean => /[\uFFFD\0]/.test(value)

export const invalidBytes = "the line has a byte that isn't UTF-8 text; save the file as UTF-8"
