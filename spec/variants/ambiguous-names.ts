/** Collects the names in a variant that two releases understand differently, so that `check` can say which meaning applies. */
let collected: Set<string> | undefined

/** A change is any function from machine to machine, so it has no other way to report. */
export function noteAmbiguity(warning: string): void {
  collected?.add(warning)
}

/** The warnings that `applyChange` causes. */
export function findAmbiguities(applyChange: () => unknown): readonly string[] {
  collected = new Set()
  try {
    applyChange()
    return [...collected]
  } finally {
    collected = undefined
  }
}
