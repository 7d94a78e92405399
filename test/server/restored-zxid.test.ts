/** The zxid of a backup in the folders of stopped servers: that of the spec, and the same in all folders. */
// runner: computes
import test from 'ava'
import * as fc from 'fast-check'
import { epochStride, restoredZxid as specified } from '../../spec/restoration/stopped-servers.js'
import { BackupError } from '../../src/server/backup/backup.js'
import { restoredZxid, type StoppedState } from '../../src/server/backup/stopped-restoration.js'
import { counterOf, epochOf, makeZxid } from '../../src/core/tree/zxid.js'
import { runs } from '../support/runs.js'

/** Epochs near each other, and near the places where the choice changes. */
const epoch = fc
  .tuple(
    fc.constantFrom(0, 1000, epochStride / 2, epochStride, 3 * epochStride, 0x7fff_ffff - epochStride),
    fc.integer({ min: -2, max: 3 }),
  )
  .map(([near, more]) => Math.max(0, near + more))
const zxid = fc.tuple(epoch, fc.nat(2)).map(([at, counter]) => makeZxid(at, counter))
const folder: fc.Arbitrary<StoppedState> = fc
  .record({ accepted: epoch, last: zxid })
  .map(({ accepted, last }) => ({ acceptedEpoch: Math.max(accepted, epochOf(last)), last }))
const backup = fc.record({ newest: zxid, counter: fc.nat(2).map(BigInt) })

const inParts = (value: bigint) => ({ epoch: epochOf(value), counter: Number(counterOf(value)) })

function chosen(...args: Parameters<typeof restoredZxid>): bigint | string {
  try {
    return restoredZxid(...args)
  } catch (error) {
    if (error instanceof BackupError) return error.message
    throw error
  }
}

test('RESTORATION-41, RESTORATION-42, RESTORATION-43, RESTORATION-44: a folder gets the zxid of the spec, or is refused as there', async (t) => {
  const seen = new Set<string>()
  await fc.assert(
    fc.property(folder, backup, fc.option(zxid, { nil: undefined }), (state, stored, named) => {
      const expected = specified(
        { acceptedEpoch: state.acceptedEpoch, last: inParts(state.last) },
        { epoch: epochOf(stored.newest), counter: Number(stored.counter) },
        named === undefined ? undefined : inParts(named),
      )
      const found = chosen(state, stored, named)
      seen.add(`${expected.rule} ${expected.kind}`)
      if (expected.kind === 'refused') t.is(typeof found, 'string')
      else t.is(found, makeZxid(expected.zxid.epoch, expected.zxid.counter))
    }),
    { numRuns: runs(5000) },
  )
  t.is(seen.size, 6, [...seen].join())
})

test('RESTORATION-41: folders whose epochs differ by less than 50000 never get different zxids', async (t) => {
  const state = (acceptedEpoch: number) => ({ acceptedEpoch, last: makeZxid(Math.min(3, acceptedEpoch), 7) })
  const stored = { newest: makeZxid(2, 9), counter: 5n }
  for (const [one, other] of [
    [999, 1000],
    [0, 49_999],
    [100_001, 149_999],
  ] as const)
    t.is(restoredZxid(state(one), stored, undefined), restoredZxid(state(other), stored, undefined))
  await fc.assert(
    fc.property(fc.nat(5 * epochStride), fc.nat(epochStride / 2 - 1), (one, more) => {
      const found = [one, one + more].map((at) => chosen(state(at), stored, undefined))
      // The epoch of a restoration itself is that of a folder in which it is repeated.
      if ([one, one + more].some((at) => at > 0 && at % epochStride === 0)) return
      t.true(found.some((each) => typeof each === 'string') || found[0] === found[1], `${one}, ${one + more}`)
    }),
    { numRuns: runs(2000) },
  )
})

test('RESTORATION-42: a refusal names a zxid that all folders take', (t) => {
  const stored = { newest: makeZxid(2, 9), counter: 5n }
  const states = [99_990, 100_001, 60_000, 3].map((acceptedEpoch) => ({
    acceptedEpoch,
    last: makeZxid(3, 7),
  }))
  const message = String(chosen(states[0]!, stored, undefined))
  const named = BigInt(/--zxid (0x[0-9a-f]+)$/.exec(message)![1]!)
  t.deepEqual(
    states.map((state) => chosen(state, stored, named)),
    states.map(() => named),
  )
  t.regex(String(chosen(states[0]!, { ...stored, counter: 6n }, named)), /that of another backup/)
})
