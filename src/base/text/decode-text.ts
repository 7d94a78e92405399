/**
 * Decodes text files for all readers: UTF-8, UTF-16 with a byte order mark (as PowerShell's `>` writes it), and single lines in
 * ISO-8859-1. The result has `\n` as line ends, and no mark.
 */

/** Bytes that are no text, or have an unknown encoding. */
export class EncodingError extends Error {
  override readonly name = 'EncodingError'
}

/** @param name the file's name in messages. Throws {@link EncodingError}. */
export function decodeText(bytes: Uint8Array, name = 'the text'): string {
  return plainLineEnds(decoded(bytes, name))
}

/** The same for a file that arrives in chunks and may be too long for one string. */
export async function* decodeChunks(
  chunks: AsyncIterable<Uint8Array>,
  name = 'the text',
): AsyncGenerator<string> {
  let decoder: InstanceType<typeof TextDecoder> | undefined
  for await (const chunk of chunks) {
    decoder ??= new TextDecoder(markOf(chunk) ?? 'utf-8')
    if (decoder.encoding === 'utf-8') checkNoZeros(chunk, name)
    yield decoder.decode(chunk, { stream: true })
  }
  yield decoder?.decode() ?? ''
}

/** A small file's text for readers that validate it themselves: bytes that are no text stay in the result. */
export function decodeLeniently(bytes: Uint8Array): string {
  try {
    return decodeText(bytes)
  } catch {
    return latin1(bytes)
  }
}

function decoded(bytes: Uint8Array, name: string): string {
  const marked = markOf(bytes)
  if (marked !== undefined) return new TextDecoder(marked).decode(bytes)
  checkNoZeros(bytes, name)
  try {
    return new TextDecoder('utf-8', { fatal: true }).decode(bytes)
  } catch {
    return [...linesOf(bytes)].map(lineText).join('')
  }
}

function markOf([first, second]: Uint8Array): 'utf-16le' | 'utf-16be' | undefined {
  if (first === 0xff && second === 0xfe) return 'utf-16le'
  return first === 0xfe && second === 0xff ? 'utf-16be' : undefined
}

function checkNoZeros(bytes: Uint8Array, name: string): void {
  if (!bytes.includes(0)) return
  throw new EncodingError(
    `${name} has zero bytes, so it is binary, or UTF-16 without a byte order mark; expected UTF-8, or UTF-16 with a mark`,
  )
}

/** Lines with their `\n`. */
function* linesOf(bytes: Uint8Array): Generator<Uint8Array> {
  for (let from = 0; from < bytes.length;) {
    const end = bytes.indexOf(0x0a, from)
    const next = end === -1 ? bytes.length : end + 1
    yield bytes.subarray(from, next)
    from = next
  }
}

/** A comment can have an older encoding than the rest of its file. */
function lineText(line: Uint8Array): string {
  try {
    return new TextDecoder('utf-8', { fatal: true }).decode(line)
  } catch {
    return latin1(line)
  }
}

const latin1 = (bytes: Uint8Array): string => Array.from(bytes, (byte) => String.fromCharCode(byte)).join('')

const plainLineEnds = (text: string): string => (text.includes('\r') ? text.replaceAll(/\r\n?/g, '\n') : text)
