/** The state explorer's immutable path through a model, with functions that list the enabled actions, extend or truncate the path, and keep it in a URL. */
import type { StepDescription } from '../../check/model/model.js'
import type { PathStep } from '../../check/model/counterexample.js'
import type { RecipePicture } from '../../check/model/recipe-picture.js'
import type { ShownState } from '../../check/model/shown.js'
import type { AnyModel } from '../../check/model/space.js'
import { ModelWalk, isRefusal } from '../../check/replay/model-walk.js'
import { isSameState } from '../../check/replay/same-step.js'
import { canonical } from '../../check/values/canonical.js'
import { phraseStep } from '../run/model-phrases.js'

export interface WalkedPath {
  readonly model: AnyModel
  /** Which of the model's first states it begins with. */
  readonly start: number
  /** One more than steps. */
  readonly states: readonly unknown[]
  readonly steps: readonly PathStep[]
  /** Each step's description, worded as in the state diagrams. */
  readonly phrases: readonly string[]
  /** Each step's index among the enabled actions of its state. The URL stores these. */
  readonly choices: readonly number[]
}

export interface Position {
  readonly walked: WalkedPath
  /** The step that is shown. */
  readonly at: number
}

export interface AllowedStep {
  readonly number: number
  readonly text: string
  readonly rules: readonly string[]
  readonly process: number | undefined
  /** The step's cause, if the model names it. */
  readonly by?: StepDescription['by']
  /** A function of a variant throws here: the step can't be taken. */
  readonly isFailure?: boolean
}

/** An empty path. @param which an initial state, by index or by its displayed form; the first is used if none matches */
export function startOf(model: AnyModel, which: ShownState | number = 0): WalkedPath {
  const states = model.initial()
  const found =
    typeof which === 'number' ? which : states.findIndex((state) => isSameState(model.show(state), which))
  const start = found in states ? found : 0
  return { model, start, states: [states[start]], steps: [], phrases: [], choices: [] }
}

export function allowedAfter({ model, states }: WalkedPath): readonly AllowedStep[] {
  const state = states.at(-1)
  const failure = (error: unknown, number: number): AllowedStep => ({
    number,
    text: `a function fails: ${(error as Error).message}`,
    rules: [],
    process: undefined,
    isFailure: true,
  })
  try {
    return model.actions(state).map((action, number) => {
      try {
        const description = model.tell(state, action, model.next(state, action))
        const { rules, process, by } = description
        return { number, text: phraseStep(model, state, action, description), rules, process, by }
      } catch (error) {
        return failure(error, number)
      }
    })
  } catch (error) {
    return [failure(error, 0)]
  }
}

/** The path with one more step; the same path for an invalid choice. */
export function choose(path: WalkedPath, number: number): WalkedPath {
  const { model, start, states, steps, phrases, choices } = path
  const action = actionsAt(path)[number]
  if (action === undefined) return path
  const walk = new ModelWalk(model, states.at(-1))
  const step = unlessThrown(() => walk.step(action))
  if (step === null || isRefusal(step)) return path
  const description = model.tell(states.at(-1), action, walk.state)
  return {
    model,
    start,
    states: [...states, walk.state],
    steps: [...steps, step],
    phrases: [...phrases, phraseStep(model, states.at(-1), action, description)],
    choices: [...choices, number],
  }
}

/** Null if a variant's function throws. The list of allowed steps shows the error. */
function unlessThrown<T>(work: () => T): T | null {
  try {
    return work()
  } catch {
    return null
  }
}

const actionsAt = ({ model, states }: WalkedPath): readonly unknown[] =>
  unlessThrown(() => model.actions(states.at(-1))) ?? []

/** Stops at the first invalid choice, because later ones belong to another state. */
function chooseAll(walkedPath: WalkedPath, choices: readonly number[]): WalkedPath {
  let path = walkedPath
  for (const number of choices) {
    const next = choose(path, number)
    if (next === path) return path
    path = next
  }
  return path
}

/** Takes the actions of steps as long as the model allows them. */
export function follow(walkedPath: WalkedPath, steps: readonly PathStep[]): WalkedPath {
  let path = walkedPath
  for (const { action } of steps) {
    const text = canonical(action)
    const number = actionsAt(path).findIndex((each) => canonical(each) === text)
    // An action that isn't enabled has the index -1, for which `choose` returns the same path.
    const next = choose(path, number)
    if (next === path) return path
    path = next
  }
  return path
}

/** The path up to a step. */
export const cutAt = (path: WalkedPath, length: number): WalkedPath => ({
  ...path,
  states: path.states.slice(0, length + 1),
  steps: path.steps.slice(0, length),
  phrases: path.phrases.slice(0, length),
  choices: path.choices.slice(0, length),
})

/** The picture of a recipe's clients. Null for other models, and if the model throws. */
export const pictureAt = ({ model, states, steps }: WalkedPath, step: number): RecipePicture | null =>
  unlessThrown(() =>
    model.picture?.(
      states[step],
      step === 0 ? undefined : { before: states[step - 1], action: steps[step - 1]!.action },
    ),
  ) ?? null

/** Limits a step's number to the path: from 0, its start, to its last step. */
export const within = ({ steps }: WalkedPath, step: number): number =>
  Math.max(0, Math.min(step, steps.length))

/** Reads the fields of a URL's fragment. It ignores invalid numbers, because users can type anything. */
export function readPosition(model: AnyModel, fields: URLSearchParams): Position {
  const choices = (fields.get('path') ?? '').split('.').filter((text) => /^\d+$/.test(text))
  const walked = chooseAll(startOf(model, Number(fields.get('start'))), choices.map(Number))
  return { walked, at: within(walked, Number(/^\d+$/.exec(fields.get('at') ?? '')?.[0] ?? Infinity)) }
}

/** Adds the position to the page's own fields. @returns the fragment */
export function writePosition({ walked: { start, choices }, at }: Position, fields: URLSearchParams): string {
  if (start !== 0) fields.set('start', String(start))
  if (choices.length > 0) fields.set('path', choices.join('.'))
  if (at !== choices.length) fields.set('at', String(at))
  return `#${fields.toString()}`
}
