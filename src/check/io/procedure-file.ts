/** Loads an operator's procedure, to be checked. */
import { existsSync, readFileSync, statSync } from 'node:fs'
import type { ModelRequest } from '../model/counterexample.js'
import { InputError } from '../model/input-error.js'
import type { Space } from '../model/space.js'
import { procedureSpace } from '../systems/lists/procedure-space.js'
import { decodeText } from '../../base/text/decode-text.js'

/** Throws an {@link InputError} for an invalid file or bound. */
export function loadProcedure({ model: file, bounds }: ModelRequest): Space {
  if (!existsSync(file)) throw new InputError(`${file}: no such file`)
  if (!statSync(file).isFile()) throw new InputError(`${file}: expected a file, found a folder`)
  return procedureSpace(file, decodeText(readFileSync(file), file), bounds)
}
