/**
 * Writes and parses the model checker's counterexamples in the text format of the spec's scenarios, with one block for each step.
 *
 *     # A first state, and what leads on from it.
 *     model ensemble
 *     bounds servers=3 crashes=1
 *     ----
 *     server 1: LOOKING
 *
 *     server 1 crashes  {"kind":"world","action":{"crash":0}}
 *     ----
 *     by RULE-1
 *     server 1: LOOKING -> down
 *
 *     broken invariant RULE-2: what must hold
 *     ----
 *     the values that break it
 */
import {
  parseScenario,
  formatScenario,
  ScenarioError,
  type Block,
} from '../../compare/scenario/scenario-file.js'
import { formatPart } from '../model/changes.js'
import {
  type Counterexample,
  type ModelRequest,
  nothingBroken,
  type Opening,
  type PathStep,
  type Violation,
} from '../model/counterexample.js'
import { InputError } from '../model/input-error.js'
import type { ShownChange, ShownState } from '../model/shown.js'
import { oneLine, stepLines } from '../model/step-lines.js'
import { format, currentActionName } from './counterexample-json.js'

export function writeScenario(counterexample: Counterexample): string {
  const { request, processes, violation, start, end, steps, opening, loop } = counterexample
  const bounds = Object.entries(request.bounds).map(([name, bound]) => `${name}=${String(bound)}`)
  const header = [
    `model ${request.model}`,
    ...(bounds.length === 0 ? [] : [`bounds ${bounds.join(' ')}`]),
    ...(request.variant === undefined ? [] : [`variant ${request.variant}`]),
    ...(processes.length === 0 ? [] : [`processes ${processes.join(', ')}`]),
  ]
  const title =
    violation.rule === nothingBroken.rule
      ? `# A path of ${steps.length} steps.`
      : `# ${violation.rule}: ${oneLine(violation.name)}: broken in ${steps.length} steps.`
  const command = ({ text, action }: PathStep) => `${oneLine(text)}  ${JSON.stringify(action)}`
  const stepBlocks: StepBlock[] = steps.map((step, at) => ({
    above: at + 1 === loop ? ['', fromHereOn] : [''],
    commands: [command(step)],
    followed: [
      ...(step.rules.length === 0 ? [] : [`by ${step.rules.join(' ')}`]),
      ...stepLines(step, processes),
    ],
  }))
  if (opening !== undefined) {
    const { text, changes } = opening
    stepBlocks.splice(0, opening.steps, {
      above: ['', `# Steps 1 to ${opening.steps}, told as one.`],
      commands: steps.slice(0, opening.steps).map(command),
      followed: [text, ...stepLines({ changes, messages: [] }, processes)],
    })
  }
  const last = `broken ${violation.kind} ${violation.rule}: ${oneLine(violation.name)}`
  const all: readonly StepBlock[] = [
    { above: [title], commands: header, followed: stateLines(start) },
    ...stepBlocks,
    { above: [''], commands: [last], followed: [oneLine(violation.found), ...stateLines(end ?? {})] },
  ]
  const blocks = all.map(({ above, commands }): Block => ({ above, commands, line: 0, recorded: undefined }))
  return formatScenario(
    { blocks, below: [] },
    all.map(({ followed }) => followed),
  )
}

/** The comment above the first step of a liveness counterexample's cycle. */
const fromHereOn = '# From here on again and again.'

/** A block of the file: the comments `above` it, its commands, and the output that has `followed`, below `----`. */
interface StepBlock {
  readonly above: readonly string[]
  readonly commands: readonly string[]
  readonly followed: readonly string[]
}

const stateLines = (state: ShownState): readonly string[] =>
  Object.entries(state).map(([what, part]) => `${what}: ${oneLine(formatPart(part))}`)

