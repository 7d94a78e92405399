/** An engine that checks a variant only with its own models, not with others at small bounds. */
import type { ModelOption } from '../../src/check/model/model-options.js'
import { engine } from '../../src/check/io/engine.js'
import type { Engine } from '../../src/check/run/context.js'

export const atItsBounds: Engine = { ...engine, models: engine.models.map(withoutSmallBounds) }

function withoutSmallBounds(model: ModelOption): ModelOption {
  return Object.fromEntries(Object.entries(model).filter(([name]) => name !== 'small')) as ModelOption
}
