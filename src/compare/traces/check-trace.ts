/** Checks a trace file for `zoospec trace check`: accepts it, or reports the first event that no rule allows. */
import type { AbstractService } from '../../../spec/service/abstract-service.js'
import { TraceFormatError } from '../../server/trace/trace-codec.js'
import { explain, explainJson } from './format-rejection.js'
import { validateTrace, type Verdict } from './validate-trace.js'

interface TraceCheckOptions {
  readonly json: boolean
  /** Receives the printed verdict. */
  write(text: string): void
  /** Called every 10,000 events. */
  progress?(events: number): void
}

/** Runs the command. The exit code: 0 accepted, 1 rejected, 2 unreadable. */
export async function traceCheckWith(
  service: AbstractService,
  lines: AsyncIterable<string> | Iterable<string>,
  options: TraceCheckOptions,
): Promise<number> {
  const print = (json: object, text: string) =>
    options.write(`${options.json ? JSON.stringify(json) : text}\n`)
  let verdict: Verdict
  try {
    verdict = await validateTrace(service, lines, options.progress)
  } catch (error) {
    if (!(error instanceof TraceFormatError)) throw error
    const { line, message } = error
    print({ accepted: false, line, unreadable: message }, `unreadable: ${message}`)
    return 2
  }
  const { rejection, events, coverage } = verdict
  if (events === 0) {
    const message = 'the trace has no event; zoospec serve --trace FILE writes one'
    print({ accepted: false, unreadable: message }, `unreadable: ${message}`)
    return 2
  }
  if (rejection !== undefined) {
    print(explainJson(rejection), explain(rejection))
    return 1
  }
  // A proxy's trace is checked without the machines.
  const summary =
    coverage.transitions.size === 0 ? '' : `\n${coverage.summary(service.machine).split('\n')[0]!}`
  const reached = {
    transitions: Object.fromEntries(coverage.transitions),
    rules: Object.fromEntries(coverage.rules),
    unchecked: Object.fromEntries(coverage.unchecked),
  }
  const unchecked = [...coverage.unchecked].map(([what, times]) => `\nnot checked: ${what} (${times})`)
  print({ accepted: true, events, ...reached }, `accepted: ${events} events${summary}${unchecked.join('')}`)
  return 0
}
