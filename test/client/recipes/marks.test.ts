/** COUNTER-11: marks stay few, however careless an application is. */
// runner: large
import test from 'ava'
import { connect } from '../../../src/client/io/connect.js'
import { startServer } from '../../../src/server/io/embedded-server.js'

const marksIn = (children: readonly string[]): number =>
  children.filter((name) => name.startsWith('_c_')).length

test('a client has one mark in a folder, however many objects it makes', async (t) => {
  await using server = await startServer()
  await using client = await connect(server.address)
  const times = Array.from({ length: 50 }, (_, at) => at)
  await Promise.all(times.map(() => client.counter('/app/hits').add()))
  await Promise.all(times.map(() => client.at('/app').counter('/hits').add()))
  await Promise.all(times.map(() => client.queue('/jobs').put('x')))
  for (const at of times) await client.topic('/news').publish(`${at}`)
  t.is(await client.counter('/app/hits').get(), 100n)
  t.is(marksIn((await client.getChildren('/app/hits')).children), 2) // one for each root
  t.is(marksIn((await client.getChildren('/jobs')).children), 1)
  t.is(marksIn((await client.getChildren('/news')).children), 1)
})

test('a client of thousands of counters deletes its oldest marks', async (t) => {
  await using server = await startServer()
  await using client = await connect(server.address)
  await using other = await connect(server.address)
  const paths = Array.from({ length: 1100 }, (_, at) => `/hits/${at}`)
  await Promise.all(paths.map((path) => client.counter(path).add()))
  for (const path of paths) await client.counter(path).add()
  await client.sync()
  const marks = await Promise.all(
    paths.map(async (path) => marksIn((await other.getChildren(path)).children)),
  )
  t.is(
    marks.reduce((sum, each) => sum + each, 0),
    1000,
  )
  t.is(await other.counter('/hits/0').get(), 2n)
})
