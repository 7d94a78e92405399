/** The signature of the checks that make up the client suite's test oracle, and a constructor for the violations that they return. */
import type { Deviation } from '../../suite/oracle/deviation.js'
import { clipped } from '../transcript.js'
import type { ClientHistory } from './history.js'

/** Returns the first violation only: later ones are often its consequences. */
export type Check = (history: ClientHistory) => Deviation | undefined

export const finding = (
  rule: string,
  code: string,
  why: string,
  ...allowed: readonly string[]
): Deviation => ({
  rule,
  code,
  why,
  allowed: allowed.map(clipped),
  line: undefined,
})
