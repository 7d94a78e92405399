/** Builds the failure for a connection that the server under test should have closed, for `case-client.ts` and `validate-output.ts`. */
import { DeviationError } from './deviation.js'

/** @param rules the rules by which the spec has closed the connection */
export function stillOpen(
  rules: readonly string[],
  why = 'the connection stays open, and the server has to close it',
): DeviationError {
  const [rule, whose] = endings.find(([each]) => rules.includes(each)) ?? [rules[0] ?? 'SERVICE-10', '']
  return new DeviationError(rule, 'stays-open', why, ['closed'], `a connection stays open${whose}`)
}

const endings = [
  ['ACL-35', ' after its client named another ensemble'],
  ['SERVICE-34', ' after an unknown operation'],
  ['SERVICE-37', ' after a failed auth'],
  ['SERVICE-52', ' after its session was refused'],
  ['SERVICE-53', ' after its session moved to another one'],
  ['SERVICE-54', ' though its client has seen a later zxid'],
  ['SERVICE-56', ' after its session expired'],
  ['SERVICE-57', ' after its session was closed'],
] as const
