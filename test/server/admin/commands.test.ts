/** Each command of the admin server answers with Apache's fields, and says why where it can't. */
import test from 'ava'
import { connectClient } from '../../../src/client/io/client-socket.js'
import { readOnlyMode } from '../../../src/server/four-letter/format-answer.js'
import { adminFor, ask } from '../../support/admin.js'
import { create } from '../../support/requests.js'
import { serveFor } from '../../support/server.js'

/** The fields of each command's answer, without `command` and `error`; those of Apache 3.8.0. */
const fields: Readonly<Record<string, readonly string[]>> = {
  configuration:
    'client_port data_dir data_log_dir tick_time max_client_cnxns min_session_timeout max_session_timeout server_id client_port_listen_backlog'.split(
      ' ',
    ),
  connection_stat_reset: [],
  connections: ['connections', 'secure_connections'],
  dirs: ['datadir_size', 'logdir_size'],
  dump: ['expiry_time_to_session_ids', 'session_id_to_ephemeral_paths'],
  get_trace_mask: ['tracemask'],
  hash: ['digests'],
  initial_configuration: ['initial_configuration'],
  is_read_only: ['read_only'],
  last_snapshot: ['zxid', 'timestamp'],
  observer_connection_stat_reset: [],
  observers: ['synced_observers', 'observers'],
  ruok: [],
  server_stats: ['version', 'read_only', 'server_stats', 'client_response', 'node_count'],
  'set_trace_mask?traceMask=306': ['tracemask'],
  stat_reset: [],
  stats: 'version read_only server_stats client_response node_count connections secure_connections'.split(
    ' ',
  ),
  voting_view: ['current_config'],
  watch_summary: ['num_connections', 'num_paths', 'num_total_watches'],
  watches: ['session_id_to_watched_paths'],
  watches_by_path: ['path_to_session_ids'],
  zabstate: ['voting', 'zabstate'],
}

test('every command has the fields of Apache’s', async (t) => {
  const port = await adminFor(t, (await serveFor(t)).server)
  for (const [name, expected] of Object.entries(fields)) {
    const { status, headers, text } = await ask(port, `/commands/${name}`)
    const answer = JSON.parse(text) as Record<string, unknown>
    t.is(status, 200, name)
    t.is(headers['content-type'], 'application/json')
    t.is(answer['error'], null, name)
    t.is(answer['command'], name.replace(/\?.*/, ''))
    t.deepEqual(Object.keys(answer).sort(), [...expected, 'command', 'error'].sort(), name)
  }
})

test('commands show a session, its ephemeral znode and its watch, with ids in full', async (t) => {
  const { server, port: clientPort } = await serveFor(t)
  const port = await adminFor(t, server)
  const client = await connectClient({ port: clientPort, timeOut: 8000 })
  await client.request(create('/a"\n<b>'))
  await client.request(create('/e<b>"', 1))
  await client.request({ op: 'exists', path: '/', watch: true })
  const { sessionId } = client
  t.true(sessionId > 2n ** 53n)
  const said = async (name: string) => (await ask(port, `/commands/${name}`)).text
  t.true((await said('dump')).includes(`"${sessionId}" : [ "/e<b>\\"" ]`))
  t.regex(await said('dump'), new RegExp(`"\\d+" : \\[ ${sessionId} \\]`))
  t.true((await said('watches_by_path')).includes(`"/" : [ ${sessionId} ]`))
  t.true((await said('watches')).includes(`"${sessionId}" : [ "/" ]`))
  t.true((await said('connections')).includes(`"session_id" : ${sessionId},`))
  t.regex(await said('stats'), /"avg_latency" : \d+\.\d+,/)
  await client.close()
})

test('an alias, an unknown command and a wrong argument are answered as by Apache', async (t) => {
  const port = await adminFor(t, (await serveFor(t)).server)
  const answerTo = async (path: string) => JSON.parse((await ask(port, path)).text) as unknown
  t.deepEqual(await answerTo('/commands/srst'), { command: 'stat_reset', error: null })
  t.deepEqual(await answerTo('/commands/%3Cb%3E'), { command: '<b>', error: 'Unknown command: <b>' })
  t.deepEqual(await answerTo('/commands/stmk?traceMask=x'), {
    command: 'set_trace_mask',
    error: 'setTraceMask requires long traceMask argument, got x',
  })
  t.deepEqual(await answerTo('/commands/leader'), {
    command: 'leader',
    error: 'server is not initialized',
  })
})

test('passwords in zoo.cfg are not shown', async (t) => {
  const text =
    'dataDir=/d\nssl.keyStore.password = se\\\n  cret\nDigestAuthenticationProvider.superDigest:super:secret\n# ssl.keyStore.password=old secret\n! it was secret\n'
  const port = await adminFor(t, (await serveFor(t)).server, text)
  for (const name of ['initial_configuration', 'system_properties']) {
    const answer = (await ask(port, `/commands/${name}`)).text
    t.true(answer.includes('/d'), name)
    t.notRegex(answer, /cret/, name)
  }
})

test('snapshot and restore demand a client with all permissions on the root', async (t) => {
  const { server, port: clientPort } = await serveFor(t)
  const port = await adminFor(t, server)
  const status = async (authorization?: string) =>
    (await ask(port, '/commands/snapshot', authorization === undefined ? {} : { headers: { authorization } }))
      .status
  const client = await connectClient({ port: clientPort, timeOut: 8000 })
  await client.request({ op: 'auth', authType: 0, scheme: 'digest', auth: Buffer.from('ann:secret') }, -4)
  const acl = [
    { perms: 31, id: { scheme: 'auth', id: '' } },
    { perms: 1, id: { scheme: 'digest', id: 'bob:Uyy4f+jQ9+hLBUnXvHrKjSRdNGo=' } },
  ]
  await client.request({ op: 'setACL', path: '/', acl, version: -1 })
  t.is(await status(), 401)
  t.is(await status('kerberos ann'), 401)
  t.is(await status('digest ann:wrong'), 403)
  t.is(await status('ip'), 403)
  t.true(![401, 403].includes(await status('digest ann:secret')))
  await client.close()
})

test('/ready answers 200 only while the server can commit', async (t) => {
  const { core, config, backup, metrics } = (await serveFor(t)).server
  const server = { core, config, backup, metrics }
  const { inspection } = core.context.parts
  const port = await adminFor(t, server)
  t.like(await ask(port, '/ready'), { status: 200, text: 'standalone\n' })
  inspection.stall = () => 'the disk is stuck'
  t.like(await ask(port, '/ready'), { status: 503 })
  Object.assign(inspection, { stall: () => undefined, mode: () => readOnlyMode })
  t.like(await ask(port, '/ready'), { status: 503, text: `${readOnlyMode}\n` })
  Object.assign(server, { core: undefined })
  t.like(await ask(port, '/ready'), { status: 503 })
})
