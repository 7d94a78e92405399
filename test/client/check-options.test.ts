/** Options that would be ignored are refused, since JavaScript has no compiler that finds them. */
import test from 'ava'
import type { Operation } from '../../src/client/client-types.js'
import { connect } from '../../src/client/io/connect.js'
import { startServer } from '../../src/server/io/embedded-server.js'

test('a version or a signal without its name, and an unknown option, are refused', async (t) => {
  await using server = await startServer()
  await using client = await connect(server.address)
  await client.create('/a', 'first')
  const refused = async (call: () => Promise<unknown>, message: RegExp) =>
    void (await t.throwsAsync(call, { code: 'BadArguments', message }))
  await refused(
    () => client.setData('/a', 'x', 7 as never),
    /setData \/a: .* options are an object, such as \{ version \}/,
  )
  await refused(() => client.delete('/a', 7 as never), /options are an object/)
  await refused(() => client.getData('/a', AbortSignal.timeout(9) as never), /such as \{ signal \}/)
  await refused(() => client.lock('/l', AbortSignal.timeout(9) as never), /such as \{ signal \}/)
  await refused(
    () => client.create('/b', '', { ephermal: true } as never),
    /there is no option ephermal; there are ephemeral, sequential/,
  )
  await refused(() => client.create('/b', '', { acl: { perms: 31 } as never }), /acl is a list, such as/)
  t.is((await client.getData('/a')).data.toString(), 'first')
  t.is(await client.exists('/b'), null)
})

test('a connection string and a timeout of the wrong type are refused at once', async (t) => {
  await t.throwsAsync(connect(['a:1'] as never), {
    instanceOf: TypeError,
    message: /the servers must be a string/,
  })
  const wrong: readonly (readonly [unknown, RegExp])[] = [
    [{ sessionTimeout: '5s' }, /^connect: sessionTimeout is a number of milliseconds .*, not "5s"$/],
    [{ sessionTimeout: Infinity }, /sessionTimeout .* not Infinity/],
    [{ singal: AbortSignal.timeout(9) }, /there is no option singal; there are signal, /],
    [{ signal: 5000 }, /signal is an AbortSignal, such as AbortSignal\.timeout\(5000\), not 5000/],
    [AbortSignal.timeout(9), /options are an object, such as { signal }/],
    [{ auth: {} }, /auth is a list, such as .* not an object/],
    [{ auth: [{ scheme: 'digest' }] }, /auth\[0\] is an object such as .*, not \{ scheme: string \}$/],
    [{ tls: 'on' }, /tls is an object, not "on"/],
    [{ session_timeout: 9 }, /there is no option session_timeout/],
    [{ secure: true, ca: 'x' }, /there is no option secure; there are .* tls, /],
    [{ sasl: { username: 'a', password: 'b', mechanism: 'GSSAPI' } }, /sasl has no option mechanism/],
    [{ recipeAcl: 'open' }, /recipeAcl is a list/],
    [{ session: { id: 7 } }, /session is { id, password }/],
  ]
  for (const [options, message] of wrong)
    await t.throwsAsync(connect('127.0.0.1:1', options as never), { instanceOf: TypeError, message })
})

test('a value that would mean another one is refused with the name of its option', async (t) => {
  await using server = await startServer()
  await using client = await connect(server.address)
  await client.create('/a', 'first')
  const refused = async (call: () => Promise<unknown>, message: RegExp) =>
    void (await t.throwsAsync(call, { code: 'BadArguments', message }))
  for (const version of [null, NaN, '0', 0.9, -2, 2 ** 31])
    for (const call of [
      () => client.setData('/a', 'x', { version: version as never }),
      () => client.delete('/a', { version: version as never }),
      () => client.multi([{ setData: '/a', data: 'x', version: version as never }]),
    ])
      await refused(call, /version is a whole number such as stat\.version, or -1 for any version, not /)
  await refused(
    () => client.create('/b', '', { ephemeral: 'true' as never }),
    /ephemeral is true or false, not "true"/,
  )
  for (const ttl of [NaN, 0, 1.5, '5', 2 ** 40])
    await refused(
      () => client.create('/b', '', { ttl: ttl as never }),
      /ttl is a whole number of milliseconds/,
    )
  await refused(() => client.getData('/a', { signal: 5000 as never }), /signal is an AbortSignal/)
  await refused(() => client.counter('/n').add(0.5), /it adds whole numbers, not 0\.5/)
  await refused(() => client.queue('/q').take(AbortSignal.timeout(9) as never), /options are an object/)
  await refused(() => client.watch('/a', { recursiv: true } as never).next(), /there is no option recursiv/)
  t.is((await client.getData('/a')).data.toString(), 'first')
  t.deepEqual((await client.getChildren('/')).children, ['a', 'zookeeper'])
})

