/** SESSION-11: asserts that the server under test never reuses a session id during a conformance run. */
import { formatHex } from '../../../core/tree/zxid.js'
import { DeviationError } from './deviation.js'

export class SessionIds {
  private readonly given = new Set<bigint>()

  /** Adds a new session's id. Throws {@link DeviationError} if an earlier session had it. */
  add(id: bigint): void {
    if (this.given.has(id))
      throw new DeviationError(
        'SESSION-11',
        'session-id-reused',
        `a new session has the id ${formatHex(id)} of an earlier one`,
        ['an id that no earlier session had'],
        'session ids are reused',
      )
    this.given.add(id)
  }

  /** The target has new data. */
  clear(): void {
    this.given.clear()
  }
}
