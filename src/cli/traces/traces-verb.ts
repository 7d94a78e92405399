/** `zoospec traces`: writes walks of the spec, for tests of other implementations. */
import { once } from 'node:events'
import { createWriteStream, mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { finished } from 'node:stream/promises'
import { isModelFile } from '../../check/io/counterexample-files.js'
import { spaceOf } from '../../check/io/requested-space.js'
import { systems } from '../../check/systems/systems-table.js'
import type { ModelRequest } from '../../check/model/counterexample.js'
import { InputError } from '../../check/model/input-error.js'
import type { Space } from '../../check/model/space.js'
import { itfOf } from '../../check/traces/itf-trace.js'
import { traceOf, type TracedState } from '../../check/traces/spec-trace.js'
import { findStepKinds } from '../../check/traces/step-kinds.js'
import { coveringWalks } from '../../check/traces/covering-walks.js'
import { givenVariant, modelRequests } from '../check/model-requests.js'
import { type Output, terminal } from '../terminal/output.js'
import { checkWritable, checkWritableFolder } from '../arguments/output-files.js'
import { tracesFlags, tracesHelp } from './traces-help.js'
import { type Flags, parseArguments, UsageError } from '../usage.js'
import { wholeNumber } from '../arguments/whole-number.js'

export async function traces(args: readonly string[], output: Output = terminal()): Promise<number> {
  const { flags } = parseArguments(args, tracesFlags(systems), 0, tracesHelp)
  const whole = (name: string, usual: number, least = 1) =>
    wholeNumber(flags, name, tracesHelp, { usual, least })
  const format = flags.get('format') ?? 'ndjson'
  if (format !== 'ndjson' && format !== 'itf')
    throw new UsageError(`--format is "${String(format)}"; expected itf or ndjson`, tracesHelp)
  const out = flags.get('out')
  if (format === 'itf' && typeof out !== 'string')
    throw new UsageError('--format itf writes one file for each walk, and needs --out FOLDER', tracesHelp)
  if (format === 'itf') checkWritableFolder(flags, 'out', tracesHelp)
  else checkWritable(flags, ['out'], tracesHelp)
  const request = await requestOf(flags)
  const options = { seed: whole('seed', 1, 0), count: whole('count', 100), steps: whole('steps', 30) }
  const space = await spaceOf(request)
  const { names, ways, isWhole } = findStepKinds(space, whole('states', 50_000))
  const walks = coveringWalks(space, ways, options)
  const keep =
    format === 'itf'
      ? itfWriter(String(out), request, options.seed)
      : lineWriter(out, output, request, space, options.seed)
  let number = 0
  let steps = 0
  for (const walk of walks) {
    const trace = traceOf(space, walk)
    await keep.write(++number, trace)
    steps += trace.length - 1
  }
  await keep.end()
  const missing = ways.length - number
  output.aside.write(
    `${number} walks of ${request.model}, ${steps} steps; ${names.length} kinds of steps` +
      (isWhole ? ', all that exist within these bounds' : ' found in the explored states (--states)') +
      `${missing > 0 ? `; --count ${ways.length} covers all of them` : ''}\n`,
  )
  return 0
}

/** The model to walk, without symmetry: a server keeps its name from step to step. */
async function requestOf(flags: Flags): Promise<ModelRequest> {
  if (!flags.has('model')) throw new UsageError('--model NAME is missing', tracesHelp)
  const [request] = modelRequests(flags, systems, await givenVariant(flags), tracesHelp)
  if (request === undefined || isModelFile(request.model)) return request!
  const hasSymmetry = Object.hasOwn(request.bounds, 'symmetry')
  return hasSymmetry ? { ...request, bounds: { ...request.bounds, symmetry: false } } : request
}

interface TraceWriter {
  write(number: number, trace: readonly TracedState[]): Promise<void>
  end(): Promise<void>
}

function itfWriter(folder: string, request: ModelRequest, seed: number): TraceWriter {
  mkdirSync(folder, { recursive: true })
  return {
    async write(number, trace) {
      const source = `zoospec, model ${request.model}`
      const description = `walk ${number} of seed ${seed}, bounds ${JSON.stringify(request.bounds)}`
      const name = `${request.model}-${String(number).padStart(4, '0')}.itf.json`
      writeFileSync(join(folder, name), `${JSON.stringify(itfOf(trace, { source, description }), null, 1)}\n`)
    },
    async end() {},
  }
}

/** Writes a header line, then a line for each step. */
function lineWriter(
  out: string | true | undefined,
  output: Output,
  request: ModelRequest,
  { plain }: Space,
  seed: number,
): TraceWriter {
  const file = typeof out === 'string' ? createWriteStream(out) : undefined
  const fail = (error: Error): never => {
    throw new InputError(`--out: ${String(out)} can't be written: ${error.message}; expected a writable file`)
  }
  // What fails later is thrown by the next line, or by the end.
  file?.on('error', () => {})
  const line = async (value: unknown): Promise<void> => {
    const text = `${JSON.stringify(value, plainly)}\n`
    if (file?.errored) fail(file.errored)
    if (file === undefined) output.write(text)
    else if (!file.write(text)) await once(file, 'drain').catch(fail)
  }
  const begun = line({ format: 'zoospec-traces/1', ...request, seed, processes: plain.processes })
  return {
    async write(walk, trace) {
      await begun
      for (const [step, state] of trace.entries()) await line({ walk, step, ...state })
    },
    async end() {
      if (file !== undefined) await finished(file.end()).catch(fail)
    },
  }
}

function plainly(_: string, value: unknown): unknown {
  if (typeof value === 'bigint') return Number(value)
  return value instanceof Uint8Array ? Array.from(value) : value
}