/** Reads a scenario, which has no messages: the replay adds them. Throws an {@link InputError} with the line. */
export function readScenario(text: string, file: string): Counterexample {
  const wrong = (line: number, message: string): never => {
    throw new InputError(`${file}: line ${line}: ${message}`)
  }
  const [header, ...rest] = blocksOf(text, file)
  if (header === undefined) return wrong(1, 'there is no header; it begins with: model NAME')
  const { request, processes } = readHeader(header, wrong)
  const last = rest.at(-1)
  const violation = last === undefined ? null : readViolation(last)
  if (last === undefined || violation === null)
    return wrong(
      last?.line ?? header.line,
      'the last block must name the violation: broken invariant RULE: name',
    )
  const steps: PathStep[] = []
  let opening: Opening | undefined
  let loop: number | undefined
  for (const block of rest.slice(0, -1)) {
    const isOpening = block.commands.length > 1
    if (block.above.includes(fromHereOn)) loop = steps.length + 1
    if (isOpening && steps.length > 0)
      wrong(block.line, 'only the first steps may share a block; give each later step its own')
    const lines = isOpening ? [] : (block.recorded ?? [])
    const taken = block.commands.map(
      (command, at) =>
        readStep(command, lines) ??
        wrong(block.line + at, `a step ends with two spaces and its action as JSON; found ${command}`),
    )
    if (isOpening) {
      const [text = '', ...changes] = block.recorded ?? []
      opening = { steps: taken.length, text, changes: changes.map(readChange) }
    }
    steps.push(...taken)
  }
  const start = Object.fromEntries((header.recorded ?? []).map(named))
  const end = Object.fromEntries((last.recorded ?? []).slice(1).map(named))
  return {
    format,
    request,
    processes,
    violation,
    start,
    steps,
    ...(opening === undefined ? {} : { opening }),
    ...(loop === undefined ? {} : { loop }),
    ...(Object.keys(end).length === 0 ? {} : { end }),
  }
}

/** The line of a step's action, from 1. */
export function lineOfStep(text: string, step: number): number {
  const lines = parseScenario(text)
    .blocks.slice(1)
    .flatMap(({ commands, line }) => commands.map((_, at) => line + at))
  return lines[step - 1] ?? 1
}

function blocksOf(text: string, file: string): readonly Block[] {
  try {
    return parseScenario(text).blocks
  } catch (error) {
    if (!(error instanceof ScenarioError)) throw error
    throw new InputError(`${file}: ${error.message}`, { cause: error })
  }
}

function readHeader(
  { commands, line }: Block,
  wrong: (line: number, message: string) => never,
): { request: ModelRequest; processes: readonly string[] } {
  const fields = new Map<string, string>()
  commands.forEach((command, at) => {
    const [, name = '', value = ''] = /^(\S+)\s*(.*)$/.exec(command) ?? []
    if (!['model', 'bounds', 'variant', 'processes'].includes(name))
      wrong(line + at, `the header has model, bounds, variant and processes; found ${name}`)
    fields.set(name, value)
  })
  const model = fields.get('model')
  if (model === undefined || model === '') return wrong(line, 'the header names no model')
  const bounds = Object.fromEntries(
    (fields.get('bounds') ?? '')
      .split(/\s+/)
      .filter((each) => each !== '')
      .map((each): [string, number | boolean | string] => {
        const at = each.indexOf('=')
        return at === -1
          ? wrong(line, `a bound is written name=value; found ${each}`)
          : [each.slice(0, at), bound(each.slice(at + 1))]
      }),
  )
  const variant = fields.get('variant')
  const processes = (fields.get('processes') ?? '').split(/,\s*/).filter((name) => name !== '')
  return { request: { model, bounds, ...(variant === undefined ? {} : { variant }) }, processes }
}

function bound(text: string): number | boolean | string {
  if (text === 'true' || text === 'false') return text === 'true'
  return text !== '' && Number.isFinite(Number(text)) ? Number(text) : text
}

function readStep(command: string, lines: readonly string[]): PathStep | null {
  // The action is what stands after the first two spaces that are followed by JSON.
  for (let at = command.indexOf('  '); at !== -1; at = command.indexOf('  ', at + 1)) {
    const action = parsed(command.slice(at + 2))
    if (action === undefined) continue
    const by = lines[0]?.startsWith('by ') === true ? lines[0].slice(3).split(' ') : []
    const changes = lines.slice(by.length > 0 ? 1 : 0).map(readChange)
    return { action: currentActionName(action), text: command.slice(0, at), rules: by, messages: [], changes }
  }
  return null
}

/** Parses the change of a part. Its old value stays within the text. */
function readChange(line: string): ShownChange {
  const [what, after] = named(line)
  return { what, after }
}

function readViolation({ commands, recorded }: Block): Violation | null {
  const [, kind, rule, name] =
    /^broken (invariant|deadlock|goal|error) (\S+): (.*)$/.exec(commands[0] ?? '') ?? []
  if (kind === undefined || rule === undefined || name === undefined) return null
  return { kind: kind as Violation['kind'], rule, name, found: recorded?.[0] ?? '' }
}

function parsed(text: string): unknown {
  try {
    return JSON.parse(text)
  } catch {
    return undefined
  }
}

function named(line: string): [what: string, shown: string] {
  const at = line.indexOf(': ')
  return at === -1 ? [line, ''] : [line.slice(0, at), line.slice(at + 2)]
}
