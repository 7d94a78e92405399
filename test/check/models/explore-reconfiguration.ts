/** Explores the model `reconfiguration` in a test, as `zoospec check` does. */
import type { Variant } from '../../../spec/variants/variant.js'
import type { CheckResult } from '../../../src/check/engine/check-result.js'
import { findModel } from '../../../src/check/models/built-in-models.js'
import { exploreSpace, requestOf } from '../../../src/check/io/explore-space.js'

export function exploreReconfiguration(
  bounds: Readonly<Record<string, number | boolean>>,
  variant?: Variant,
): Promise<CheckResult> {
  const { name, make } = findModel('reconfiguration')!
  return exploreSpace(make(bounds, variant), { request: requestOf(name) })
}
