/** Zxids: an epoch in the high 32 bits, a counter in the low 32 (BROADCAST-10). */
import type { Zxid } from '../../../spec/vocabulary/index.js'
import { AssertionError } from '../assert.js'

/** The counter that no transaction gets (BROADCAST-51). */
export const lastCounter = 0xffff_ffffn
/** The last epoch that fits the epoch files and LEADERINFO. */
export const lastEpoch = 0x7fff_ffff
/** The epochs in which stopped servers are restored are its multiples (RESTORATION-41). */
export const restorationStride = 100_000

export const maxZxid = (1n << 63n) - 1n

export function makeZxid(epoch: number, counter: bigint | number = 0n): Zxid {
  return (BigInt(epoch) << 32n) | BigInt(counter)
}

export function epochOf(zxid: Zxid): number {
  return Number(zxid >> 32n)
}

export function counterOf(zxid: Zxid): bigint {
  return zxid & lastCounter
}

/** BROADCAST-43, SERVICE-20: whether no transaction is missing between two: the next counter, or the first of a later epoch. */
export function follows(zxid: Zxid, previous: Zxid): boolean {
  return zxid === previous + 1n || (counterOf(zxid) === 1n && epochOf(zxid) > epochOf(previous))
}

/** The same for logs on disk, in which an epoch may also begin with counter 0: earlier versions open such logs. */
export function followsOnDisk(zxid: Zxid, previous: Zxid): boolean {
  return follows(zxid, previous) || (counterOf(zxid) === 0n && epochOf(zxid) > epochOf(previous))
}

/** A zxid or a session's id as ZooKeeper logs it: `0x100000001`. */
export function formatHex(value: bigint): string {
  return `0x${BigInt.asUintN(64, value).toString(16)}`
}

/** Like `assert`, but a failure shows both zxids. */
export function assertLater(zxid: Zxid, last: Zxid, rule: string, claim: string): void {
  if (zxid <= last)
    throw new AssertionError(rule, `${claim}, but ${formatHex(zxid)} follows ${formatHex(last)}`)
}

export function assertAtMost(zxid: Zxid, last: Zxid, rule: string, claim: string): void {
  if (zxid > last)
    throw new AssertionError(rule, `${claim}, but ${formatHex(zxid)} is later than ${formatHex(last)}`)
}
