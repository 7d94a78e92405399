/** Compares the committed log with BROADCAST-16, also under a limit of memory, which the machines don't model. */
import assert from 'node:assert/strict'
import * as fc from 'fast-check'
import { CommittedLog } from '../../../src/core/broadcast/committed-log.js'
import type { Transaction } from '../../../src/core/tree/txn.js'
import { weigh } from '../../../src/core/tree/txn-size.js'
import { transaction } from '../../core/broadcast/transactions.js'

interface CommittedLogProgram {
  readonly limit: number
  readonly limitBytes: number
  /** `step` is added to the last zxid. */
  readonly commands: readonly ('clear' | { readonly step: number; readonly bytes: number })[]
}

const weight = weigh(transaction(1n, 1))
const addition = fc.record({
  step: fc.constantFrom(1, 1, 1, 2, 0, -1),
  bytes: fc.constantFrom(0, 0, 1, 1000),
})

export const committedLogPrograms: fc.Arbitrary<CommittedLogProgram> = fc.record({
  limit: fc.nat(5),
  limitBytes: fc.constantFrom(Infinity, weight, 2 * weight, 3 * weight),
  commands: fc.array(
    fc.oneof({ arbitrary: addition, weight: 6 }, { arbitrary: fc.constant('clear'), weight: 1 }),
  ),
})

export function compareCommittedLog({ limit, limitBytes, commands }: CommittedLogProgram): void {
  if (limit === 0) return assert.throws(() => new CommittedLog(limit), RangeError)
  const log = new CommittedLog(limit, limitBytes)
  const measure = (list: readonly Transaction[]) =>
    limitBytes === Infinity ? 0 : list.reduce((sum, each) => sum + weigh(each), 0)
  let expected: readonly Transaction[] = []
  for (const command of commands) {
    if (command === 'clear') {
      log.clear()
      expected = []
    } else {
      const { header } = transaction((expected.at(-1)?.header.zxid ?? 5n) + BigInt(command.step), 1)
      const added: Transaction = {
        header,
        txn: { op: 'setData', path: '/a', data: Buffer.alloc(command.bytes), version: 1 },
      }
      if (command.step <= 0 && expected.length > 0) assert.throws(() => log.add(added), RangeError)
      else {
        log.add(added)
        const earlier = expected.filter((_, at) => measure([...expected.slice(at), added]) <= limitBytes)
        expected = [...earlier, added].slice(-limit)
      }
    }
    assert.deepEqual([log.toArray(), log.bytes], [expected, measure(expected)])
  }
}
