/** `postmortem` with addresses: servers that agree under load, and those that don't. */
import { once } from 'node:events'
import { type AddressInfo, connect as connectSocket, createServer } from 'node:net'
import test, { type ExecutionContext } from 'ava'
import { ErrorCode, OpCode } from '../../spec/vocabulary/index.js'
import { connect } from '../../src/client/io/connect.js'
import { startServer } from '../../src/server/io/embedded-server.js'
import { freePort } from '../../src/base/io/free-ports.js'
import type { Txn } from '../../src/core/tree/txn.js'
import { Members } from '../support/members.js'
import { at, create } from './made-files.js'
import { run } from './run-postmortem.js'

test('an ensemble whose clients write meanwhile has no finding', async (t) => {
  const ensemble = await Members.serving(t, 3)
  const addresses = ensemble.addresses.map(({ host, port }) => `${host}:${port}`).join()
  await using client = await connect(addresses)
  await client.create('/busy')
  let isWriting = true
  const writing = (async () => {
    while (isWriting) {
      await client.create('/busy/child', '', { ephemeral: true })
      await Promise.all([client.setData('/busy', ''), client.delete('/busy/child')])
    }
  })()
  for (let times = 0; times < 10; times++)
    t.regex((await run(addresses)).text, /^3 servers in agreement, \S+ leads; \d znodes compared/)
  isWriting = false
  await writing
})

test('a znode that one server lacks, servers of no ensemble, and a silent one are findings', async (t) => {
  await using one = await startServer()
  await using other = await startServer()
  await using client = await connect(one.address)
  await client.create('/only-here')
  const silent = `127.0.0.1:${await freePort()}`
  const { code, text } = await run(`${one.address},${other.address}`, silent)
  t.is(code, 1)
  t.true(text.includes(`${silent} does not answer\n`), text)
  t.true(text.includes(`${other.address} is standalone`), text)
  t.regex(
    text,
    new RegExp(`/only-here differs: ${one.address}: version 0 by 0x2, .*; ${other.address}: missing\n`),
  )
})

test('different data or a different ACL is a finding, although versions and zxids are equal', async (t) => {
  const ensemble = await Members.serving(t, 3)
  const addresses = ensemble.addresses.map(({ host, port }) => `${host}:${port}`).join()
  const readable = [{ perms: 1, id: { scheme: 'world', id: 'anyone' } }]
  for (const sid of [1, 2, 3])
    for (const txn of [
      { ...create('/data'), data: Buffer.from(sid === 1 ? 'one' : 'two') },
      { ...create('/acl'), ...(sid === 1 && { acl: readable }) },
    ])
      ensemble.server(sid).tree.apply(at(1, 0, txn), () => {})
  const { code, text } = await run(addresses)
  t.is(code, 1)
  t.regex(text, /^\/data differs: .*\n\/acl differs: .*\n$/)
})

test('an ephemeral znode without its session is a finding', async (t) => {
  const ensemble = await Members.serving(t, 1, { config: { fourLetterWords: ['*'] } })
  const [{ host, port }] = ensemble.addresses as [{ host: string; port: number }]
  await using client = await connect(`${host}:${port}`)
  await client.create('/held', '', { ephemeral: true })
  t.is((await run(String(port))).code, 0)
  ensemble.server(1).tree.get('/held')!.ephemeralOwner = 7n
  t.deepEqual(await run(String(port)), { code: 1, text: '/held outlives its session 0x7\n' })
})

