/** `zoospec/spec/notation/in-parts`, whose parts declared the data that they read. */
import * as today from '../check/model/in-parts.js'

export type { InParts } from '../check/model/in-parts.js'

export interface Part<World, View, Step> extends today.Part<World, View, Step> {
  /** Not used any more. */
  sees?(view: View, member: number): unknown
}

export const inParts = <World, View, Step>(parts: readonly Part<World, View, Step>[]) =>
  today.inParts<World, View, Step>(parts.map((part) => (world, views) => part.steps(world, views)))

/** Selects fields of a value. */
export const pick = <Value, Field extends keyof Value>(value: Value, fields: readonly Field[]) =>
  Object.fromEntries(fields.map((field) => [field, value[field]])) as Pick<Value, Field>
