/** The variants that ship with the spec, in the order of their names. */
import type { Variant } from '../../../spec/variants/variant.js'
import * as knownBugs from './known-bugs.js'
import * as operationBugs from './operation-bugs.js'

export const shippedVariants: readonly Variant[] = Object.values(knownBugs)
export const operationVariants: readonly Variant[] = Object.values(operationBugs)
