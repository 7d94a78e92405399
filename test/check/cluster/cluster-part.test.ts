/** Parts of a cluster that exchange states directly find what one process finds. */
// runner: computes, large
import test from 'ava'
import { BackwardSearch, type Ints, shallowerOf } from '../../../src/check/cluster/backward-search.js'
import { ClusterPart } from '../../../src/check/cluster/cluster-part.js'
import type { ModelRequest } from '../../../src/check/model/counterexample.js'
import { exploreSpace } from '../../../src/check/io/explore-space.js'
import { spaceOf } from '../../../src/check/io/requested-space.js'

const thread = { heapIsFull: () => false, now: () => performance.now() }

async function together(request: ModelRequest, of: number) {
  const spaces = await Promise.all(Array.from({ length: of }, () => spaceOf(request)))
  const parts = spaces.map(
    (space, number) => new ClusterPart(space, { number, of, thread, maxViolations: 1, mayTake: () => true }),
  )
  const findings = parts.flatMap((part) => part.seed().findings)
  const levels: number[] = []
  for (let depth = 0; ; depth++) {
    const size = parts.reduce((sum, part) => sum + part.advance(), 0)
    if (size === 0 || findings.length > 0) break
    levels.push(size)
    for (const part of parts) findings.push(...part.explore(Infinity).findings)
    for (const [from, part] of parts.entries())
      for (const { to, parcel } of part.parcels(true)) parts[to]!.arrive(parcel, from, depth)
    for (const part of parts) findings.push(...part.explore(0).findings)
  }
  const sum = (of: (part: ClusterPart) => number) => parts.reduce((all, part) => all + of(part), 0)
  return {
    parts,
    findings,
    levels,
    generated: sum((part) => part.generated),
    distinct: sum((part) => part.distinct),
  }
}

function lostIn(parts: readonly ClusterPart[]) {
  const searches = parts.map((part) => new BackwardSearch(part))
  const deliver = (
    all: readonly Iterable<Ints>[],
    take: (to: BackwardSearch, words: Int32Array, from: number) => void,
  ) => {
    let count = 0
    for (const [from, messages] of all.entries())
      for (const [to, words] of messages) {
        count += words.length
        take(searches[to]!, words, from)
      }
    return count
  }
  deliver(
    searches.map((search) => search.questions()),
    (to, words, from) => to.takeQuestions(words, from),
  )
  for (const aim of ['goal', 'last try'] as const)
    while (
      deliver(
        searches.map((search) => search.spread(aim)),
        (to, words) => to.arrive(words),
      ) > 0
    );
  return searches.map((search) => search.lost().first).reduce(shallowerOf, null)
}

const requests: readonly ModelRequest[] = [
  { model: 'counter', bounds: { clients: 1 } },
  { model: 'ensemble', bounds: { servers: 2, epochs: 2, transactions: 1, crashes: 0 } },
  { model: 'ensemble', bounds: { servers: 3, epochs: 2, transactions: 0, crashes: 1 } },
]

for (const request of requests)
  test(`${request.model} ${JSON.stringify(request.bounds)}: the same states as in one process, and the goal stays possible`, async (t) => {
    const alone = await exploreSpace(await spaceOf(request), { request })
    t.is(alone.verdict, 'holds')
    for (const of of [3]) {
      const { parts, findings, levels, generated, distinct } = await together(request, of)
      t.deepEqual(findings, [])
      t.deepEqual(
        { levels, generated, distinct },
        { levels: alone.levels, generated: alone.generated, distinct: alone.distinct },
      )
      t.is(lostIn(parts), null)
    }
  })
