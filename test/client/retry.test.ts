/** `client.retry` repeats what had no effect, and nothing else unless the application says so. */
import test from 'ava'
import type { Request, Result, Stat } from '../../spec/vocabulary/index.js'
import { hadNoEffect, lostBy } from '../../src/client/session/lost-writes.js'
import { type Call, connect, ZooKeeperError } from '../../src/client/io/connect.js'
import { startServer } from '../../src/server/io/embedded-server.js'
import { Relay } from '../support/relay.js'

const unknown = () => new ZooKeeperError('ConnectionLoss', 'create', { path: '/a', effect: 'unknown' })

test('CLIENT-39: a write without an answer is repeated only if it had no effect', async (t) => {
  await using server = await startServer()
  await using relay = await Relay.to(Number(server.address.split(':')[1]))
  await using client = await connect(relay.address)
  await using other = await connect(server.address)
  await client.create('/a')
  await client.create('/count', '0')
  const writes: Readonly<Record<string, (call: Call) => Promise<unknown>>> = {
    create: (call) => client.create('/a/n-', '', { ...call, sequential: true }),
    setData: (call) => client.setData('/count', 'x', call),
    multi: (call) =>
      client.multi([{ check: '/a' }, { create: '/a/m-', options: { sequential: true } }], call),
    delete: (call) => client.delete('/count', call),
  }
  for (const [name, write] of Object.entries(writes))
    for (const isAnswered of [false, true]) {
      const state = async () =>
        `${(await other.exists('/a'))?.pzxid} ${(await other.exists('/count'))?.mzxid}`
      const before = await state()
      let attempts = 0
      await client.sync()
      const outcome = client.retry((call) => {
        const answer = write(call)
        if (attempts++ > 0) return answer
        // The request is lost, or only its answer.
        relay.isSilent = isAnswered ? 'answers' : true
        return answer
      })
      const settled = outcome.then(
        () => 'done',
        (error: ZooKeeperError) => error.effect,
      )
      if (isAnswered) while ((await state()) === before);
      else for (let turn = 0; turn < 20; turn++) await new Promise(setImmediate)
      relay.isSilent = false
      relay.cut()
      t.is(await settled, isAnswered ? 'unknown' : 'done', `${name}, ${isAnswered}`)
      t.is(attempts, isAnswered ? 1 : 2)
      if (name === 'delete') await other.create('/count')
    }
  t.is((await other.getChildren('/a')).children.length, 4)
})

test('CLIENT-39: each kind of write shows whether it had an effect', async (t) => {
  const stat = { czxid: 5n, mzxid: 7n, pzxid: 9n, aversion: 2 } as Stat
  const ask = (request: Request): Promise<Result> =>
    Promise.resolve(request.op === 'exists' ? { op: 'exists', stat } : { op: 'sync', path: '/' })
  const [path, data, acl] = ['/a/b', new Uint8Array(), []]
  const create = { op: 'create2', path, data, acl, flags: 0 } as const
  const cases: readonly (readonly [Request, bigint, boolean])[] = [
    [{ op: 'setData', path, data, version: -1 }, 7n, true],
    [{ op: 'setData', path, data, version: -1 }, 6n, false],
    [{ op: 'delete', path, version: 0 }, 5n, true],
    [{ op: 'delete', path, version: 0 }, 4n, false],
    [create, 9n, true],
    [create, 8n, false],
    [{ op: 'setACL', path, acl, version: 2 }, 9n, true],
    [{ op: 'setACL', path, acl, version: 1 }, 9n, false],
    [{ op: 'setACL', path, acl, version: -1 }, 9n, false],
    [{ op: 'multi', ops: [{ op: 'check', path, version: 0 }] }, 9n, false],
    [{ op: 'multi', ops: [{ op: 'check', path, version: 0 }, create] }, 9n, true],
  ]
  for (const [request, seen, expected] of cases)
    t.is(await hadNoEffect(ask, lostBy(unknown(), { request, seen })), expected, `${request.op} ${seen}`)
  t.true(await hadNoEffect(ask, lostBy(unknown(), { request: create, seen: undefined })))
  t.false(await hadNoEffect(ask, unknown()))
})

test('retry repeats an idempotent call, and says that a refusal may come from its own first attempt', async (t) => {
  await using server = await startServer()
  await using client = await connect(server.address)
  const failing = (errors: readonly ZooKeeperError[]) => {
    let attempts = 0
    return () => (attempts < errors.length ? Promise.reject(errors[attempts++]!) : Promise.resolve(attempts))
  }
  const first = unknown()
  await t.throwsAsync(client.retry(failing([first])), { is: first })
  t.is(await client.retry(failing([first, unknown()]), { idempotent: true }), 2)
  t.is(await client.retry(failing([new ZooKeeperError('ThrottledOp', 'create')])), 1)
  const refused = new ZooKeeperError('NodeExists', 'create', { path: '/a' })
  await t.throwsAsync(client.retry(failing([refused]), { idempotent: true }), { is: refused })
  const failed = await t.throwsAsync(client.retry(failing([first, refused]), { idempotent: true }), {
    message: 'retry /a: NodeExists; an earlier attempt may have taken effect',
  })
  t.like(failed, { code: 'NodeExists', effect: 'unknown' })
})

test('retry ends with its signal and with the client, and refuses what is no call', async (t) => {
  await using server = await startServer()
  const client = await connect(server.address)
  const stop = new AbortController()
  const endless = client.retry(() => Promise.reject(unknown()), { idempotent: true, signal: stop.signal })
  const reason = new Error('enough')
  stop.abort(reason)
  await t.throwsAsync(endless, { is: reason })
  await t.throwsAsync(client.retry(client.exists('/') as never), {
    message: /a function that makes the call/,
  })
  await t.throwsAsync(
    client.retry(() => client.exists('/'), { retries: 3 } as never),
    {
      message: /there is no option retries; there are idempotent, signal/,
    },
  )
  await client.close()
  await t.throwsAsync(
    client.retry(() => client.create('/b'), { idempotent: true }),
    { code: 'SessionExpired' },
  )
})
