/** Encodes the state explorer's model and path in the URL fragment, and parses them back, so that a link reproduces the path. */
import { nothingBroken } from '../../check/model/counterexample.js'
import { listBoundNames } from '../../check/models/build-space.js'
import { type JudgedPath, judgeWalk } from './judged-path.js'
import { builtInModelOf, modelOf, type Setup, setupOfVariant, usualSetup } from './setup.js'
import { type Position, readPosition, writePosition } from './walked-path.js'

export type ShownPath = JudgedPath & Position

/** Omits default bounds. It includes the path's rule, because a replay checks a goal only on request. */
export function writeAddress({ setup, counterexample, ...position }: ShownPath): string {
  const usual = usualSetup(setup.model)
  const fields = new URLSearchParams({ model: setup.model })
  for (const [name, value] of Object.entries(setup.bounds))
    if (value !== usual.bounds[name]) fields.set(name, String(value))
  if (setup.variant !== undefined) fields.set('variant', setup.variant)
  if (counterexample.violation !== nothingBroken) fields.set('rule', counterexample.violation.rule)
  return writePosition(position, fields)
}

/** Ignores invalid bounds. Throws an Error for an unknown model or variant. */
export function readAddress(hash: string): ShownPath {
  const fields = new URLSearchParams(hash.replace(/^#/, ''))
  const setup = readSetup(fields)
  const { walked, at } = readPosition(modelOf(setup), fields)
  return { ...judgeWalk(setup, walked, fields.get('rule')), at }
}

/** A variant without a model is shown with its own model and bounds. */
function readSetup(fields: URLSearchParams): Setup {
  const variant = fields.get('variant')
  if (variant !== null && !fields.has('model')) return setupOfVariant(variant)
  const model = builtInModelOf(fields.get('model') ?? 'ensemble')
  const bounds = { ...usualSetup(model.name).bounds }
  for (const name of [...listBoundNames(model), 'goal'].filter((each) => fields.has(each))) {
    const given = fields.get(name)!
    const { default: usual, min = 0, max = 99 } = model.bounds[name] ?? {}
    if (typeof usual !== 'number')
      bounds[name] = given === 'true' || (usual === undefined && given !== 'false' && given)
    else if (/^\d+$/.test(given) && Number(given) >= min && Number(given) <= max) bounds[name] = Number(given)
  }
  return { model: model.name, bounds, ...(variant !== null && { variant }) }
}
