/** Thrown for bytes that violate the protocol. */
import { ErrorCode } from '../../../spec/vocabulary/index.js'

/** Says what was found, what was expected, and the offset in the record. */
export class MarshallingError extends Error {
  override readonly name: string = 'MarshallingError'
  readonly code = ErrorCode.MarshallingError

  constructor(
    readonly offset: number,
    readonly expected: string,
    readonly found: string,
  ) {
    super(`at byte ${offset}: expected ${expected}, found ${found}`)
  }
}

/** A valid request whose path is null. Its result depends on the operation (WIRE-45). */
export class NullPathError extends MarshallingError {
  override readonly name = 'NullPathError'

  constructor(offset: number) {
    super(offset, 'a path', 'null')
  }
}
