/** The option that keeps a process alive while its client has nothing to wait for. */
import test from 'ava'
import { connect } from '../../src/client/io/connect.js'
import { startServer } from '../../src/server/io/embedded-server.js'
import { printedBy } from '../support/cli.js'

const run = (program: string) => {
  const module = new URL('../../src/client/io/connect.js', import.meta.url).href
  return printedBy(`import { connect } from '${module}'\n${program}`)
}

test('a process that leads lives until its client is closed, if it asks for that', async (t) => {
  await using server = await startServer()
  const lead = (options: string) => `
    const client = await connect('${server.address}', ${options})
    const lead = await client.lead('/scheduler')
    setTimeout(async () => {
      console.log('still leads:', lead.isHeld)
      await client.close()
    }, 100).unref()`
  t.is(await run(lead('{ keepProcessAlive: true }')), 'still leads: true\n')
  t.is(await run(lead('{ sessionTimeout: 1000 }')), '')
})

test('a client that has never connected keeps no process alive', async (t) => {
  const program = `await connect('127.0.0.1:1', { keepProcessAlive: true, signal: AbortSignal.timeout(100) })
    .catch(({ name }) => console.log(name))`
  t.is(await run(program), 'TimeoutError\n')
  await t.throwsAsync(connect('127.0.0.1:1', { keepProcessAlive: 'yes' as never }), {
    message: 'connect: keepProcessAlive is true or false, not "yes"',
  })
})
