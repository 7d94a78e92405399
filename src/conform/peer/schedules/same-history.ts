/** Decides whether the last zxids of the real server and of the spec's model denote the same history, when a generated schedule compares them. */

const counters = 1n << 32n

/**
 * No transaction has the first zxid of an epoch (BROADCAST-10). A server that reports it instead of an earlier zxid has the same history.
 * Apache's server does so after it has led or truncated its log.
 */
export function isSameHistory(found: bigint, wanted: bigint): boolean {
  return found === wanted || (found % counters === 0n && found > wanted)
}
