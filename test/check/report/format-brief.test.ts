/** The default output of `zoospec check` says what was explored, and keeps its warnings. */
import test from 'ava'
import type { TransitionCount } from '../../../src/check/coverage/coverage.js'
import { oneThread } from '../../../src/check/engine/engine-options.js'
import type { Bounds } from '../../../src/check/larger-bounds/raise-bounds.js'
import { describeRequest } from '../../../src/check/report/bounds-in-words.js'
import { listExplored, listUntaken } from '../../../src/check/report/format-brief.js'
import { smallEngine } from '../../support/small-engine.js'

const own = { servers: 3, epochs: 1, transactions: 2, crashes: 0, snap: false, symmetry: true }

test('bounds are described in words, without those that are off', (t) => {
  t.is(
    describeRequest({ model: 'ensemble', bounds: { ...own, crashes: 2, snap: true } }),
    'ensemble with 3 servers, 1 election, 2 writes, 2 crashes and --snap',
  )
  t.is(describeRequest({ model: 'own.ts', bounds: { constructor: 2, off: 0 } }), 'own.ts with constructor 2')
})

test('a pass tells the exhaustive bounds from the sampled ones', async (t) => {
  const request = { model: 'quiet', bounds: own }
  const result = await smallEngine().runCheck(request, oneThread, () => {}, new AbortController().signal)
  const effort = { states: 0, walks: 1, guidedSteps: 0, differs: true, violates: null }
  const corner = (bounds: Bounds, complete: boolean) => ({
    ...effort,
    bounds: { ...own, ...bounds },
    complete,
  })
  const corners = [corner({ servers: 7 }, false), corner({ servers: 2, crashes: 1 }, true)]
  const ahead = { tried: [], ranked: [], explored: [], begun: [], small: [], corners, broken: null }
  const rows = new Map(listExplored({ request, result, additions: { ahead } }))
  t.regex(rows.get('exhaustive')!, /and with 2 servers, 1 election, 2 writes and 1 crash$/)
  t.regex(rows.get('sampled')!, /up to 7 servers.*can be missed/)
  const stopped = { ...result, verdict: 'unfinished', exhausted: false, stopped: 'Ctrl-C' } as const
  t.false(new Map(listExplored({ request, result: stopped, additions: {} })).has('exhaustive'))
  const inSearch = new Map(listExplored({ request, result: stopped, additions: { ahead } }))
  t.deepEqual([...inSearch.keys()], ['exhaustive', 'not checked'])
  t.is(inSearch.get('not checked'), 'the rest of the search at larger bounds: Ctrl-C')
})

test('a changed transition that never ran is a warning', (t) => {
  const usual = { machine: 'leader', source: 'broadcast', turn: 1, actions: [], rules: [] }
  const transitions: TransitionCount[] = [
    { ...usual, event: 'ACK', taken: 1, change: 'changed' },
    { ...usual, event: 'PING', taken: 0 },
    { ...usual, event: 'HINT', taken: 0, change: 'new' },
  ]
  t.deepEqual(listUntaken({ transitions }), [['never ran', 'leader broadcast: HINT']])
  t.deepEqual(listUntaken({ transitions: transitions.slice(0, 2) }), [])
})
