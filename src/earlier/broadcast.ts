/** Compatibility shim: maps old names to today's, for imports of `zoospec/spec/broadcast/{acting,network,past}`. */
import { named } from '../../spec/notation/named.js'
import {
  initialDisksOf,
  type InitialDisks,
  type InitialDisksBounds,
} from '../check/systems/broadcast/initial-disks.js'

export * from '../../spec/broadcast/effects.js'
export * from '../check/systems/broadcast/broadcast-network.js'
export { requestsOf } from '../check/systems/broadcast/initial-disks.js'

/** Makes guards and actions of functions. */
export const acting = <Context extends object, Event extends { readonly type: string }>() =>
  named<Context, Event>()

export type Past = InitialDisks
export type PastBounds = InitialDisksBounds
export const pastsOf = initialDisksOf
