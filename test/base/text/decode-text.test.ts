/** Files as people, Windows and spreadsheets save them come to the same text. */
// runner: computes
import test from 'ava'
import { decodeChunks, decodeText } from '../../../src/base/text/decode-text.js'

const utf16 = (text: string, isBig = false): Buffer => {
  const bytes = Buffer.from(`\uFEFF${text}`, 'utf16le')
  return isBig ? bytes.swap16() : bytes
}

test('UTF-8 and UTF-16 with a mark, and all line ends, are one text', (t) => {
  const text = 'dataDir=/däta\n# 日本\n'
  const windows = text.replaceAll('\n', '\r\n')
  for (const bytes of [
    Buffer.from(text),
    Buffer.from(windows),
    Buffer.from(text.replaceAll('\n', '\r')),
    Buffer.from(`\uFEFF${windows}`),
    utf16(windows),
    utf16(text, true),
  ])
    t.is(decodeText(bytes), text)
  t.is(decodeText(new Uint8Array()), '')
})

test('a file in chunks is the same text, wherever it is cut', async (t) => {
  const text = '{"path":"/däta"}\n'
  for (const bytes of [Buffer.from(text), Buffer.from(`\uFEFF${text}`), utf16(text), utf16(text, true)]) {
    for (const size of [3, 4, 1000]) {
      async function* chunks() {
        for (let at = 0; at < bytes.length; at += size) yield bytes.subarray(at, at + size)
      }
      const read: string[] = []
      for await (const chunk of decodeChunks(chunks())) read.push(chunk)
      t.is(read.join(''), text)
    }
  }
})
