/** Which keys are too weak for certificates: those that `jdk.tls.disabledAlgorithms` excludes. */
import type { KeyObject } from 'node:crypto'

const [leastBits, leastCurve] = [1024, 224]

/** Undefined if the key is strong enough. */
export function keyProblem({ asymmetricKeyType, asymmetricKeyDetails = {} }: KeyObject): string | undefined {
  const { modulusLength, namedCurve } = asymmetricKeyDetails
  if (asymmetricKeyType === 'dsa') return 'has a key for DSA, which TLS no longer uses'
  // The names of curves contain their sizes, as prime192v1 does. All without a number are small.
  const isCurve = asymmetricKeyType === 'ec'
  const bits = isCurve ? Number(/\d{3}/.exec(namedCurve ?? '') ?? 0) : modulusLength
  const least = isCurve ? leastCurve : leastBits
  return bits !== undefined && bits < least
    ? `has a key of only ${bits} bits; expected ${least} or more`
    : undefined
}
