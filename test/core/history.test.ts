/** Histories that fork at random are compared with their true ancestry, and with the spec's functions. */
import test from 'ava'
import * as spec from '../../spec/history/history.js'
import { Random } from '../../src/base/random/random.js'
import {
  beginTerm,
  contains,
  diverges,
  type History,
  markAt,
  maxRecentTerms,
  restoredTerms,
  unnamedHistory,
} from '../../src/core/history/history.js'
import { epochOf, makeZxid } from '../../src/core/tree/zxid.js'
import { historyBytes, readHistory } from '../../src/core/wire/peer/history-bytes.js'
import { seed } from '../support/runs.js'

/** A history, with the identity and the zxid of each of its writes. */
interface Branch extends History {
  readonly writes: readonly { readonly id: number; readonly zxid: bigint }[]
}

const nothing: Branch = { terms: [], last: 0n, writes: [] }
let ids = 10

/** Continues a branch in a new term, standalone or in an epoch. */
function write(branch: Branch, count: number, epoch?: number): Branch {
  const first = epoch === undefined ? branch.last + 1n : makeZxid(epoch)
  const from = epoch === undefined ? first : first + 1n
  const added = Array.from({ length: count }, (_, at) => ({ id: ids++, zxid: from + BigInt(at) }))
  const terms = beginTerm(branch, BigInt(ids++), first)
  return { terms, last: added.at(-1)?.zxid ?? branch.last, writes: [...branch.writes, ...added] }
}

/** The same server after it has lost its last writes. */
const shorten = (branch: Branch, length: number): Branch => ({
  ...branch,
  writes: branch.writes.slice(0, length),
  last: branch.writes[length - 1]?.zxid ?? 0n,
})

function drawBranches(random: Random): readonly Branch[] {
  const branches = [nothing]
  while (branches.length < 25) {
    const parent = random.pick(branches)
    const base = random.below(3) === 0 ? shorten(parent, random.below(parent.writes.length + 1)) : parent
    const latest = epochOf(base.terms.at(-1)?.first ?? 0n)
    branches.push(
      write(base, random.below(4), random.below(3) === 0 ? undefined : latest + 1 + random.below(2)),
    )
  }
  return branches
}

const toSpec = ({ terms, last }: History): spec.History => ({
  terms: terms.map(({ id, first, after }) => ({
    id: Number(id),
    first: Number(first),
    after: Number(after),
  })),
  last: Number(last),
})

test('HISTORY-20: a history contains a mark exactly if it has that write', (t) => {
  const random = new Random(seed)
  for (let round = 0; round < 20; round++) {
    const branches = drawBranches(random)
    const wrong = branches.flatMap((own) =>
      branches.filter((other) => {
        const last = own.writes.at(-1)
        if (last === undefined) return false
        const mark = markAt(own, last.zxid)
        const has = other.writes.some(({ id }) => id === last.id)
        const inSpec = spec.contains(toSpec(other), { term: Number(mark.term), zxid: Number(mark.zxid) })
        return contains(other, mark, false) !== has || inSpec !== has
      }),
    )
    t.deepEqual(wrong, [])
  }
})

test('HISTORY-23: a learner that asks for no snapshot agrees with its leader on every zxid that both have', (t) => {
  const random = new Random(seed)
  for (let round = 0; round < 20; round++) {
    const branches = drawBranches(random)
    const conflicts = (own: Branch, leader: Branch) =>
      own.writes.some(({ id, zxid }) => leader.writes.some((other) => other.zxid === zxid && other.id !== id))
    const wrong = branches.flatMap((own) =>
      branches.filter((leader) => {
        const asks = diverges(own, leader)
        return asks !== spec.diverges(toSpec(own), toSpec(leader)) || (!asks && conflicts(own, leader))
      }),
    )
    t.deepEqual(wrong, [])
  }
})

test('HISTORY-14: after any number of elections, a history contains its old marks, and none of an unrelated one', (t) => {
  const elect = (branch: Branch, from: number, count: number) =>
    Array.from({ length: count }).reduce<Branch>((before, _, at) => write(before, 1, from + at), branch)
  const [early, unrelated] = [elect(nothing, 1, 5), elect(nothing, 1, 5)]
  const late = elect(early, 6, 3 * maxRecentTerms)
  t.is(late.terms.length, maxRecentTerms + 1)
  t.true(contains(late, markAt(early, early.last), false))
  t.false(contains(late, markAt(unrelated, unrelated.last), false))
  t.true(contains(elect(late, 1000, 5), markAt(late, early.last), false))
  t.true(diverges(early, late))
  const announced = { terms: late.terms, last: late.last, isInEveryQuorum: true }
  t.deepEqual(readHistory(historyBytes(announced)), { history: announced })
})

test('HISTORY-13, HISTORY-20: an unnamed term is compared by zxid, except with the mark of a standalone server', (t) => {
  const upgraded = (last: bigint) => write({ ...unnamedHistory, last, writes: [] }, 1, 9)
  const member = write(nothing, 5, 1)
  const mark = markAt(member, member.last)
  t.true(contains(unnamedHistory, mark, false))
  t.true(contains(upgraded(makeZxid(1, 5)), mark, false))
  t.false(contains(upgraded(makeZxid(1, 4)), mark, false))

  const named = markAt(write(nothing, 5), 5n)
  const ofApache = markAt({ ...unnamedHistory, last: 5n }, 5n)
  for (const standalone of [named, ofApache]) {
    t.false(contains(unnamedHistory, standalone, true))
    t.false(contains(upgraded(makeZxid(1, 9)), standalone, true))
    t.false(contains(write(nothing, 9, 1), standalone, true))
  }
  t.true(contains(upgraded(7n), ofApache, true))
  t.false(contains(upgraded(7n), named, true))
})

test('HISTORY-15: the older zxids in a restored tree count as the beginning of its history', (t) => {
  const zxid = makeZxid(100_000, 7)
  const restored = { terms: restoredTerms(zxid), last: zxid, writes: [] }
  t.true(contains(write(restored, 1, 100_001), markAt(restored, makeZxid(3, 9)), false))
})

test('HISTORY-40: other bytes at the end of a message are no history', (t) => {
  const bytes = historyBytes({ ...unnamedHistory, isInEveryQuorum: false })
  for (const other of [Buffer.alloc(0), bytes.subarray(1), bytes.subarray(0, -1), Buffer.alloc(bytes.length)])
    t.deepEqual(readHistory(other), {})
})
