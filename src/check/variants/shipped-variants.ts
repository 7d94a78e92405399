/** Lists the known bugs that ship as variants (patches of the spec), for the browser's explorer and the peer conformance suite. */
import type { Variant } from '../../../spec/variants/variant.js'
import * as knownBugs from './known-bugs.js'
import * as operationBugs from './operation-bugs.js'

export const shippedVariants: readonly Variant[] = Object.values(knownBugs)
export const operationVariants: readonly Variant[] = Object.values(operationBugs)
