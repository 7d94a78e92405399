/** The client changes an ensemble, and follows its members. */
import test from 'ava'
import type { Reconfiguration } from '../../src/client/client-types.js'
import { readConfiguration } from '../../src/client/ensemble-configuration.js'
import { connect } from '../../src/client/io/connect.js'
import { startServer } from '../../src/server/io/embedded-server.js'
import { freePorts } from '../../src/base/io/free-ports.js'
import { Members } from '../support/members.js'

test('a server joins and leaves, and a loop shows each configuration', async (t) => {
  const ensemble = await Members.serving(t, 2, { config: { reconfigEnabled: true, skipAcl: true } })
  const servers = ensemble.addresses.map(({ host, port }) => `${host}:${port}`).join()
  await using client = await connect(servers)
  await client.create('/app')
  const shown = client.at('/app').watchConfiguration()
  const first = (await shown.next()).value!
  t.is(first.lines.length, 2)
  t.deepEqual(first.clients, [])

  const [quorum, election, port] = await freePorts(3)
  const line = `server.3=127.0.0.1:${quorum}:${election}:observer;127.0.0.1:${port}`
  const second = await client.reconfigure({ join: [line], version: first.version })
  t.deepEqual(second, {
    version: second.version,
    lines: [...first.lines, line],
    clients: [`127.0.0.1:${port}`],
  })
  t.true(second.version > first.version)
  t.deepEqual((await shown.next()).value, second)
  await t.throwsAsync(client.reconfigure({ leave: [3], version: first.version }), { code: 'BadVersion' })
  t.deepEqual((await client.reconfigure({ leave: [3] })).lines, first.lines)
  t.deepEqual((await client.reconfigure({ lines: second.lines })).lines, second.lines)
  t.deepEqual((await client.getConfiguration()).lines, second.lines)
  await shown.return()
})

test('a standalone server has no members, and refuses to change them', async (t) => {
  await using server = await startServer()
  await using client = await connect(server.address)
  t.deepEqual(await client.getConfiguration(), { version: 0n, lines: [], clients: [] })
  await t.throwsAsync(client.reconfigure({ leave: [1] }), {
    message: 'reconfigure: ReconfigDisabled',
  })
  const refused = async (change: unknown, message: RegExp) =>
    void (await t.throwsAsync(client.reconfigure(change as Reconfiguration), {
      code: 'BadArguments',
      message,
    }))
  await refused({}, /expected join, leave or lines/)
  await refused({ join: 'server.4=a:1:2;3' }, /join is a list of lines/)
  await refused({ leave: ['4'] }, /leave is a list of server numbers/)
  await refused({ leave: [4], version: 7 }, /version is a bigint/)
  await refused({ leave: [4], lines: [] }, /without join and leave/)
  await refused({ add: [] }, /there is no option add/)
})

test('RECONFIGURATION-60: the addresses for clients are those that they can connect to', (t) => {
  const lines = [
    'server.1=10.0.0.1:2888:3888:participant;0.0.0.0:2181',
    'server.2=[fd00::2]:2888:3888:participant;[::]:2182',
    'server.3=c:2888:3888|d:2888:3888:observer;c.example:2183',
    'server.4=e:2888:3888:participant',
    'server.5=f:2888:3888:participant;;f:2281',
  ]
  t.deepEqual(readConfiguration([...lines, 'version=1a00000001'].join('\n')), {
    version: 0x1a_0000_0001n,
    lines,
    clients: ['10.0.0.1:2181', '[fd00::2]:2182', 'c.example:2183'],
  })
})
