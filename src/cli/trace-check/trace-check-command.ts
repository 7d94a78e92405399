/** `zoospec trace check`: replays a server's trace on the specification and reports the first event that no rule allows. */
import { createReadStream } from 'node:fs'
import { service } from '../../../spec/service/standard-service.js'
import { decodeChunks } from '../../base/text/decode-text.js'
import { LongLineError, splitLines } from '../../base/text/split-lines.js'
import { traceCheckWith } from '../../compare/traces/check-trace.js'
import { TraceFormatError } from '../../server/trace/trace-codec.js'
import * as flag from '../arguments/flag.js'
import { requireFile } from '../arguments/input-file.js'
import { defineSyntax, parseArguments } from '../arguments/syntax.js'

const maxLineLength = 100_000_000

export const syntax = defineSyntax({
  usage: 'trace check FILE [--json]',
  about: `Checks the events that zoospec serve --trace FILE or zoospec proxy --trace FILE has recorded against the spec. Pass "-" as FILE to read standard input.
The file may have any size, because it is read line by line. A line may have ${maxLineLength / 1e6} million characters.
Exit code 0: the rules allow every event; 1: an event is rejected, with an explanation; 2: the file can't be read.`,
  positional: { min: 1, max: 1, missing: 'zoospec trace check needs a FILE' },
  flags: { json: flag.toggle('print the result as JSON') },
})

export async function main(args: readonly string[]): Promise<number> {
  const { positional, flags } = parseArguments(syntax, args)
  const [file] = positional
  if (file !== '-') requireFile(file, 'a trace, as zoospec serve --trace FILE writes it')
  const bytes: AsyncIterable<Uint8Array> = file === '-' ? process.stdin : createReadStream(file)
  const write = (text: string) => void process.stdout.write(text)
  const progress = (events: number) => {
    if (process.stderr.isTTY) process.stderr.write(`\r${events} events`)
  }
  return traceCheckWith(service, readLines(bytes), { json: flags.json, write, progress })
}

async function* readLines(bytes: AsyncIterable<Uint8Array>): AsyncGenerator<string> {
  try {
    yield* splitLines(decodeChunks(bytes), maxLineLength)
  } catch (error) {
    if (!(error instanceof LongLineError)) throw error
    throw new TraceFormatError(error.line, `${error.message}; expected one event on each line`)
  }
}
