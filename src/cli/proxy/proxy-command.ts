/** `zoospec proxy`: forwards connections to a server and reports violated rules. */
import { indentedText } from '../../base/io/read-rules.js'
import { amount, numbered } from '../../base/text/format-numbers.js'
import { ConnectionReader } from '../../compare/traffic/connection-reader.js'
import { formatMessage } from '../../compare/traffic/proxied-message.js'
import { TrafficChecker } from '../../compare/traffic/traffic-checker.js'
import { withoutSecrets } from '../../compare/traffic/without-secrets.js'
import { startTcpProxy, type ProxyObserver } from '../../conform/io/tcp-proxy.js'
import { openTrace, type TraceFile } from '../../server/io/trace-file.js'
import { addressOf } from '../arguments/address-argument.js'
import * as flag from '../arguments/flag.js'
import { failUnlessWritten } from '../arguments/output-files.js'
import { defineSyntax, parseArguments } from '../arguments/syntax.js'
import { untilInterrupted, whenAborted } from '../terminal/interrupt.js'
import { type Output, terminal } from '../terminal/output.js'
import type { ProxiedMessage } from '../../server/trace/client-input.js'

export const syntax = defineSyntax({
  usage: 'proxy --target HOST:PORT [--listen PORT] [--print] [--trace FILE]',
  about: `Forwards connections to a running server unchanged, and reports violated rules until Ctrl-C: replies out of order, zxids that decrease,
notifications without a watch or too late, impossible errors. Other clients may bypass the proxy, so it checks nothing that requires knowledge of the entire tree.
Exit codes: 0: no violation; 1: a rule was violated; 2: no reply was checked, or the trace can't be written.`,
  flags: {
    listen: flag.custom(
      '[HOST:]PORT',
      'the address to listen on (default: a free port of 127.0.0.1)',
      addressOf,
    ),
    target: flag.required(
      flag.text('HOST:PORT', 'the server to forward to'),
      'proxy needs --target HOST:PORT',
    ),
    print: flag.toggle('print each message'),
    trace: flag.text('FILE', 'write all messages to a file for zoospec trace check'),
  },
})

export function main(args: readonly string[]): Promise<number> {
  return untilInterrupted((signal) => proxyWith(args, terminal(), signal))
}

export async function proxyWith(
  args: readonly string[],
  output: Output,
  signal: AbortSignal,
): Promise<number> {
  const { flags } = parseArguments(syntax, args)
  const { target, trace: file, listen: at = { host: '127.0.0.1', port: 0 } } = flags
  const to = addressOf(target)
  let isWritten = true
  const failed = (message: string) => {
    isWritten = false
    output.aside.write(`${message}\n`)
  }
  const trace = file !== undefined ? openTrace(file, target, failed) : undefined
  const watcher = new ProxyListener(output, flags.print, trace)
  try {
    const running = await startTcpProxy(at, to, watcher)
    output.write(`listening on ${at.host}:${running.port}, forwarding to ${target}\n`)
    await whenAborted(signal)
    await running.close()
  } finally {
    trace?.close()
  }
  const { validated, broken } = watcher
  output.write(
    `${amount(validated)} replies checked, ${broken === 0 ? 'no violation' : numbered(broken, 'violation')}\n`,
  )
  if (broken > 0) return 1
  return validated === 0 ? 2 : failUnlessWritten(0, isWritten)
}

class ProxyListener implements ProxyObserver {
  broken = 0
  private readonly oracle = new TrafficChecker()
  private readonly readers = new Map<number, ConnectionReader>()
  /** Clients retry: the message is printed once until the server answers again. */
  private isGone = false

  constructor(
    private readonly output: Output,
    private readonly isPrinting: boolean,
    private readonly trace: TraceFile | undefined,
  ) {}

  get validated(): number {
    return this.oracle.validated
  }

  passed(connection: number, from: 'client' | 'server', bytes: Buffer): void {
    if (from === 'server') this.isGone = false
    let reader = this.readers.get(connection)
    if (reader === undefined)
      this.readers.set(
        connection,
        (reader = new ConnectionReader((message) => this.take(connection, message))),
      )
    reader.read(from, bytes)
  }

  unreached({ message }: Error): void {
    if (!this.isGone) this.output.write(`can't reach the server, closing client connections: ${message}\n`)
    this.isGone = true
  }

  closed(connection: number): void {
    this.readers.delete(connection)
    this.take(connection, { type: 'closed' })
  }

  private take(connection: number, seen: ProxiedMessage): void {
    const { output } = this
    const message = withoutSecrets(seen)
    if (this.isPrinting || message.type === 'unreadable')
      output.write(`${connection} ${formatMessage(message)}\n`)
    this.trace?.tracer({
      time: Date.now(),
      subsystem: 'wire',
      instance: String(connection),
      input: { ...message },
    })
    for (const { rule, why } of this.oracle.take(connection, message)) {
      this.broken++
      const { bad, rule: id } = output.look.paint
      output.write(`${bad('violation of')} ${id(rule)} on connection ${connection}: ${why}\n`)
      output.write(`  ${indentedText(rule, 2)}\n`)
    }
  }
}
