/**
 * A zxid has an epoch in its high 32 bits, and a counter in its low 32 bits. The broadcast's spec stores zxids as numbers
 * rather than bigints, because that is faster for the checker. Numbers are exact up to epoch 2^21.
 */

/** A zxid: epoch × 2^32 + counter. */
export type Zxid = number
/** A server's id (`myid`). 0 stands for no server. */
export type Sid = number

const counters = 2 ** 32
/** The largest 32-bit counter. */
export const lastCounter = counters - 1

/** BROADCAST-10: the epoch is the high half, so every zxid of a later leader is greater. */
export function makeZxid(epoch: number, counter: number): Zxid {
  return epoch * counters + counter
}

export function epochOf(zxid: Zxid): number {
  return Math.floor(zxid / counters)
}

export function counterOf(zxid: Zxid): number {
  return zxid % counters
}

/**
 * BROADCAST-43: whether a proposal's zxid directly follows another zxid. It must have the next counter of the same epoch, or
 * the counter 1 of a later epoch.
 */
export function follows(zxid: Zxid, previous: Zxid): boolean {
  return zxid === previous + 1 || (epochOf(zxid) > epochOf(previous) && counterOf(zxid) === 1)
}

/** Formats a zxid in hexadecimal, as ZooKeeper's log messages do, for example `0x100000001`. */
export function formatZxid(zxid: Zxid): string {
  return `0x${zxid.toString(16)}`
}
