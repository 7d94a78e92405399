/** Four-letter words whose answers take many chunks. */
import { connect } from 'node:net'
import { text } from 'node:stream/consumers'
import test from 'ava'
import { chunkLength } from '../../src/base/collections/lazily.js'
import { maxListings } from '../../src/server/limits.js'
import { Bench } from '../support/bench.js'
import { serveFor } from '../support/server.js'

const longPaths = (count: number) =>
  Array.from({ length: count }, (_, at) => `/${at}`.padEnd(chunkLength, 'x'))
const listed = (paths: readonly string[]): string => `${paths.join('\n')}\n\n`

test('WIRE-84: a long answer waits for its reader, and stalled readers give way to one that waits', (t) => {
  const bench = new Bench({ fourLetterWords: ['*'], tickTime: 2000 })
  const paths = longPaths(3)
  bench.core.context.parts.inspection.watchesByPath = () => paths.map((path) => [path, []])
  const last = maxListings + 1
  for (let id = 1; id <= last; id++) {
    bench.stalled.add(id)
    bench.core.connectionOpened(id, '127.0.0.1', id)
    bench.core.bytesReceived(id, Buffer.from('wchp'))
    bench.core.flush()
  }
  bench.pass(40_000)
  bench.drain(1)
  t.deepEqual(
    [1, 2, last].map((id) => bench.sent.get(id)?.length),
    [2, 1, undefined],
  )
  bench.stalled.delete(last)
  bench.wait(1)
  bench.work()
  t.deepEqual(bench.ended.toSorted(), [2, 3, 4, last])
  t.regex(bench.warnings[0]!, /the answer to wchp left to read.*limit "listings"/)
  t.true(Buffer.concat(bench.sent.get(last)!).toString() === listed(paths))
  bench.core.closeAll()
  bench.core.flush()
  t.is(bench.ended.at(-1), 1)
})

test('WIRE-17: a client that ends its input after the word gets all of a long answer', async (t) => {
  const { server, port } = await serveFor(t, { config: { fourLetterWords: ['*'] } })
  const paths = longPaths(100)
  for (const path of paths) server.core.state.watches.add('data', path, -1)
  t.true((await text(connect(port, '127.0.0.1').end('wchp'))) === listed(paths))
})
