/** `zoospec replay`: repeats a counterexample's steps on the spec or on servers, and reports whether the violation is still there. */
import { writeFileSync } from 'node:fs'
import { withEveryStep } from '../../check/replay/opening.js'
import { engine, type Engine } from '../../check/io/engine.js'
import { type Counterexample, nothingBroken } from '../../check/model/counterexample.js'
import { placeOfStep, readCounterexampleFile } from '../../check/io/counterexample-files.js'
import { retrace } from '../../check/io/retrace.js'
import { formatReplayTest } from '../../check/io/replay-test-file.js'
import { sequenceOf } from '../../diagram/sequence/sequence.js'
import { formatSequence } from '../../diagram/sequence/sequence-text.js'
import { InputError } from '../../check/model/input-error.js'
import type { AnyModel } from '../../check/model/space.js'
import { unknownAction } from '../../check/replay/known-actions.js'
import { judgeReplay } from '../../check/replay/replay-counterexample.js'
import { formatReplay } from '../../check/report/format-replay.js'
import { terminal, type Output } from '../terminal/output.js'
import { type Arguments, parseArguments, UsageError } from '../usage.js'
import { followCounterexample } from '../../simulate/on-servers/follow-counterexample.js'
import { followedJson, formatFollowed } from '../../simulate/on-servers/format-followed.js'
import { spaceOf } from '../../check/io/requested-space.js'
import { logLines } from '../terminal/server-log.js'
import { replayFlags, replayHelp } from './replay-help.js'

type Flags = Arguments['flags']

export function replay(args: readonly string[]): Promise<number> {
  return replayWith(engine, args, terminal())
}

export async function replayWith(on: Engine, args: readonly string[], output: Output): Promise<number> {
  const { positional, flags } = parseArguments(args, replayFlags, 2, replayHelp)
  const [file, out] = positional
  if (file === undefined) throw new UsageError('zoospec replay needs a FILE', replayHelp)
  if (out !== undefined && !flags.has('as-test'))
    throw new UsageError(`"${out}" is one argument too many; only --as-test takes a second one`, replayHelp)
  checkTogether(flags)
  const counterexample = varied(readCounterexampleFile(file), flags.get('variant'))
  const spec = await on.replayable(counterexample.request)
  // Without a vocabulary it takes a search: then only what is refused is asked for.
  if (spec.plain.vocabulary !== undefined)
    counterexample.steps.forEach(({ action }, at) => checkAction(spec.plain, action, file, at + 1))
  if (flags.has('on-servers')) return replayOnServers(counterexample, flags, output)
  if (flags.has('as-test')) {
    const test = out ?? file.replace(/(\.json|\.txt)?$/, '.test.js')
    writeFileSync(test, formatReplayTest(counterexample, test))
    output.write(
      `${test}: this test fails until the path no longer violates ${counterexample.violation.rule}\n`,
    )
    return 0
  }
  const judged = flags.get('variant') === 'none' ? withoutOwnRule(counterexample, spec.plain) : counterexample
  const replayed = judgeReplay(judged, spec)
  if (replayed.diverged !== null) {
    const { at, refusal } = replayed.diverged
    const allowed = refusal.allowed.map((each) => each.action)
    checkAction(spec.plain, refusal.action, file, at, allowed)
  }
  const code = replayed.violation !== null ? 1 : replayed.undecided === undefined ? 0 : 3
  if (flags.has('json')) {
    output.write(`${JSON.stringify(replayed)}\n`)
    return code
  }
  const taken = { ...counterexample, start: replayed.start, steps: replayed.steps }
  const { opening } = flags.has('all') ? {} : (await retrace(on, taken)).counterexample
  output.write(formatReplay(judged, replayed, output.look, opening))
  if (flags.has('sequence')) {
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

/** Refuses flags of which one would be ignored. */
function checkTogether(flags: Flags): void {
  const apart = [
    ['on-servers', 'sequence'],
    ['on-servers', 'as-test'],
    ['json', 'sequence'],
    ['json', 'as-test'],
    ['json', 'log'],
  ] as const
  const found = apart.find((pair) => pair.every((flag) => flags.has(flag)))
  if (found !== undefined)
    throw new UsageError(`--${found[0]} and --${found[1]} can't be combined`, replayHelp)
  if (flags.has('log') && !flags.has('on-servers'))
    throw new UsageError('--log needs --on-servers', replayHelp)
}

/** The counterexample with the variant of `--variant`. */
function varied(counterexample: Counterexample, variant: string | true | undefined): Counterexample {
  if (typeof variant !== 'string') return counterexample
  const { variant: recorded, ...request } = counterexample.request
  void recorded
  return { ...counterexample, request: variant === 'none' ? request : { ...request, variant } }
}

/** `zoospec replay --on-servers`: makes simulated servers follow a counterexample. */
async function replayOnServers(
  counterexample: Counterexample,
  flags: Arguments['flags'],
  output: Output,
): Promise<number> {
  const { plain } = await spaceOf(counterexample.request)
  const followed = await followCounterexample(
    counterexample,
    plain,
    flags.has('log') ? logLines(output) : undefined,
  )
  output.write(
    flags.has('json')
      ? followedJson(counterexample, followed)
      : formatFollowed(counterexample, followed, output.look),
  )
  return followed.broken === null ? 0 : 1
}

/** A variant's own rule means nothing to the unchanged spec, so `--variant none` judges the path by the spec's rules alone. */
function withoutOwnRule(counterexample: Counterexample, { invariants, goal }: AnyModel): Counterexample {
  const { kind, rule } = counterexample.violation
  const isOwn =
    (kind === 'invariant' || kind === 'goal') && ![...invariants, goal].some((each) => each?.rule === rule)
  return isOwn ? { ...counterexample, violation: nothingBroken } : counterexample
}
