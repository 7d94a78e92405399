/** The bounds at which a model checks a variant, if no flag changes them. */
import type { Variant } from '../../../spec/variants/variant.js'
import type { Bounds } from '../larger-bounds/raise-bounds.js'
import { defaultsOf, type ModelOption } from '../model/model-options.js'
import { faultsFor } from './changed-events.js'

export const unflaggedBounds = (option: ModelOption, variant: Variant | undefined): Bounds => ({
  ...defaultsOf(option),
  ...faultsFor(variant, option),
  ...knownTo(option, variant?.bounds ?? {}),
})

export const knownTo = ({ bounds }: ModelOption, values: Bounds): Bounds =>
  Object.fromEntries(Object.entries(values).filter(([name]) => Object.hasOwn(bounds, name)))
