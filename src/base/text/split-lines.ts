/** Splits a stream of text into lines. Node's `readline` has no limit, and it also ends a line at U+2028. */

export class LongLineError extends Error {
  override readonly name = 'LongLineError'

  /** @param line counts from 1 */
  constructor(
    readonly line: number,
    maxLength: number,
  ) {
    super(`the line has more than ${maxLength.toLocaleString('en-US')} characters`)
  }
}

/** Lines end with `\n`, `\r\n` or `\r`. Throws a {@link LongLineError} as soon as one exceeds the limit. */
export async function* splitLines(chunks: AsyncIterable<string>, maxLength: number): AsyncGenerator<string> {
  /** The start of a line that spans chunks. Buffers lie outside the heap, so a wrong file can't exhaust it. */
  let begun: Buffer[] = []
  let [length, number, isAfterReturn] = [0, 1, false]
  const finish = (end: string): string => (begun.length === 0 ? end : Buffer.concat(begun).toString() + end)
  for await (const chunk of chunks) {
    if (chunk === '') continue
    const parts = chunk.slice(isAfterReturn && chunk.startsWith('\n') ? 1 : 0).split(/\r\n?|\n/)
    isAfterReturn = chunk.endsWith('\r')
    for (const [at, part] of parts.entries()) {
      length += part.length
      if (length > maxLength) throw new LongLineError(number, maxLength)
      if (at === parts.length - 1) begun.push(Buffer.from(part))
      else {
        yield finish(part)
        begun = []
        length = 0
        number++
      }
    }
  }
  if (length > 0) yield finish('')
}
