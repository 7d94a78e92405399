/** A path of the explorer with its verdict. The functions of `zoospec check` and `zoospec replay` decide it, word it and write its file. */
import { noPaint } from '../../base/text/colors.js'
import { readJson } from '../../check/files/counterexample-json.js'
import { readScenario, writeScenario } from '../../check/files/counterexample-scenario.js'
import { type Counterexample, nothingBroken, type Violation } from '../../check/model/counterexample.js'
import type { AnyModel } from '../../check/model/space.js'
import { counterexampleFrom, ModelWalk } from '../../check/replay/model-walk.js'
import { validateReplay } from '../../check/replay/replay-counterexample.js'
import { formatConclusion } from '../../check/report/format-counterexample.js'
import { formatOutcome } from '../../check/report/format-replay.js'
import { retrace } from '../../check/run/retrace.js'
import { detectKind } from '../file-kind.js'
import { modelOf, type Setup, spaceOf, usualSetup } from './setup.js'
import { fileOf, nameOf } from './shipped-variants.js'
import { follow, startOf, type WalkedPath } from './walked-path.js'

export interface JudgedPath {
  readonly setup: Setup
  readonly walked: WalkedPath
  /** The path as its file describes it. If the verdict is undecided, this has the recorded violation. */
  readonly counterexample: Counterexample
  readonly verdict: 'violated' | 'undecided' | 'passed'
  readonly words: string
  /** Says so if the model doesn't allow all steps of a file. */
  readonly remark?: string
}

/** The page wraps the lines. */
export const look = { width: 100_000, paint: noPaint }

/** Throws an InputError for a file that is neither a scenario nor a counterexample's JSON. */
export function readCounterexample(text: string, name: string): Counterexample {
  detectKind(text, name, 'counterexample')
  return text.trimStart().startsWith('{') ? readJson(text, name) : readScenario(text, name)
}

/** A counterexample that the checker has just found. */
export function openFound(counterexample: Counterexample): JudgedPath {
  const { request, start, steps } = counterexample
  const setup = {
    model: request.model,
    bounds: { ...usualSetup(request.model).bounds, ...request.bounds },
    ...(request.variant !== undefined && { variant: nameOf(request.variant) }),
  }
  const walked = follow(startOf(modelOf(setup), start), steps)
  const words = formatConclusion(counterexample, look).join('\n')
  return { setup, walked, counterexample, verdict: 'violated', words }
}

/** Replays a file's counterexample. Throws an Error if the page lacks its model or its variant. */
export function openRecorded(recorded: Counterexample): JudgedPath {
  const judged = judge(recorded)
  return { ...openFound(judged.counterexample), ...judged }
}

/** Replays steps that a reader has chosen. @param rule the rule that they are said to violate */
export function judgeWalk(setup: Setup, walked: WalkedPath, rule: string | null = null): JudgedPath {
  const { plain } = walkOf(setup)
  // Readers walk a recipe without symmetry, so their steps belong to the unreduced model.
  const { model = plain, bounds } = (plain.forReaders && plain.unreduced?.()) ?? {}
  const request = { ...setup, bounds: { ...setup.bounds, ...bounds } }
  const actions = walked.steps.map(({ action }) => action)
  const claim = rule === null ? nothingBroken : claimOf(model, rule)
  const path = counterexampleFrom(model, request, model.initial()[walked.start], actions, claim)
  return { setup, walked, ...judge(path) }
}

function claimOf({ goal, invariants }: AnyModel, rule: string): Violation {
  const { name = rule } = [goal, ...invariants].find((each) => each?.rule === rule) ?? {}
  return { kind: goal?.rule === rule ? 'goal' : 'invariant', rule, name, found: '' }
}

/** A model takes longer to build than a path to replay, and each click replays one. */
const models = new Map<string, AnyModel>()

function walkOf(setup: Setup): ModelWalk {
  const key = JSON.stringify(setup)
  if (!models.has(key)) models.set(key, spaceOf(setup).plain)
  return new ModelWalk(models.get(key)!)
}

function judge(recorded: Counterexample): Omit<JudgedPath, 'setup' | 'walked'> {
  const replayed = validateReplay(recorded, walkOf(recorded.request))
  const { start, steps, end, violation, undecided, diverged } = replayed
  const open = undecided === undefined ? nothingBroken : recorded.violation
  const { loop, ...rest } = recorded
  const isIntact = loop !== undefined && violation?.kind === 'goal' && steps.length === recorded.steps.length
  const counterexample = {
    ...rest,
    start,
    steps,
    end,
    violation: violation ?? open,
    ...(isIntact && { loop }),
  }
  const lines = violation
    ? formatConclusion(counterexample, look)
    : formatOutcome(recorded.violation, replayed, look)
  return {
    counterexample,
    verdict: violation ? 'violated' : undecided === undefined ? 'passed' : 'undecided',
    words: lines.join('\n'),
    ...(diverged && {
      remark: `The model allows ${steps.length} of the file’s ${recorded.steps.length} steps.`,
    }),
  }
}

/** The scenario that `zoospec check --out` writes for a path. */
export async function writePath({ setup: { variant }, counterexample }: JudgedPath): Promise<string> {
  const request = { ...counterexample.request, ...(variant !== undefined && { variant: fileOf(variant) }) }
  const retraced = await retrace({ replayable: async (each) => walkOf(each) }, { ...counterexample, request })
  return writeScenario(retraced.counterexample)
}
