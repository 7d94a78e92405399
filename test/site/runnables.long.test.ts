/** Full diagrams that run: every arrow can be reached, dimmed ones give their reason, and addresses keep a path. */
// runner: computes
import { readdirSync, readFileSync } from 'node:fs'
import test from 'ava'
import { mainSubsystems, fullDiagramsOf } from '../../src/site/drawn-machines.js'
import { explainDimmed } from '../../src/site/run/explain-dimmed.js'
import { activeStates, arrowsIn, movesFrom, startIn } from '../../src/site/run/moves.js'
import { readRun, stateAfter, writeRun } from '../../src/site/run/run-address.js'
import { runnables } from '../../src/site/run/runnables.js'

test('each poster of the five subsystems runs', (t) => {
  t.deepEqual(
    [...runnables.keys()].map((name) => `poster-${name}.svg`),
    mainSubsystems.flatMap((name) => fullDiagramsOf(name, readdirSync('docs/diagrams'))),
  )
})

for (const [name, runnable] of runnables) {
  const svg = readFileSync(`docs/diagrams/poster-${name}.svg`, 'utf8')
  const phrases = Array.from(svg.matchAll(/data-takes="(.*?)"/g), ([, ids]) => ids!.split(','))

  test(`${name}: each arrow is marked on the poster, and its condition has words`, (t) => {
    for (const { id, target, guard } of runnable.machines.flatMap(arrowsIn)) {
      const isDrawn = phrases.flat().includes(id)
      t.true(isDrawn || target === undefined, id)
      if (isDrawn && guard !== undefined) t.truthy(runnable.conditions[guard], guard)
    }
  })

  test(`${name}: some clicks reach each phrase`, (t) => {
    let missing = phrases
    for (const situation of Object.values(runnable.situations)) {
      const queue = [startIn(runnable, situation)]
      const seen = new Set<string>()
      for (const state of queue) {
        if (missing.length === 0) break
        const moves = movesFrom(runnable, state)
        const ids = moves.flatMap(({ taken }) => taken.map(({ id }) => id))
        // Clocks, rounds and zxids grow without end, so states with the same arrows count as one.
        const key = [...activeStates(state), ...ids].join()
        if (seen.has(key)) continue
        seen.add(key)
        missing = missing.filter((phrase) => !phrase.some((id) => ids.includes(id)))
        queue.push(
          ...moves
            .map(({ after }) => after)
            .filter(({ snapshots }) => snapshots.every(({ status }) => status === 'active')),
        )
      }
    }
    t.deepEqual(missing, [])
  })
}

for (const [address, id, reason] of [
  ['session', 'session/closing/ENDED/1', 'This is possible only in the state “closing”.'],
  [
    'session',
    'session/opening/CREATED/2',
    'Another transition comes first, because the client’s connection is still open.',
  ],
  [
    'session&path=DISCONNECT',
    'session/opening/CREATED/1',
    'This condition is false: the client’s connection is still open.',
  ],
  [
    'watchLife&path=READ',
    'watchLife/oneTimeWatch/CHANGE/4',
    'This condition is false: the watch is a child watch.',
  ],
  [
    'permission',
    'permission/checkingSuperUser/always/1',
    'This condition is false: the client is a super user.',
  ],
  ['election', 'election//CRASH/1', 'The server is not running.'],
  [
    'leader-and-follower&start=serving',
    'follower/broadcast/COMMIT/1',
    'It needs COMMIT, but no packet is on its way.',
  ],
] as const)
  test(`${address}: ${id} is dimmed with its reason`, (t) => {
    const run = readRun(`#poster=${address}`)
    const [runnable, state] = [runnables.get(run.fullDiagram)!, stateAfter(run)]
    t.is(explainDimmed(runnable, state, movesFrom(runnable, state), [id]), reason)
  })

test('an address is followed as far as it is valid, and its mistake is named', (t) => {
  const valid = '#poster=session&start=short&path=CREATED.RENEW-2'
  t.is(readRun(valid).remark, undefined)
  const cut = readRun(`${valid}.ENDED.CLOSE`)
  t.is(writeRun(cut), valid)
  t.regex(cut.remark!, /Step 3 .*“ENDED”/)
  t.regex(readRun('#poster=constructor').remark!, /“constructor”/)
  t.regex(readRun('#poster=acl&start=constructor').remark!, /no situation “constructor”/)
})
