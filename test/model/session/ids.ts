/** Compares the generator of session ids with SESSION-12 and SESSION-13, for any sid and any clock. */
import assert from 'node:assert/strict'
import * as fc from 'fast-check'
import { SessionIds } from '../../../src/core/session/session-ids.js'

/** The server generates an id, or finds one that lies at a distance from its next id. */
type IdCommand = 'generate' | { readonly distance: bigint; readonly isOwn: boolean }

interface IdProgram {
  readonly sid: number
  readonly clock: number
  readonly commands: readonly IdCommand[]
}

const found = fc.record({ distance: fc.constantFrom(-1n, 0n, 1n, 1n << 30n), isOwn: fc.boolean() })

export const idPrograms: fc.Arbitrary<IdProgram> = fc.record({
  sid: fc.constantFrom(1, 2, 127, 128, 254),
  clock: fc.constantFrom(0, 1.5, 2 ** 40, 1_800_000_000_000),
  commands: fc.array(fc.oneof(fc.constant('generate' as const), found), { minLength: 2 }),
})

/** SESSION-12b: a server's earlier run may have issued this many ids after those that are found. */
const minGap = 1000n << 16n

export function compareIds({ sid, clock, commands }: IdProgram): void {
  const ids = new SessionIds(sid, clock)
  let next = BigInt.asIntN(
    64,
    (BigInt.asUintN(64, BigInt(Math.floor(clock)) << 24n) >> 8n) | (BigInt(sid) << 56n),
  )
  for (const command of commands) {
    assert.equal(ids.upcoming, next)
    if (command === 'generate') {
      if (next === -(2n ** 63n)) next++
      assert.equal(ids.generate(), next++)
      continue
    }
    const id = BigInt.asIntN(64, (next + command.distance) ^ (command.isOwn ? 0n : 4n << 56n))
    const isOwn = BigInt.asUintN(64, id) >> 56n === BigInt(sid)
    assert.equal(ids.isOwn(id), isOwn)
    ids.continueAfter(id)
    if (!isOwn || id < next) continue
    next = ids.upcoming
    assert.ok(next >> 16n >= (id + minGap) >> 16n && next - id < 2n ** 41n, `${next} after ${id}`)
  }
}
