/** What operators meet when a `reconfig` is interrupted, or a server has missed one. */
// runner: alone
import { existsSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import test, { type ExecutionContext } from 'ava'
import { ask } from '../../src/base/io/four-letter-words.js'
import { runCli } from '../support/cli.js'
import { ifInstalled } from '../support/skips.js'
import { until } from '../support/until.js'
import { isApacheInstalled } from './apache.js'
import { ChangingEnsemble } from './changing-ensemble.js'
import type { Kind } from './mixed-ensemble.js'

const withApache = ifInstalled(isApacheInstalled, 'zookeeper', test.serial)
const pendingFile = ({ folder }: ChangingEnsemble, sid: number) =>
  join(folder, String(sid), 'zoo.cfg.dynamic.next')

/** Server 1 is the only voter, and server 2 follows it. */
async function beforeGrowth(t: ExecutionContext, ...others: Kind[]): Promise<ChangingEnsemble> {
  t.timeout(180_000)
  const ensemble = await ChangingEnsemble.of(['zoospec', 'zoospec', ...others])
  t.teardown(() => ensemble.stop())
  ensemble.start(1, [1])
  await ensemble.untilServing(1)
  ensemble.start(2, [1, 2])
  await ensemble.untilServing(1, 2)
  return ensemble
}

/** Server 2 dies before it hears of a change that needs its vote. */
async function interrupt(ensemble: ChangingEnsemble, vote: readonly number[]): Promise<void> {
  const send = await ensemble.prepare(1, { vote })
  ensemble.pause(2)
  const answer = send().catch(() => {})
  await until('the change is pending', () => existsSync(pendingFile(ensemble, 1)))
  await ensemble.kill(2)
  await answer
}

test.serial('RECONFIGURATION-36: status and the log name a missing joiner, which restarts', async (t) => {
  const ensemble = await beforeGrowth(t)
  await interrupt(ensemble, [2])
  await until('the warning', () => ensemble.outputOf(1).includes('no leader for'))
  t.regex(
    ensemble.outputOf(1),
    /the pending list 1, 2 in \S+ensemble\.next and \S+zoo\.cfg\.dynamic\.next; no message from 2/,
  )
  const status = (...flags: string[]) => runCli(['status', String(ensemble.clientPort(1)), ...flags]).stdout
  t.is(status(), 'no quorum\n')
  t.is(
    status('--details'),
    'no quorum\nReconfig: a leader needs quorums of the voters 1 and of the pending list 1, 2; no message from 2\n',
  )
  ensemble.start(2)
  await ensemble.untilServing(1, 2)
  t.true((await ensemble.configurationOf(2)).includes(ensemble.line(2)))
})

test.serial(
  'the survivor of a lost majority serves without its pending list, and conf shows it growing',
  async (t) => {
    const ensemble = await beforeGrowth(t, 'zoospec')
    await interrupt(ensemble, [2])
    await ensemble.kill(1)
    writeFileSync(join(ensemble.folder, '1/data/ensemble.override'), '')
    ensemble.start(1, [1])
    await ensemble.untilServing(1)
    ensemble.start(3, [1, 3])
    await ensemble.reconfig(1, { vote: [3] })
    t.deepEqual((await ask(ensemble.clientPort(1), 'conf')).match(/^server\.\d/gm), ['server.1', 'server.3'])
  },
)

withApache('RECONFIGURATION-47: Apache’s observer completes its own promotion', async (t) => {
  const ensemble = await beforeGrowth(t, 'apache')
  ensemble.start(3, [1, 3])
  await ensemble.untilServing(1, 3)
  await ensemble.reconfig(1, { observe: [3] })
  await until('it observes', async () => (await ensemble.mode(3)) === 'observer')
  await interrupt(ensemble, [2, 3])
  await until('it votes', async () => /follower|leader/.test((await ensemble.mode(3)) ?? ''))
  await ensemble.untilServing(1, 3)
  t.true((await ensemble.configurationOf(1)).includes(ensemble.line(3)))
})

for (const kind of ['zoospec', 'apache'] as const)
  withApache(`RECONFIGURATION-46: a server of ${kind} that has missed two changes returns`, async (t) => {
    const ensemble = await beforeGrowth(t, kind)
    ensemble.start(3, [1, 3])
    await ensemble.reconfig(1, { vote: [2, 3] })
    await until('3 is a member', async () =>
      (await ensemble.configurationOf(3).catch((): string[] => [])).includes(ensemble.line(3)),
    )
    await ensemble.kill(3)
    await ensemble.reconfig(1, { leave: [3] })
    await ensemble.reconfig(1, { vote: [3] })
    await ensemble.kill(2)
    ensemble.start(3)
    t.is(await ensemble.untilServing(1, 3), 1, 'its vote is needed')
    ensemble.start(2)
    await ensemble.untilServing(1, 2, 3)
    await ensemble.kill(3)
    ensemble.start(3, [1, 2, 3], { reconfigEnabled: false })
    await t.notThrowsAsync(ensemble.untilServing(1, 2, 3), 'without reconfigEnabled')
  })
