/** Explores restorations of a backup, as the spec has them or with a variant. */
import { named } from '../../spec/notation/named.js'
import type { RestorationContext, RestorationEvent } from '../../spec/restoration/restoration-machine.js'
import type { Variant } from '../../spec/variants/variant.js'
import { networkSpace } from '../../src/check/spaces/network-space.js'
import { restoration, type RestorationBounds } from '../../src/check/models/restoration/restoration-model.js'
import { exploreSpace } from '../../src/check/io/explore-space.js'

export const { when } = named<RestorationContext, RestorationEvent>()

export const exploreRestorations = (bounds: Partial<RestorationBounds>, variant?: Variant) =>
  exploreSpace(networkSpace(restoration(bounds, variant)), { request: { model: 'restoration', bounds: {} } })
