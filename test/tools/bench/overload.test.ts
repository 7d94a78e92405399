/** The overload run notices what it is meant to notice. */
import test from 'ava'
import { connect } from '../../../src/client/io/connect.js'
import { startServer } from '../../../src/server/io/embedded-server.js'
import { countLostWrites } from '../../../tools/bench/overload/inspect-server.js'
import { hasHeld, overloadReport, type ServerOutcome } from '../../../tools/bench/overload/overload-report.js'
import { wellBehavedFolder } from '../../../tools/bench/overload/well-behaved-client.js'
import { emptyTally, AbusiveConnection } from '../../../tools/bench/overload/abusive-connection.js'
import { create, largeData, paths, setData } from '../../../tools/bench/overload/abusive-tree.js'

test('WIRE-87: an abusive client distinguishes replies, refusals and events', async (t) => {
  await using server = await startServer()
  const tally = emptyTally()
  const connection = new AbusiveConnection(server.port, tally)
  await connection.greet(10_000)
  await connection.ask([
    create('/a'),
    setData('/a', largeData),
    { op: 'getData', path: '/a', watch: true },
    create('/a'),
  ])
  await connection.ask(['/a', '/none'].map((path) => ({ op: 'multi', ops: [setData(path)] })))
  connection.drop()
  t.like(tally, { done: 4, refused: 2, events: 1 })
})

test('WIRE-87: missing znodes and missing versions count as lost writes', async (t) => {
  await using server = await startServer()
  await using client = await connect(server.address)
  for (const path of [wellBehavedFolder, `${wellBehavedFolder}/kept`, paths.smallWrites])
    await client.create(path)
  await client.setData(paths.smallWrites, 'kept')
  const tallies = { 'small writes': { ...emptyTally(), done: 3 } }
  t.is(await countLostWrites(server.port, ['kept', 'lost'], tallies, new AbortController().signal), 3)
})

test('WIRE-87: each verdict fails the run, also if a server gives no answer', (t) => {
  const wellBehaved = { hasSession: true, writes: 1, failed: 0, longestMs: 1 }
  const fine = {
    sid: 1,
    isAlive: true,
    peak: 1,
    elections: 0,
    lostWrites: 0,
    polite: wellBehaved,
  }
  const outcomeWith = (change: Partial<ServerOutcome>) => ({
    seconds: 1,
    leader: 1,
    servers: [fine, { ...fine, sid: 2, ...change }],
    tallies: {},
    warnings: {},
  })
  t.true(hasHeld(outcomeWith({})))
  for (const fault of [
    { isAlive: false },
    { peak: 2 ** 30 },
    { elections: 1 },
    { elections: null },
    { lostWrites: 1 },
    { lostWrites: null },
    { polite: { ...wellBehaved, hasSession: false } },
  ]) {
    t.false(hasHeld(outcomeWith(fault)))
    t.deepEqual([...overloadReport(outcomeWith(fault)).match(/MISSED.*/g)!], ['MISSED on server 2'])
  }
})
