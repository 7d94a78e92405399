/** The tests' models as sources, from which any thread can make a space. */
import { links, type LinksBounds } from '../../../tools/bench/links.js'
import { modelSpace } from '../../../src/check/spaces/model-space.js'
import { networkSpace } from '../../../src/check/spaces/network-space.js'
import type { Space, SpaceSource } from '../../../src/check/model/space.js'
import { alternatingBit } from './alternating-bit.js'
import { philosophers } from './philosophers.js'
import { twoPhase } from './two-phase.js'

/** Which model, and how large. */
export type TestModel =
  | { readonly model: 'links'; readonly bounds: LinksBounds; readonly symmetry?: boolean }
  | { readonly model: 'commit'; readonly managers: number; readonly mutant?: 'hasty' | 'patient' }
  | { readonly model: 'philosophers'; readonly count: number }
  | { readonly model: 'bits'; readonly mutant?: 'deaf' | 'mute' }

/** Makes the space of a model. */
export function makeTestSpace(argument: unknown): Space {
  const model = argument as TestModel
  switch (model.model) {
    case 'links':
      return networkSpace(links(model.bounds), { symmetry: model.symmetry ?? false })
    case 'commit':
      return modelSpace(twoPhase(model.managers, model.mutant))
    case 'philosophers':
      return modelSpace(philosophers(model.count, false))
    case 'bits':
      return networkSpace(alternatingBit(3, 2, model.mutant))
  }
}

/** The source of a model. */
export function sourceOf(model: TestModel): SpaceSource {
  return { module: import.meta.url, export: 'makeTestSpace', argument: model }
}
