/** An engine that checks a variant only at its own bounds, without larger ones. */
import type { ModelOption } from '../../src/check/model/model-options.js'
import { type Engine, engine } from '../../src/check/io/engine.js'

export const atItsBounds: Engine = { ...engine, models: engine.models.map(withFixedBounds) }

function withFixedBounds(model: ModelOption): ModelOption {
  const own = Object.entries(model).filter(([name]) => name !== 'small')
  const bounds = Object.entries(model.bounds).map(([name, bound]) => [name, { ...bound, demands: true }])
  return { ...(Object.fromEntries(own) as unknown as ModelOption), bounds: Object.fromEntries(bounds) }
}
