/** Disks with a history of some epochs, part of it in a snapshot, and the settings that both roles share. */
import * as fc from 'fast-check'
import type { Disk, Ensemble, Store, Txn } from '../../../spec/broadcast/broadcast-types.js'
import { restore } from '../../../spec/broadcast/store.js'
import { makeZxid, type Sid, type Zxid } from '../../../spec/broadcast/zxid.js'
import { formatHex } from '../../../src/core/tree/zxid.js'
import { specEnsemble } from '../../spec/broadcast/store-of.js'
import type { MemoryServer } from '../../core/broadcast/memory-server.js'
import { abstract } from '../../core/broadcast/transactions.js'

/** Short limits let a few commands reach a timeout. They differ from each other, and from the two ticks of RECONFIGURATION-35. */
export const limits = { tickTime: 2000, initLimit: 4, syncLimit: 3 }

export const threeVoters = specEnsemble({ observers: [9] })

/** With these, the members of an ensemble can change. */
export const versioned = { version: 1, pending: null }

export const txnAt = (zxid: Zxid): Txn => ({ zxid, request: zxid % 9973 })

/** @param lengths the number of transactions in each epoch, from epoch 1 on */
export function buildDisk(lengths: readonly number[], inSnapshot = 0, acceptedAhead = 0): Disk {
  const txns = lengths.flatMap((length, at) =>
    Array.from({ length }, (_, place) => txnAt(makeZxid(at + 1, place + 1))),
  )
  const saved = txns.slice(0, inSnapshot)
  return {
    acceptedEpoch: lengths.length + acceptedAhead,
    currentEpoch: lengths.length,
    snapshot: { zxid: saved.at(-1)?.zxid ?? 0, txns: saved },
    log: txns.slice(inSnapshot),
  }
}

export const disks: fc.Arbitrary<Disk> = fc
  .tuple(fc.array(fc.nat(3), { maxLength: 3 }), fc.constantFrom(0, 0, 0, 1, 2, 3, 9), fc.nat(1))
  .map((parts) => buildDisk(...parts))

export function loadStore(sid: Sid, ensemble: Ensemble, disk: Disk, startsOver = false): Store {
  return { sid, ensemble, disk, database: restore(disk, ensemble), toLog: [], startsOver }
}

/** A server's memory in the spec's terms. */
export const observeMemory = ({ toLog, applied, lastZxid, committedLog }: MemoryServer) => ({
  toLog: toLog.map(abstract),
  txns: applied.map(abstract),
  lastProcessed: Number(lastZxid),
  committedLog: committedLog.toArray().map(abstract),
})

export const formatZxid = (zxid: Zxid): string => formatHex(BigInt(zxid))

export interface Time {
  readonly type: 'TIME'
  readonly halfTicks: number
  /** The process is paused for much longer than these half ticks. */
  readonly isPause?: true
}

/** Time doesn't advance for a paused process, so our server counts a pause of any length as one tick. */
export const pause: Time = { type: 'TIME', halfTicks: 2, isPause: true }

/** The times of a role's next ticks. Like a server, it ticks twice in each half tick: the first call must change nothing. */
export function tickTimes(now: number, { halfTicks, isPause }: Time): readonly number[] {
  const timeOf = (at: number) => now + (isPause ? 60_000 : ((at + 1) * limits.tickTime) / 4)
  return Array.from({ length: 2 * halfTicks }, (_, at) => timeOf(at))
}
