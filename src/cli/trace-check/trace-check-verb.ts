/** `zoospec trace check`: replays a server's trace on the specification and reports the first event that no rule allows. */
import { createReadStream } from 'node:fs'
import { createInterface } from 'node:readline'
import { Readable } from 'node:stream'
import { service } from '../../../spec/service/standard-service.js'
import { traceCheckWith } from '../../compare/traces/check-trace.js'
import { requireFile } from '../arguments/input-file.js'
import { traceCheckFlags, traceCheckHelp } from './trace-check-help.js'
import { parseArguments, UsageError } from '../usage.js'
import { decodePieces } from '../../base/text/decode-text.js'

export async function traceCheck(args: readonly string[]): Promise<number> {
  const { positional, flags } = parseArguments(args, traceCheckFlags, 1, traceCheckHelp)
  const [file] = positional
  if (file === undefined) throw new UsageError('zoospec trace check needs a FILE', traceCheckHelp)
  if (file !== '-') requireFile(file, 'a trace, as zoospec serve --trace FILE writes it')
  const bytes: AsyncIterable<Uint8Array> = file === '-' ? process.stdin : createReadStream(file)
  const input = Readable.from(decodePieces(bytes, file))
  const write = (text: string) => void process.stdout.write(text)
  const progress = (events: number) => {
    if (process.stderr.isTTY) process.stderr.write(`\r${events} events`)
  }
  try {
    return await traceCheckWith(service, createInterface({ input, crlfDelay: Infinity }), {
      json: flags.has('json'),
      write,
      progress,
    })
  } catch (error) {
    if (!(error instanceof Error) || !('syscall' in error)) throw error
    process.stderr.write(`${error.message}\n`)
    return 2
  }
}
