/** The violation of a rule, which ends the simulation. */
export class Violation extends Error {
  override readonly name = 'Violation'

  /** @param rule the id of the rule that is broken */
  constructor(
    readonly rule: string,
    what: string,
  ) {
    super(what)
  }
}

/** An unexpected error, as the text of a violation. */
export const describe = (error: unknown): string =>
  error instanceof Error ? (error.stack ?? error.message) : String(error)