test('a server that demands authentication is reported as refusing, with its keys', async (t) => {
  const ensemble = await Members.serving(t, 1, {
    settings: ['enforce.auth.enabled=true', 'enforce.auth.schemes=digest'],
  })
  const { code, text } = await run(String(ensemble.addresses[0]!.port))
  t.is(code, 1)
  t.regex(text, /refuses clients that haven't authenticated \(.*enforce\.auth\.enabled\)/)
})

interface Changes {
  /** Answers to four-letter words. */
  readonly words?: Readonly<Record<string, string>>
  /** A path for which `getData` answers NoAuth. */
  readonly hidden?: string
}

/** A proxy that lets a server answer as another release or configuration would. @returns its address */
async function changed(
  t: ExecutionContext,
  target: { host: string; port: number },
  { words = {}, hidden }: Changes,
) {
  const proxy = createServer((client) => {
    const server = connectSocket(target).on('error', () => {})
    server.pipe(client.on('error', () => {}).on('close', () => server.destroy()))
    // The command sends one request at a time.
    client.on('data', (frame: Buffer) => {
      const answer = words[frame.toString()]
      if (answer !== undefined) return void client.end(answer)
      if (hidden === undefined || !frame.includes(hidden) || frame.readInt32BE(8) !== OpCode.getData)
        return void server.write(frame)
      const refusal = Buffer.alloc(20)
      refusal.writeInt32BE(16)
      refusal.set(frame.subarray(4, 8), 4)
      refusal.writeInt32BE(ErrorCode.NoAuth, 16)
      client.write(refusal)
    })
  }).listen(0, '127.0.0.1')
  await once(proxy, 'listening')
  t.teardown(() => void proxy.close())
  return `127.0.0.1:${(proxy.address() as AddressInfo).port}`
}

test('only what servers really answer is compared, and the line names the rest', async (t) => {
  const ensemble = await Members.serving(t, 3, { config: { fourLetterWords: ['*'] } })
  const ask = async (changes: readonly Changes[], ...flags: string[]) => {
    const addresses = await Promise.all(
      ensemble.addresses.map((each, place) => changed(t, each, changes[place] ?? {})),
    )
    const { code, text } = await run(addresses.join(), ...flags)
    return `${code} ${addresses.reduce((all, each, place) => all.replaceAll(new RegExp(`${each}\\b`, 'g'), `zk${place + 1}`), text)}`
  }
  const change = (sid: number, txn: Txn) => ensemble.server(sid).tree.apply(at(1, 1, txn), () => {})
  const answering = (word: string, ...answers: string[]) =>
    answers.map((answer) => ({ words: { [word]: answer } }))
  await using client = await connect(ensemble.addresses.map(({ host, port }) => `${host}:${port}`).join())
  for (const path of ['/private', '/private/deep']) await client.create(path)

  t.regex(
    await ask(answering('hash', '80: 0', '80: 0', '80: 0')),
    /^0 .*counts equal at \w+; not compared: digests/,
  )
  t.regex(
    await ask(answering('hash', '80: 0', '80: 7', '80: 7')),
    /^0 .*digests equal at 0x80; not compared: the digest of zk1/,
  )
  const refusal = 'hash is not executed because it is not in the whitelist.\n'
  t.regex(
    await ask(answering('hash', refusal, refusal, refusal)),
    /digests \(zk1 and zk2 and zk3 refuse the four-letter word hash; .*4lw\.commands\.whitelist\)/,
  )
  t.regex(await ask(answering('srvr', refusal)), /^1 zk1 refuses the four-letter word srvr; .*4lw/)
  t.regex(await ask(answering('hash', '80: 0', '80: 7', '80: 8')), /^1 the digests .* zk2: 7; zk3: 8\n$/)
  t.regex(await ask([{ hidden: '/private' }]), /^3 inconclusive.*not compared: 2 znodes with an ACL/)

  const conf = (...sids: number[]) =>
    sids.map((sid) => `server.${sid}=zk${sid}:2888:3888:participant\n`).join('')
  t.regex(
    await ask(answering('conf', conf(1, 2, 3, 4))),
    /^1 .*different members: zk1: 1, 2, 3, 4; zk2 and zk3: 1, 2, 3\n$/,
  )
  // A snapshot from before a rolling shrink has left these lists.
  for (const sid of [1, 2, 3]) {
    const data = Buffer.from(`${conf(1, 2, 3, ...(sid === 1 ? [4, 5] : []))}version=0`)
    change(sid, { op: 'setData', path: '/zookeeper/config', data, version: 1 })
  }
  t.regex(await ask([]), /^0 (?!.*member)/)
  t.regex(await ask(answering('conf', '', '', '')), /^0 .*not compared: lists of members/)

  t.regex(await ask([], '--reads', '1'), /^3 inconclusive.*not compared: the other znodes/)
  change(1, create('/private/deep/only-here'))
  t.regex(await ask([], '--reads', '1'), /^1 the counts of znodes differ at \w+: zk1: 8; zk2 and zk3: 7\n/)
})
