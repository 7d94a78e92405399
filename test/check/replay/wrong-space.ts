/** A space that differs from its plain model: its followers acknowledge proposals before they log them. */
import { networkModel } from '../../../src/check/spaces/network-model.js'
import { networkSpace } from '../../../src/check/spaces/network-space.js'
import type { Space, SpaceSource } from '../../../src/check/model/space.js'
import { ensemble } from '../../../src/check/models/ensemble-model.js'
import { exampleVariant } from '../../support/example-variant.js'

const variant = await exampleVariant('ack-early')
const bounds = { servers: 2, epochs: 1, crashes: 0 }

export function makeWrongSpace(): Space {
  const plain = networkModel(ensemble(bounds))
  return Object.assign(networkSpace(ensemble(bounds, variant)), { plain })
}

export const wrongSpace: SpaceSource = { module: import.meta.url, export: 'makeWrongSpace', argument: null }
