/**
 * Compatibility shim for `zoospec/spec/ensemble/{ensemble-world,world}`, the environment's steps in the ensemble's model. Old
 * callers declare the `_fields` that a step reads. The checker detects them itself, so they are ignored.
 */
import * as today from '../../spec/ensemble/ensemble-world.js'
import type { Sid } from '../../spec/broadcast/zxid.js'
import type { Part } from '../check/model/in-parts.js'

export * from '../../spec/ensemble/ensemble-world.js'

type WorldPart = Part<today.World, today.View, today.WorldStep>

export const byServer = (...args: Parameters<typeof today.byServer>): readonly WorldPart[] =>
  today.byServer(...args).map((steps) => ({ steps }))

export const byAll = <Field extends keyof today.View>(
  _fields: readonly Field[],
  steps: (world: today.World, views: readonly Pick<today.View, Field>[]) => readonly today.WorldStep[],
): WorldPart => ({ steps })

export const byEach = <Field extends keyof today.View>(
  sids: readonly Sid[],
  _fields: readonly Field[],
  steps: (world: today.World, view: Pick<today.View, Field>, sid: Sid) => readonly today.WorldStep[],
): readonly WorldPart[] => byServer(sids, steps)
