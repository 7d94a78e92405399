/** `zoospec replay`: repeats a counterexample's steps on the spec or on servers, and reports whether the violation is still there. */
import { writeFileSync } from 'node:fs'
import { placeOfStep, readCounterexampleFile } from '../../check/io/counterexample-files.js'
import { engine } from '../../check/io/engine.js'
import type { Engine } from '../../check/run/context.js'
import { formatReplayTest } from '../../check/io/replay-test-file.js'
import { spaceOf } from '../../check/io/requested-space.js'
import { retrace } from '../../check/run/retrace.js'
import { type Counterexample, nothingBroken } from '../../check/model/counterexample.js'
import { InputError } from '../../check/model/input-error.js'
import type { AnyModel } from '../../check/model/space.js'
import { unknownAction } from '../../check/replay/known-actions.js'
import { withEveryStep } from '../../check/replay/opening.js'
import { validateReplay } from '../../check/replay/replay-counterexample.js'
import { formatReplay } from '../../check/report/format-replay.js'
import { formatSequence } from '../../diagram/sequence/sequence-text.js'
import { sequenceOf } from '../../diagram/sequence/sequence.js'
import * as flag from '../arguments/flag.js'
import { defineSyntax, parseArguments, type Values } from '../arguments/syntax.js'
import { terminal, type Output } from '../terminal/output.js'
import { logLines } from '../terminal/server-log.js'
import { UsageError } from '../usage.js'

export const syntax = defineSyntax({
  usage:
    'replay FILE [--variant FILE] [--sequence] [--json] | replay FILE --on-servers [--log] [--json] | replay FILE --as-test [OUT]',
  about: `Replays a counterexample on the spec, step by step. FILE is one of the .json or .txt files that zoospec check --out writes, of at most 64 MiB.
Exit codes: 0: the violation is gone; 1: it remains; 2: the file is invalid;
3: undecided, because the rule that FILE violated has since changed, or is not checked.
With --on-servers, zoospec's servers execute the steps on a simulated network, clock and disk. Each message and disk
write is held back until the step that calls for it. The exit codes are then 0: all rules hold; 1: one is violated.`,
  positional: { min: 1, max: 2, missing: 'zoospec replay needs a FILE' },
  flags: {
    variant: flag.checkedFile(
      'FILE',
      'replay on the spec as this file changes it, or pass none for the unchanged spec (default: the variant that the counterexample was found with)',
    ),
    'on-servers': flag.toggle(
      'make simulated servers follow the steps, then let them run freely, and check their final state',
    ),
    log: flag.toggle('with --on-servers: print the logs of the servers'),
    json: flag.toggle('print JSON'),
    sequence: flag.toggle('also draw a sequence diagram'),
    all: flag.toggle('show every step, also those before the first request or fault'),
    'as-test': flag.toggle(
      'write a test for the ava test runner to OUT (default: in the directory of FILE). The test fails until the violation is fixed',
    ),
  },
  // One flag of each pair would be ignored.
  constraints: [
    {
      flag: 'on-servers',
      excludes: ['sequence', 'as-test'],
      message: "--on-servers and {other} can't be combined",
    },
    {
      flag: 'json',
      excludes: ['sequence', 'as-test', 'log'],
      message: "--json and {other} can't be combined",
    },
    { flag: 'log', needs: 'on-servers' },
  ],
})

type Flags = Values<typeof syntax.flags>

export function main(args: readonly string[]): Promise<number> {
  return replayWith(engine, args, terminal())
}

export async function replayWith(on: Engine, args: readonly string[], output: Output): Promise<number> {
  const { positional, flags } = parseArguments(syntax, args)
  const [file, out] = positional
  if (out !== undefined && !flags['as-test'])
    throw new UsageError(`"${out}" is one argument too many; only --as-test takes a second one`)
  const counterexample = varied(readCounterexampleFile(file), flags.variant)
  const spec = await on.replayable(counterexample.request)
  // `vocabulary` describes a model's valid actions. Without one, validation needs a search, so only a refused step gets it.
  if (spec.plain.vocabulary !== undefined)
    counterexample.steps.forEach(({ action }, at) => checkAction(spec.plain, action, file, at + 1))
  if (flags['on-servers']) return replayOnServers(counterexample, flags, output)
  if (flags['as-test']) {
    const test = out ?? file.replace(/(\.json|\.txt)?$/, '.test.js')
    writeFileSync(test, formatReplayTest(counterexample, test))
    output.write(
      `${test}: this test fails until the path no longer violates ${counterexample.violation.rule}\n`,
    )
    return 0
  }
  const validated = flags.variant === 'none' ? withoutOwnRule(counterexample, spec.plain) : counterexample
  const replayed = validateReplay(validated, spec)
  if (replayed.diverged !== null) {
    const { at, refusal } = replayed.diverged
    const allowed = refusal.allowed.map((each) => each.action)
    checkAction(spec.plain, refusal.action, file, at, allowed)
  }
  const code = replayed.violation !== null ? 1 : replayed.undecided === undefined ? 0 : 3
  if (flags.json) {
    output.write(`${JSON.stringify(replayed)}\n`)
    return code
  }
  const taken = { ...counterexample, start: replayed.start, steps: replayed.steps }
  const { opening } = flags.all ? {} : (await retrace(on, taken)).counterexample
  output.write(formatReplay(validated, replayed, output.look, opening))
  if (flags.sequence) {
    const shown = {
      ...withEveryStep(taken),
      ...(opening === undefined ? {} : { opening }),
      violation: replayed.violation ?? counterexample.violation,
    }
    output.write(`\n${formatSequence(sequenceOf(shown), output.look)}`)
  }
  return code
}

/** Throws an {@link InputError} for an action that no state allows: a mistake in the file, not a change of the spec. */
function checkAction(
  plain: AnyModel,
  action: unknown,
  file: string,
  step: number,
  allowed: readonly unknown[] = [],
): void {
  const wrong = unknownAction(plain, action, allowed)
  if (wrong !== null) throw new InputError(`${placeOfStep(file, step)}: ${wrong}`)
}

/** The counterexample with the variant of `--variant`. */
function varied(counterexample: Counterexample, variant: string | undefined): Counterexample {
  if (variant === undefined) return counterexample
  const { variant: recorded, ...request } = counterexample.request
  void recorded
  return { ...counterexample, request: variant === 'none' ? request : { ...request, variant } }
}

/** `zoospec replay --on-servers`: makes simulated servers follow a counterexample. */
async function replayOnServers(
  counterexample: Counterexample,
  flags: Flags,
  output: Output,
): Promise<number> {
  // The servers take as long to load as all the rest.
  const { followCounterexample } = await import('../../simulate/on-servers/follow-counterexample.js')
  const { followedJson, formatFollowed } = await import('../../simulate/on-servers/format-followed.js')
  const { plain } = await spaceOf(counterexample.request)
  const logger = flags.log ? logLines(output) : undefined
  const outcome = await followCounterexample(counterexample, plain, logger)
  output.write(
    flags.json ? followedJson(counterexample, outcome) : formatFollowed(counterexample, outcome, output.look),
  )
  return outcome.broken === null ? 0 : 1
}

/** A variant's own rule means nothing to the unchanged spec, so `--variant none` validates the path by the spec's rules alone. */
function withoutOwnRule(counterexample: Counterexample, { invariants, goal }: AnyModel): Counterexample {
  const { kind, rule } = counterexample.violation
  const isOwn =
    (kind === 'invariant' || kind === 'goal') && ![...invariants, goal].some((each) => each?.rule === rule)
  return isOwn ? { ...counterexample, violation: nothingBroken } : counterexample
}
