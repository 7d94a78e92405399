/** `zoospec traces`: writes walks of the spec, for tests of other implementations. */
import { once } from 'node:events'
import { createWriteStream, mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { finished } from 'node:stream/promises'
import type { Variant } from '../../../spec/variants/variant.js'
import { isModelFile } from '../../check/model/model-options.js'
import { loadVariant } from '../../check/io/variant-file.js'
import { spaceOf } from '../../check/io/requested-space.js'
import type { ModelRequest } from '../../check/model/counterexample.js'
import { InputError } from '../../check/model/input-error.js'
import type { Space } from '../../check/model/space.js'
import { findModel, builtInModels } from '../../check/models/built-in-models.js'
import { coveringWalks } from '../../check/traces/covering-walks.js'
import { itfOf } from '../../check/traces/itf-trace.js'
import { traceOf, type TracedState } from '../../check/traces/spec-trace.js'
import { findStepKinds } from '../../check/traces/step-kinds.js'
import * as flag from '../arguments/flag.js'
import { checkWritable, checkWritableFolder } from '../arguments/output-files.js'
import { defineSyntax, parseArguments, type Values } from '../arguments/syntax.js'
import { adviseFlag, boundFlags, formatModelHelp, readBounds, withUsageErrors } from '../check/model-flags.js'
import { modelRequests } from '../../check/plan/model-requests.js'
import { type Output, terminal } from '../terminal/output.js'
import { UsageError } from '../usage.js'

export const syntax = defineSyntax({
  usage: 'traces --model NAME [--count N] [--seed N] [--format itf|ndjson] [--out PATH] [--BOUND N ...]',
  about: `Writes test data for an implementation in any language. Each test is a walk through the spec: a list of events, each with the state that must follow.
The first walks cover every kind of step that a search from the initial state finds (see --states). The other walks are random.`,
  adviseOn: (argument) => adviseFlag(argument, builtInModels),
  moreHelp: (args) => formatModelHelp(args, builtInModels),
  flags: {
    ...boundFlags(builtInModels),
    model: flag.required(
      flag.inputFile(
        'NAME',
        'generate the tests from this model, which is one of the parts of the spec listed below',
      ),
      '--model NAME is missing',
    ),
    variant: flag.checkedFile(
      'FILE',
      'generate the tests from the spec with the protocol change in FILE applied',
    ),
    count: flag.whole('N', 'write N walks', { default: 100 }),
    steps: flag.whole('N', 'end each walk after at most N steps', { default: 30 }),
    seed: flag.whole('N', 'seed of the random steps', { min: 0, default: 1 }),
    states: flag.whole('N', 'explore N states to find every kind of step', { default: 50_000 }),
    format: flag.choice(
      'NAME',
      'write ndjson, with a line of JSON for each step, or itf (the trace format of Quint and Apalache), with a file for each walk',
      ['itf', 'ndjson'],
      { default: 'ndjson' },
    ),
    out: flag.text(
      'PATH',
      'write to PATH, which is a file for ndjson (default: standard output), and a directory for itf',
    ),
  },
})

type Flags = Values<typeof syntax.flags>

export async function main(args: readonly string[], output: Output = terminal()): Promise<number> {
  const { flags } = parseArguments(syntax, args)
  const { format, out, seed } = flags
  if (format === 'itf' && out === undefined)
    throw new UsageError('--format itf writes one file for each walk, and needs --out FOLDER')
  const checkOut = format === 'itf' ? checkWritableFolder : checkWritable
  if (out !== undefined) checkOut(out, '--out')
  const variant = flags.variant === undefined ? undefined : await loadVariant(flags.variant)
  const request = await withUsageErrors(() => requestOf(flags, variant))
  const space = await spaceOf(withoutOptionalEvents(request, variant))
  const { names, ways, isWhole } = findStepKinds(space, flags.states)
  const walks = coveringWalks(space, ways, { seed, count: flags.count, steps: flags.steps })
  const keep =
    format === 'itf' ? itfWriter(String(out), request, seed) : lineWriter(out, output, request, space, seed)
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
function requestOf(flags: Flags, variant: Variant | undefined): ModelRequest {
  const options = {
    model: flags.model,
    variant: flags.variant,
    bounds: readBounds(flags.given, builtInModels),
  }
  const [request] = modelRequests(options, builtInModels, variant)
  if (request === undefined || isModelFile(request.model)) return request!
  // A driver (a user's program that replays these walks) knows only the events it was written for, so failovers are opt-in.
  const unwanted = flags.given.has('failovers') ? ['symmetry'] : ['symmetry', 'failovers']
  const off = unwanted
    .filter((name) => Object.hasOwn(request.bounds, name))
    .map((name) => [name, false] as const)
  return { ...request, bounds: { ...request.bounds, ...Object.fromEntries(off) } }
}

/** Turns off the other opt-in events, unless the request sets them. The trace's header omits these defaults. */
function withoutOptionalEvents(request: ModelRequest, variant: Variant | undefined): ModelRequest {
  const { bounds = {} } = findModel(request.model) ?? {}
  const off = [
    'self-expiry',
    'further-samples',
    'stalls',
    'releases',
    ...(variant && needsScenes(variant) ? [] : ['scenes']),
  ]
    .filter((name) => name in bounds)
    .map((name) => [name, false] as const)
  return { ...request, bounds: { ...Object.fromEntries(off), ...request.bounds } }
}

/** Without scenes, clients open, resume and lose sessions, but send so few kinds of requests that they can miss any other change. */
const needsScenes = ({ machines, requests, samples }: Variant): boolean =>
  (requests ?? samples) !== undefined || Object.keys(machines).some((id) => id !== 'session')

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
  out: string | undefined,
  output: Output,
  request: ModelRequest,
  { plain }: Space,
  seed: number,
): TraceWriter {
  const file = out !== undefined ? createWriteStream(out) : undefined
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