test('a part of multi has one operation, and its options where they count', async (t) => {
  await using server = await startServer()
  await using client = await connect(server.address)
  await client.create('/a', 'first')
  const refused = async (part: unknown, message: RegExp) =>
    void (await t.throwsAsync(client.multi([part as Operation]), { code: 'BadArguments', message }))
  await refused({ create: '/b', ephemeral: true }, /ephemeral belongs in options: { create: PATH, options: /)
  await refused({ create: '/b', options: { ephemral: true } }, /create \/b: .* there is no option ephemral/)
  await refused({ setData: '/a', data: 'x', options: { version: 9 } }, /setData: there is no option options/)
  await refused({ setData: '/a', data: 'x', versoin: 9 }, /setData: there is no option versoin/)
  await refused({ setData: '/a', data: 'x', expectedVersion: 9 }, /there is no option expectedVersion/)
  await refused({ create: '/b', version: 9 }, /create: there is no option version/)
  await refused({ create: '/b', delete: '/a' }, /each part is one operation, not create and delete/)
  await refused({ remove: '/a' }, /each part is a create, .*, not remove/)
  await refused(null, /each part is a create, .*, not empty/)
  t.is((await client.getData('/a')).data.toString(), 'first')
  t.is(await client.exists('/b'), null)
})

test('the password of a session stays out of logs', async (t) => {
  const { inspect } = await import('node:util')
  await using server = await startServer()
  await using client = await connect(server.address)
  const member = await client.join('/group', 'one')
  const { password } = client.session
  t.is(password.length, 16)
  for (const logged of [client, client.session, member]) t.notRegex(inspect(logged, { depth: 9 }), /password/)
  t.regex(inspect(client), /^Client \{ state: 'connected', session: 0x[\da-f]+ \}$/)
})

test('connect accepts values from the environment', async (t) => {
  await using server = await startServer()
  const options = { sessionTimeout: '8000', maxBuffer: '65536', sasl: '', readOnly: 0 }
  await using client = await connect(server.address, options as never)
  t.is(client.session.timeout, 8000)
})

test('release and leave take whatever a callback gets, and refuse a misspelled signal', async (t) => {
  await using server = await startServer()
  await using client = await connect(server.address)
  const holders = [
    () => client.lock('/held'),
    () => client.lead('/held'),
    () => client.semaphore('/leases', 1),
    () => client.barrier('/start', 1),
    () =>
      client
        .queue('/jobs')
        .put('x')
        .then(() => client.queue('/jobs').take()),
  ]
  const passed = ['SIGTERM', 0, null, [1], new Event('abort'), new Error('x'), { code: 0, signal: 'SIGINT' }]
  for (const argument of passed) {
    for (const hold of holders) {
      const held = await hold()
      await t.throwsAsync(held.release({ singal: 1 } as never), { message: /there is no option singal/ })
      await Promise.resolve(argument).then(held.release.bind(held))
      t.false(held.isHeld)
    }
    const member = await client.join('/group', 'one')
    await t.throwsAsync(member.leave({ singal: 1 } as never), { message: /there is no option singal/ })
    await Promise.resolve(argument).then(member.leave.bind(member))
    t.is(await client.exists('/group/one'), null)
  }
})

test('calls that wait refuse an unknown option too', async (t) => {
  await using server = await startServer()
  await using client = await connect(server.address)
  const options = { timeout: 100 } as never
  for (const call of [
    client.states(options).next(),
    client.watch('/a', options).next(),
    client.queue('/jobs').take(options),
    client.topic('/news').subscribe(options),
    client.topic('/news').clean(options),
  ].map((each) => t.throwsAsync(each, { message: /there is no option timeout/ })))
    await call
})
