// runner: computes
import { Readable } from 'node:stream'
import test from 'ava'
import * as fc from 'fast-check'
import { LongLineError, splitLines } from '../../../src/base/text/split-lines.js'

async function linesOf(chunks: Iterable<string>, maxLength = 100): Promise<string[]> {
  const lines: string[] = []
  for await (const line of splitLines(Readable.from(chunks), maxLength)) lines.push(line)
  return lines
}

test('lines end at ASCII line ends only, wherever the chunks end', async (t) => {
  const chunk = fc.array(fc.constantFrom('a', 'é', '😀', '\u2028', '\r', '\n'), { maxLength: 4 })
  const property = fc.property(fc.array(chunk, { maxLength: 6 }), async (parts) => {
    const chunks = parts.map((part) => part.join(''))
    const expected = chunks.join('').split(/\r\n?|\n/)
    t.deepEqual(await linesOf(chunks), expected.at(-1) === '' ? expected.slice(0, -1) : expected)
  })
  await fc.assert(property)
})

test('a line without end is refused as soon as it exceeds the limit', async (t) => {
  function* endless(): Generator<string> {
    yield 'first\n'
    for (;;) yield 'xxx'
  }
  t.like(await t.throwsAsync(linesOf(endless()), { instanceOf: LongLineError }), { line: 2 })
  t.deepEqual(await linesOf(['abc\nde', 'f'], 3), ['abc', 'def'])
})
