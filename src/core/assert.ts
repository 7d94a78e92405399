/**
 * Assertions of the cores and the server. A failed one is a bug of zoospec, and stops the server before it writes.
 * So no input of a client, a peer or a file may reach one: check input first, and refuse it with its own error.
 */

export class AssertionError extends Error {
  override readonly name = 'AssertionError'

  constructor(
    readonly rule: string,
    claim: string,
  ) {
    super(`assertion failed: ${claim} (${rule}). This is a bug of zoospec; please report it with this stack`)
  }
}

/** @param claim what must hold. It is a constant, so that a passing assertion allocates nothing */
export function assert(holds: boolean, rule: string, claim: string): asserts holds {
  if (!holds) throw new AssertionError(rule, claim)
}
