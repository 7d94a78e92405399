/** What an injected fault explains is no failure of the client. The same symptom without the fault is one. */
// runner: alone, large
import test from 'ava'
import { ErrorCode } from '../../../spec/vocabulary/index.js'
import { connectClient } from '../../../src/client/io/client-socket.js'
import type { Client } from '../../../src/client/recording-client.js'
import { getData } from '../../../src/conform/client/calls.js'
import type { ClientCase } from '../../../src/conform/client/client-case.js'
import { ClientStage } from '../../../src/conform/client/client-stage.js'
import type { FaultProxy } from '../../../src/conform/client/io/fault-proxy.js'
import { Watches } from '../../../src/conform/client/oracle/watches.js'
import { runClientCase } from '../../../src/conform/client/run-client-case.js'
import { sessionTimeout } from '../../../src/conform/client/server-values.js'
import { onPosix } from '../../support/skips.js'
import { waitFor } from '../../support/until.js'

const options = { command: 'cat >/dev/null', replyTimeout: 15_000 }

type SessionEnd = (parts: { proxy: FaultProxy; stage: ClientStage; client: Client }) => unknown

/** Acts as a client that sets a watch on its second connection, and reports Expired a timeout later. The suite has cut the first one. */
async function giveUp(stage: ClientStage, end: SessionEnd): Promise<void> {
  // The test needs no timing, so a stall must not repeat it.
  const finish = stage.finishMeasuring.bind(stage)
  stage.finishMeasuring = () => Math.min(finish(), 0)
  const proxy = await stage.proxy()
  await (await stage.other()).create('/a', 'one')
  stage.launch(proxy)
  const { port } = proxy
  const { sessionId, passwd } = await connectClient({ port })
  proxy.cut()
  const client = await connectClient({ port, sessionId, passwd })
  const id = stage.adapter.call(getData('/a', true))
  await client.request({ op: 'getData', path: '/a', watch: true })
  const [at, date] = [performance.now(), Date.now()]
  stage.adapter.told.push({ type: 'answer', id, answer: { type: 'result', result: 'one' }, at, date })
  await end({ proxy, stage, client })
  await waitFor(() => stage.latest.endedAt !== undefined)
  stage.adapter.told.push({ type: 'state', state: 'Expired', at: at + sessionTimeout, date })
}

const endings: readonly (readonly [when: string, end: SessionEnd, outcome: string, isAlive: boolean])[] = [
  ['after a cut', ({ proxy }) => proxy.cut(), 'skipped', false],
  ['after a restart', ({ stage }) => stage.restart(), 'skipped', false],
  ['on a healthy connection', ({ client }) => client.destroy(), 'failed', true],
]

for (const [when, end, outcome, isAlive] of endings)
  onPosix(test.serial)(`a case is ${outcome} if its client gives up the session ${when}`, async (t) => {
    const run: ClientCase['run'] = async (stage) => {
      await giveUp(stage, end)
      t.like(new Watches(stage.history()).all, [{ isAlive }])
      stage.deviates('CLIENT-66', 'no-reconnect', 'the client stays away', [])
    }
    const { result } = await runClientCase({ name: 'a case', rules: ['CLIENT-66'], file: '', run }, options)
    t.like(result, { outcome })
    t.is(result.deviation?.code, outcome === 'failed' ? 'no-reconnect' : undefined)
  })

/** Starts a case with an adapter whose calls fail with these errors, and then runs its script. */
async function startWith(errors: readonly number[], run?: ClientCase['run']): Promise<void> {
  const answers = errors.map((error, at) => `read call; echo '${JSON.stringify({ id: at + 1, error })}'`)
  const stage = new ClientStage({ ...options, command: [...answers, options.command].join('; ') })
  try {
    await stage.start(await stage.proxy())
    await run?.(stage)
  } finally {
    stage.finishMeasuring()
    await stage.clear()
  }
}

onPosix(test.serial)('a create may find its znode only if the suite has repeated it', async (t) => {
  await t.notThrowsAsync(startWith([ErrorCode.ConnectionLoss, ErrorCode.NodeExists]))
  await t.throwsAsync(startWith([ErrorCode.NodeExists]), { message: /create fails/ })
})

for (const name of ['ConnectionLoss', 'OperationTimeout'] as const)
  onPosix(test.serial)(
    `a call that fails with ${name} is repeated, unless the server is healthy`,
    async (t) => {
      const started = [ErrorCode[name], ErrorCode.NodeExists]
      await t.notThrowsAsync(startWith(started))
      await t.throwsAsync(
        startWith([...started, ErrorCode[name]], (stage) => stage.perform('CLIENT-66', getData('/a'))),
        { message: new RegExp(`fails with ${name} on a healthy server`) },
      )
    },
  )
