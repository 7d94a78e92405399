/** Loads a counterexample file in the browser, and replays its steps on the model and protocol variant that it names. */
import { readJson } from '../../../check/files/counterexample-json.js'
import { readScenario } from '../../../check/files/counterexample-scenario.js'
import type { Counterexample } from '../../../check/model/counterexample.js'
import { detectKind } from '../../file-kind.js'
import { loadRecipe } from './own-recipe.js'
import { modelOf, type Setup, usualSetup } from './setup.js'
import { nameOf, variants } from './shipped-variants.js'
import { follow, startOf, type WalkedPath } from './walked-path.js'

export interface OpenedFile {
  readonly setup: Setup
  readonly walked: WalkedPath
  readonly counterexample: Counterexample
  /** A warning: the page lacks the variant, or the model doesn't allow all steps. */
  readonly remark: string | null
}

function readText(text: string, name: string): Counterexample {
  detectKind(text, name, 'counterexample')
  return text.trimStart().startsWith('{') ? readJson(text, name) : readScenario(text, name)
}

/** Opens a file that the server has, with the recipe that it names. */
export async function openServed(text: string, name: string): Promise<OpenedFile> {
  await loadRecipe(readText(text, name).request.model)
  return openText(text, name)
}

/** Throws an InputError for a file that is neither a scenario nor a counterexample's JSON. */
export function openText(text: string, name: string): OpenedFile {
  const counterexample = readText(text, name)
  const { request, start, steps } = counterexample
  const id = request.variant === undefined ? null : nameOf(request.variant)
  const isKnown = id === null || variants.has(id)
  const usual = usualSetup(request.model)
  const setup: Setup = {
    model: usual.model,
    bounds: { ...usual.bounds, ...(request.bounds as Setup['bounds']) },
    variant: isKnown ? id : null,
  }
  const walked = follow(
    startOf(modelOf(setup), start),
    steps.map(({ action }) => action),
  )
  const remark = !isKnown
    ? `The page doesn't have the variant ${request.variant}, so these steps are taken on the unchanged spec.`
    : walked.steps.length < steps.length
      ? `${id === null ? 'The spec' : `The variant ${id}`} allows ${walked.steps.length} of the ${steps.length} steps.`
      : null
  return { setup, walked, counterexample, remark }
}
