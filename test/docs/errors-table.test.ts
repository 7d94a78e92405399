/** The table of errors in `spec/wire` has every error, and agrees with the model about the operations that return it. */
// runner: computes, large
import { readFileSync } from 'node:fs'
import test from 'ava'
import * as fc from 'fast-check'
import { emptyTree, evaluate } from '../../spec/tree/tree-model.js'
import { ErrorCode, errorName } from '../../spec/vocabulary/index.js'
import { readSpecPage } from '../../src/base/rules/spec-page.js'
import { initialClient, initialRequests, walk } from '../support/tree-walks.js'

const rows = readSpecPage(readFileSync('spec/wire/README.md', 'utf8'))
  .rows.filter(({ heading }) => heading === 'Errors')
  .map(({ cells: { err, name = '', meaning = '', 'answered to': answeredTo = '' } }) => ({
    code: Number(err),
    name,
    meaning,
    answeredTo,
  }))

test('The table of errors has every error of the vocabulary', (t) => {
  t.deepEqual(Object.fromEntries(rows.map(({ name, code }) => [name, code])), { ...ErrorCode })
  for (const { meaning, answeredTo } of rows) t.true(meaning.length > 10 && answeredTo.length > 3)
})

/** Operations that the tree's model refused, by the error. Of a multi, the part that failed. */
async function refusals(): Promise<Map<number, Set<string>>> {
  const seen = new Map<number, Set<string>>()
  const note = (err: number, op: string): void => {
    if (err === ErrorCode.Ok || err === ErrorCode.RuntimeInconsistency) return
    seen.set(err, (seen.get(err) ?? new Set()).add(op))
  }
  for (const [settings, requests] of await fc.sample(walk, { seed: 7, numRuns: 3000 })) {
    let tree = initialRequests.reduce(
      (before, asked, at) =>
        evaluate(before, asked, initialClient, { zxid: BigInt(at + 1), now: at }, settings).tree,
      emptyTree(),
    )
    for (const [at, [who, asked]] of requests.entries()) {
      const after = evaluate(tree, asked, who, { zxid: BigInt(at + 100), now: 1000 + at }, settings)
      tree = after.tree
      if (asked.op !== 'reap' && asked.op !== 'multi') note(after.err, asked.op)
    }
  }
  return seen
}

test('The table names exactly the operations that return each error of the tree', async (t) => {
  const seen = await refusals()
  t.true(seen.size >= 10)
  for (const [err, ops] of seen) {
    const { answeredTo } = rows.find(({ code }) => code === err)!
    const named = answeredTo.replace('unknown types; ', '').split(', ')
    // Who may be answered it for other reasons than the tree's is named in words, or is not the tree's.
    if (err === ErrorCode.MarshallingError) continue
    const others = new Set(['reconfig'])
    t.deepEqual([...ops].sort(), named.filter((op) => !others.has(op)).sort(), errorName(err))
  }
})
