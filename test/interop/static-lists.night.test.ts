/** Operators restart real servers with other lists: what docs/changing-members.md warns of happens to Apache's and to zoospec's. */
import { setTimeout as sleep } from 'node:timers/promises'
import test from 'ava'
import type { OperatorStep } from '../../spec/reconfiguration/procedure.js'
import { openAcl } from '../../spec/vocabulary/index.js'
import { readProcedure } from '../../src/check/models/lists/read-procedure.js'
import { connectClient } from '../../src/client/io/client-socket.js'
import { shipped } from '../support/procedures.js'
import { isApacheInstalled } from './apache.js'
import { type Kind, MixedEnsemble } from './mixed-ensemble.js'
import { ifInstalled } from '../support/skips.js'
import { until as waitUntil } from '../support/until.js'

const create = async (port: number, path: string): Promise<number> => {
  const client = await connectClient({ port, timeOut: 10_000 })
  const { err } = await client.request({ op: 'create', path, data: null, acl: openAcl, flags: 0 })
  await client.close()
  return err
}

/** After a `sync`, so that a follower isn't behind. */
const exists = async (port: number, path: string): Promise<boolean> => {
  const client = await connectClient({ port, timeOut: 10_000 })
  await client.request({ op: 'sync', path })
  const { err } = await client.request({ op: 'exists', path, watch: false })
  await client.close()
  return err === 0
}

/** What an operator waits for. */
async function sees(ensemble: MixedEnsemble, { until, servers }: Extract<OperatorStep, { do: 'wait' }>) {
  const modes = await Promise.all(servers.map((sid) => ensemble.mode(sid)))
  return !modes.includes(undefined) && (until === 'serve' || modes.some((mode) => mode !== 'follower'))
}

// Advice: Start the server that has the data first, and then one empty server at a time.
async function follow(ensemble: MixedEnsemble, step: OperatorStep): Promise<void> {
  if (step.do === 'wait') while (!(await sees(ensemble, step))) await sleep(100)
  for (const sid of step.servers) {
    if (step.do === 'stop') await ensemble.kill(sid)
    if (step.do === 'start') ensemble.start(sid, { list: step.list.participants })
    if (step.do === 'wipe') ensemble.wipe(sid)
  }
}

for (const kind of ['apache', 'zoospec'] as const satisfies readonly Kind[]) {
  const run = ifInstalled(kind !== 'apache' || isApacheInstalled, 'zookeeper', test.serial)

  run(
    `HISTORY-22: ${kind} ${kind === 'apache' ? 'loses' : 'keeps'} its data when one server becomes three at once`,
    async (t) => {
      t.timeout(180_000)
      const ensemble = await MixedEnsemble.of([kind, kind, kind])
      t.teardown(() => ensemble.stop())
      ensemble.start(1, { list: [1] })
      while ((await ensemble.mode(1)) !== 'standalone') await sleep(100)
      t.is(await create(ensemble.clientPort(1), '/precious'), 0)
      t.true(await exists(ensemble.clientPort(1), '/precious'))
      await ensemble.kill(1)
      // Server 1 needs a little longer than the empty ones.
      for (const sid of [2, 3]) ensemble.start(sid)
      await ensemble.untilServing(2, 3)
      ensemble.start(1)
      if (kind === 'zoospec') {
        await waitUntil('server 1 explains its refusal', () => ensemble.output(1).includes('HISTORY-22'))
        for (const sid of [2, 3]) await ensemble.kill(sid)
        for (const sid of [2, 3]) ensemble.wipe(sid)
        for (const sid of [2, 3]) {
          ensemble.start(sid)
          await ensemble.untilServing(1, sid)
        }
      }
      await ensemble.untilServing(1, 2, 3)
      for (const sid of [1, 2, 3])
        t.is(await exists(ensemble.clientPort(sid), '/precious'), kind === 'zoospec')
    },
  )

  run(
    `RECONFIGURATION-82: ${kind} has ${kind === 'apache' ? 'two ensembles' : 'one ensemble'} when a server is replaced that still runs`,
    async (t) => {
      t.timeout(180_000)
      const ensemble = await MixedEnsemble.of([kind, kind, kind, kind])
      t.teardown(() => ensemble.stop())
      for (const sid of [2, 3]) ensemble.start(sid, { list: [1, 2, 3] })
      t.is(await ensemble.untilServing(2, 3), 3)
      ensemble.start(1, { list: [1, 2, 3] })
      await ensemble.untilServing(1, 2, 3)
      ensemble.start(4, { list: [1, 2, 4] })
      await ensemble.kill(1)
      ensemble.start(1, { list: [1, 2, 4] })
      if (kind === 'zoospec') {
        await waitUntil('server 1 explains why it waits', () => ensemble.output(1).includes('HISTORY-31'))
        return t.deepEqual(await Promise.all([1, 4].map((sid) => ensemble.mode(sid))), [undefined, undefined])
      }
      const other = await ensemble.untilServing(1, 4)
      t.is(await ensemble.untilServing(2, 3), 3)
      t.is(await create(ensemble.clientPort(3), '/written-here'), 0)
      t.is(await create(ensemble.clientPort(other), '/written-there'), 0)
      t.false(await exists(ensemble.clientPort(other), '/written-here'))
      t.false(await exists(ensemble.clientPort(3), '/written-there'))
    },
  )

  for (const name of ['one-to-three', 'three-to-five', 'replace-a-server', 'replace-a-disk', 'five-to-three'])
    run(`RECONFIGURATION-50: ${kind} keeps its data by the procedure ${name}`, async (t) => {
      t.timeout(180_000)
      const { members: first, steps } = readProcedure(shipped(name), name)
      const members = first.participants
      const ensemble = await MixedEnsemble.of([kind, kind, kind, kind, kind])
      t.teardown(() => ensemble.stop())
      for (const sid of members) ensemble.start(sid, { list: members })
      await follow(ensemble, { do: 'wait', until: 'have a leader', servers: members, text: '' })
      t.is(await create(ensemble.clientPort(1), '/precious'), 0)
      const running = new Set(members)
      for (const step of steps) {
        await follow(ensemble, step)
        for (const sid of step.servers)
          if (step.do === 'stop') running.delete(sid)
          else if (step.do === 'start') running.add(sid)
      }
      await follow(ensemble, { do: 'wait', until: 'have a leader', servers: [...running], text: '' })
      for (const sid of running) t.true(await exists(ensemble.clientPort(sid), '/precious'), `server ${sid}`)
    })
}
