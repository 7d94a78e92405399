/** The suites respect a server's lower `jute.maxbuffer`, and still find its faults. */
import { createConnection, createServer } from 'node:net'
import test, { type ExecutionContext } from 'ava'
import { OpCode } from '../../../spec/vocabulary/index.js'
import { parseCases } from '../../../src/conform/suite/case-file.js'
import { fitCase } from '../../../src/conform/suite/fit-case.js'
import { readCases } from '../../../src/conform/suite/io/read-cases.js'
import { runSuite } from '../../../src/conform/suite/run/run-suite.js'
import { startServer } from '../../../src/server/io/embedded-server.js'
import { eachFrame, framed } from '../../support/relay.js'
import { listen } from '../../support/sockets.js'
import { mutatedServer } from '../mutated-server.js'
import { conformPeer } from '../peer/run-command.js'

const limit = 5000
const all = readCases()
const select = (title: RegExp) => all.filter(({ name }) => title.test(name))

/** A server with the limit, behind a proxy that closes the connection at each request that `refuses` chooses. */
async function serve(t: ExecutionContext, refuses: (opcode: number, frame: Buffer) => boolean) {
  t.timeout(300_000)
  const server = await startServer({ config: { 'jute.maxbuffer': limit, maxClientCnxns: 0 } })
  const proxy = createServer({ noDelay: true }, (client) => {
    const upstream = createConnection({ port: server.port, host: '127.0.0.1', noDelay: true })
    upstream.on('error', () => client.destroy()).pipe(client)
    const forward = (frame: Buffer) =>
      refuses(frame.readInt32BE(4), frame) ? client.destroy() : upstream.write(framed(frame))
    client.on(
      'data',
      eachFrame(forward, () => {}, Infinity),
    )
    client.on('error', () => {}).on('close', () => upstream.destroy())
  })
  t.teardown(() => server.stop())
  t.teardown(() => void proxy.close())
  return { host: '127.0.0.1', port: await listen(proxy) }
}

for (const [how, configured, probes] of [
  ['stated', { maxBuffer: limit }, []],
  ['detected', {}, [OpCode.exists, OpCode.ping]],
] as const)
  test.serial(
    `WIRE-16, CLIENT-38: large cases shrink to a ${how} limit, and only probes exceed it`,
    async (t) => {
      const tooLong = new Set<number>()
      let ephemerals = 0
      const address = await serve(t, (opcode, frame) => {
        if (frame.length > limit) tooLong.add(opcode)
        // A creation begins with its path's length, and ends with its mode.
        if (opcode === OpCode.create && frame.at(-1) === 1) ephemerals += 4 + frame.readInt32BE(8)
        return false
      })
      const cases = select(/closed session loses 2,500|2,500 watches|500 parts|1,000 versions/)
      const { results } = await runSuite(address, cases, { configured })
      const note = `its full size, which exceeds the server's jute.maxbuffer of ${limit} bytes`
      t.deepEqual(
        results.map(({ outcome, unchecked }) => [outcome, unchecked]),
        Array(4).fill(['passed', [note]]),
      )
      t.deepEqual<unknown, unknown>([...tooLong], probes)
      t.true(ephemerals > limit / 2 && ephemerals < limit, String(ephemerals))
    },
  )

test.serial("WIRE-16: a case that can't shrink is skipped, with the limit", async (t) => {
  const own = parseCases(`# TREE-41: long\na: create /x data=${'x'.repeat(limit)}`, 'own-cases.txt')
  const { results } = await runSuite(await serve(t, () => false), own)
  t.like(results[0], {
    outcome: 'skipped',
    why: `the case is too large for the server's jute.maxbuffer of ${limit} bytes`,
  })
})

test('CLIENT-38: the ephemerals of a crash case count too', async (t) => {
  const crashes = all.filter(({ kind }) => kind === 'crashes')
  for (const each of crashes) {
    const { fitted } = await fitCase(each, '/root', () => limit)
    t.is(fitted === undefined, each.name.includes('ephemerals'), each.name)
  }
})

for (const [what, title, opcodes] of [
  ['data', /1,000 versions/, [OpCode.setData]],
  ['multis', /500 parts/, [OpCode.multi]],
  ['lists of watches', /2,500 watches/, [OpCode.setWatches]],
  ['paths', /40 names/, [OpCode.create, OpCode.exists]],
] as const)
  test.serial(`WIRE-16: a server that refuses long ${what} within its limit fails`, async (t) => {
    const address = await serve(
      t,
      (opcode, { length }) => length > 1100 && opcodes.some((each) => each === opcode),
    )
    const { results } = await runSuite(address, select(title))
    t.is(results[0]!.outcome, 'failed')
  })

test.serial(
  'BROADCAST-91: a member may refuse the long multi only if it refuses such frames too',
  async (t) => {
    t.timeout(300_000)
    const runWith = async (id: string, replace: string) => {
      const mutant = {
        id,
        file: 'src/server/limits.ts',
        find: 'packet: transaction + unit,',
        replace,
        rules: ['BROADCAST-91'],
      }
      return conformPeer(await mutatedServer(t, mutant), '--only', 'long multi')
    }
    t.is((await runWith('short-packets', 'packet: 20000,')).code, 1)
    t.regex(
      (await runWith('short-frames', 'packet: 20000, ...{ frame: 10000 },')).text,
      /1 case skipped: the case is too large/,
    )
  },
)
