// runner: computes
import test from 'ava'
import type { WalkedStep } from '../../../src/simulate/on-servers/walked-path.js'
import { chooseSids } from '../../../src/conform/real/choose-sids.js'

/** An election among servers with these last transactions. */
function elects(leader: number, quorum: readonly number[], last: readonly number[]): WalkedStep {
  const locals = last.map((zxid) => ({ peer: { disk: { currentEpoch: 1 }, database: { txns: [{ zxid }] } } }))
  return {
    action: { kind: 'world', action: { do: 'elect', leader, quorum } },
    before: { locals },
  } as unknown as WalkedStep
}

test('the elected server gets the greater id, which wins ties', (t) => {
  t.deepEqual(chooseSids([elects(3, [2, 3], [1, 1, 1])]), [1, 2, 3])
  t.deepEqual(chooseSids([elects(1, [1, 2], [1, 1, 1])]), [2, 1, 3])
  t.deepEqual(chooseSids([elects(1, [1, 2], [1, 1, 1]), elects(2, [2, 3], [1, 1, 1])]), [3, 2, 1])
})

test('a better vote needs no id', (t) => {
  t.deepEqual(chooseSids([elects(1, [1, 2], [2, 1, 1])]), [1, 2, 3])
})
