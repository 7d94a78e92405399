/** `zoospec trace check`: replays a server's trace on the specification and reports the first event that no rule allows. */
import { createReadStream } from 'node:fs'
import { createInterface } from 'node:readline'
import { Readable } from 'node:stream'
import { service } from '../../../spec/service/standard-service.js'
import { decodeChunks } from '../../base/text/decode-text.js'
import { traceCheckWith } from '../../compare/traces/check-trace.js'
import * as flag from '../arguments/flag.js'
import { requireFile } from '../arguments/input-file.js'
import { defineSyntax, parseArguments } from '../arguments/syntax.js'

export const syntax = defineSyntax({
  usage: 'trace check FILE [--json]',
  about: `Checks the events that zoospec serve --trace FILE or zoospec proxy --trace FILE has recorded against the spec. Pass "-" as FILE to read standard input.
Exit code 0: the rules allow every event; 1: an event is rejected, with an explanation; 2: the file can't be read.`,
  positional: { min: 1, max: 1, missing: 'zoospec trace check needs a FILE' },
  flags: { json: flag.toggle('print the result as JSON') },
})

export async function main(args: readonly string[]): Promise<number> {
  const { positional, flags } = parseArguments(syntax, args)
  const [file] = positional
  if (file !== '-') requireFile(file, 'a trace, as zoospec serve --trace FILE writes it')
  const bytes: AsyncIterable<Uint8Array> = file === '-' ? process.stdin : createReadStream(file)
  const input = Readable.from(decodeChunks(bytes, file))
  const write = (text: string) => void process.stdout.write(text)
  const progress = (events: number) => {
    if (process.stderr.isTTY) process.stderr.write(`\r${events} events`)
  }
  const lines = createInterface({ input, crlfDelay: Infinity })
  return traceCheckWith(service, lines, { json: flags.json, write, progress })
}
