/** A failure that the baseline lacks fails the run, and the suite's own timing moves none. */
// runner: large
import test, { type ExecutionContext } from 'ava'
import { EventType } from '../../../spec/vocabulary/index.js'
import { parseCases } from '../../../src/conform/suite/case-file.js'
import { runSuite } from '../../../src/conform/suite/run/run-suite.js'
import { type Faults, startFaultyServer } from '../../support/faulty-server.js'
import { temporaryFile } from '../../support/folders.js'
import { runConform } from '../suite/run-conform.js'

async function start(t: ExecutionContext, faults: Faults): Promise<number> {
  t.timeout(120_000)
  const server = await startFaultyServer(faults)
  t.teardown(() => server.stop())
  return server.port
}

async function codesOf(t: ExecutionContext, faults: Faults, bodies: readonly string[]) {
  const cases = parseCases(bodies.map((body, at) => `# TREE-41: case ${at}\n${body}\n`).join(''), 'own.txt')
  const address = { host: '127.0.0.1', port: await start(t, faults) }
  const { results } = await runSuite(address, cases, { replyTimeout: 60_000 })
  return results.map(({ deviation }) => deviation?.code)
}

test.serial('a known failure that hits another case once fails the run, until it is waived', async (t) => {
  let [path, left] = ['/one', Infinity]
  const port = await start(t, {
    alter: (frame, op) =>
      void (op === 'create' && frame.includes(path) && left-- > 0 && frame.writeInt32BE(-101, 12)),
  })
  const cases = temporaryFile(
    t,
    'own.txt',
    '# TREE-41: one\na: create /one\n# TREE-41: two\na: create /two\n',
  )
  const conform = (...args: string[]) =>
    runConform(`${port}`, '--case', cases, '--reply-timeout', '60', ...args)
  const file = temporaryFile(t, 'baseline.json', (await conform('--json')).text)
  ;[path, left] = ['/two', 1]
  const { code, text } = await conform('--baseline', file)
  t.is(code, 1)
  left = 1
  const waivers = temporaryFile(t, 'waivers.txt', /to waive (.*)/.exec(text)![1]!)
  t.is((await conform('--baseline', file, '--waive', waivers)).code, 0)
})

/** Each `setData` answers with the zxid before its own, which another case's write would make look new. */
const reusing: Faults = {
  alter: (frame, op) => void (op === 'setData' && frame.writeBigInt64BE(frame.readBigInt64BE(4) - 1n, 4)),
}

test.serial('SERVICE-20: no case hides the reused zxid of another', async (t) => {
  const writing = 'a: create /x\na: setData /x data=1'
  const bodies = [writing, `${writing}\nwait 1`].flatMap((body) => Array<string>(12).fill(body))
  t.deepEqual(new Set(await codesOf(t, reusing, bodies)), new Set(['zxid-reused write']))
})

test.serial('the code of a missing notification names the kind of watch', async (t) => {
  const faults: Faults = {
    drops: (frame, op) => op === 'notification' && frame.readInt32BE(16) === EventType.NodeDeleted,
  }
  const bodies = ['getData', 'getChildren'].map((op) => `a: create /x\na: ${op} /x watch\nb: delete /x`)
  t.deepEqual(await codesOf(t, faults, bodies), [
    'notification-missing NodeDeleted data',
    'notification-missing NodeDeleted child',
  ])
})
