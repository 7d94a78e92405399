/** The display form of a model's state, for counterexamples: named parts, such as servers, whose fields are formatted as text. */

/** A text, or a list that is diffed by element. An empty value is printed as "nothing". */
export type ShownValue = string | readonly string[]

/** A process, a channel or a variable: one value, or several by name. */
export type ShownPart = ShownValue | Readonly<Record<string, ShownValue>>

export type ShownState = Readonly<Record<string, ShownPart>>

/** A value that a step changed. */
export interface ShownChange {
  /** The part's name. */
  readonly what: string
  /** Absent if the part is a single value. */
  readonly field?: string
  /** Absent if only the new value is known. */
  readonly before?: ShownValue
  readonly after: ShownValue
}

export function isValue(part: ShownPart): part is ShownValue {
  return typeof part === 'string' || Array.isArray(part)
}
