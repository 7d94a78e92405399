/** Explores the model `reconfiguration` in a test, as `zoospec check` does. */
import type { Variant } from '../../../spec/variants/variant.js'
import type { CheckResult } from '../../../src/check/engine/check-result.js'
import { systemNamed } from '../../../src/check/systems/systems-table.js'
import { check, requestOf } from '../../../src/check/io/explore-space.js'

export function exploreReconfiguration(
  bounds: Readonly<Record<string, number | boolean>>,
  variant?: Variant,
): Promise<CheckResult> {
  const { name, make } = systemNamed('reconfiguration')!
  return check(make(bounds, variant), { request: requestOf(name) })
}
