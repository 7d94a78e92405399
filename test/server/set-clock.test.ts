/** Sessions survive a change of the machine's clock, standalone and in an ensemble. */
import test from 'ava'
import { service } from '../../spec/service/standard-service.js'
import { validateTrace } from '../../src/compare/traces/validate-trace.js'
import { SystemClock } from '../../src/base/io/system-clock.js'
import { connectClient } from '../../src/client/io/client-socket.js'
import { silent } from '../../src/base/platform/logger.js'
import { defaultConfig } from '../../src/server/config/config.js'
import { Server } from '../../src/server/server.js'
import { outsideOf } from '../../src/server/io/server.js'
import { lineTracer } from '../../src/server/trace/trace-codec.js'
import { temporaryFolder } from '../support/folders.js'
import { Members } from '../support/members.js'
import { create } from '../support/requests.js'
import { until } from '../support/until.js'

for (const hours of [-1000, 1000])
  test(`SESSION-30, SERVICE-22: the clock is set by ${hours} hours: sessions stay, and znodes have the new time`, async (t) => {
    const clock = new SystemClock()
    const config = {
      ...defaultConfig(),
      dataDir: temporaryFolder(t),
      clientPort: 0,
      tickTime: 50,
      maxSessionTimeout: 10_000,
    }
    const lines: string[] = []
    const tracer = lineTracer('s', (line) => void lines.push(line))
    const server = new Server({ ...outsideOf(config), clock }, { config, logger: silent, tracer })
    await server.start()
    t.teardown(() => server.stop())
    const client = await connectClient({ port: server.port, timeOut: 10_000 })
    await client.request(create('/e', 1))
    clock.now = () => Date.now() + hours * 3_600_000
    server.core.tick()
    t.true(server.core.context.parts.sessions.isOpen(client.sessionId))
    // Its trace is validated too, whose session begins and ends by the one clock, and has znodes of the other.
    const brief = await connectClient({ port: server.port, timeOut: 100 })
    await client.request(create('/later', 0))
    brief.destroy()
    const { ctime } = server.core.state.tree.get('/later')!
    t.true(Math.abs(ctime - clock.now()) < 60_000, `${ctime}`)
    t.not(server.core.state.tree.get('/e'), undefined)
    await until('who is gone is given up', () => !server.core.context.parts.sessions.has(brief.sessionId))
    client.destroy()
    await server.stop()
    const { rejection } = await validateTrace(service, lines)
    t.is(rejection, undefined)
  })

test('SESSION-30: a leader expires no sessions then, neither its own nor its followers’', async (t) => {
  const clock = new SystemClock()
  const members = await Members.serving(t, 3, { steered: { clock } })
  const clients = [await members.client(3), await members.client(1)]
  clock.now = () => Date.now() + 3_600_000
  const { sessions } = members.server(3).core!.context.parts
  members.server(3).core!.tick()
  t.deepEqual(
    clients.map(({ sessionId }) => sessions.isOpen(sessionId)),
    [true, true],
  )
  for (const client of clients) client.destroy()
})
