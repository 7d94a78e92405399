/** Compares every scenario of the ensemble with the spec's machines. `--update` or UPDATE=1 rewrites the recorded output. */
// runner: computes
import { readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import test from 'ava'
import { send } from '../../../spec/broadcast/effects.js'
import type { FollowerContext, FollowerEvent } from '../../../spec/broadcast/follower-actions.js'
import { named } from '../../../spec/notation/named.js'
import { defineVariant, provide } from '../../../spec/variants/index.js'
import { variantFile } from '../../../tools/checkout.js'
import { runEnsembleScenario } from '../../support/scenario/played.js'
import { loadVariant } from '../../../src/check/io/variant-file.js'
import { findRoot } from '../../../src/base/io/read-rules.js'
import { parseScenario, formatScenario } from '../../../src/compare/scenario/scenario-file.js'
import { firstDifference } from '../../support/scenario/run-scenario.js'
import { inGate } from '../../support/skips.js'

const folderOf = (subsystem: string) => join(findRoot(), 'spec', subsystem, 'scenarios')
const isUpdate = process.argv.includes('--update') || process.env.UPDATE === '1'

const files = ['ensemble', 'reconfiguration', 'restoration'].flatMap((subsystem) =>
  readdirSync(folderOf(subsystem))
    .filter((name) => name.endsWith('.txt'))
    .map((file) => ({ subsystem, file })),
)

for (const { subsystem, file } of files) {
  test(`${subsystem}/${file}: the machines have the recorded output, and all invariants hold`, (t) => {
    const path = join(folderOf(subsystem), file)
    const scenario = parseScenario(readFileSync(path, 'utf8'))
    const followed = runEnsembleScenario(scenario, file)
    if (isUpdate) writeFileSync(path, formatScenario(scenario, followed))
    t.is(isUpdate ? undefined : firstDifference(scenario, followed), undefined)
    t.deepEqual(
      followed.flat().filter((line) => line.startsWith('  broken: ')),
      [],
    )
  })
}

const run = (text: string) => runEnsembleScenario(parseScenario(text), 'some.txt')

test('a difference to the recorded output of an ensemble is shown', (t) => {
  const scenario = parseScenario('servers 1\n----\n\nelect 1 by 1\n----\nserver 1 leads\n')
  const difference = firstDifference(scenario, runEnsembleScenario(scenario, 'some.txt'))
  t.regex(
    difference ?? '',
    /line 4:\n.*elect 1 by 1\nrecorded:\n- server 1 leads\nnow:\n\+ server 1 elects itself/s,
  )
})

test('an unknown command is reported with its file and line', (t) => {
  t.throws(() => run('servers 2\n----\n\nelect 2 by 1 2\nelects 2\n----\n'), {
    message: 'some.txt: line 5: "elects 2" is not a command of ensemble scenarios',
  })
  t.throws(() => run('servers 1\n----\n\nelect 1 by 1\nobservers 1\n----\n'), {
    message: 'some.txt: line 5: this command configures the ensemble; move it before the first step',
  })
})

test('an impossible command is reported with the possible ones', (t) => {
  t.throws(() => run('servers 2\n----\n\nelect 2 by 1 2\ndeliver 2 to 1\n----\n'), {
    message:
      'some.txt: line 5: "deliver 2 to 1" is not enabled in this state; enabled commands: deliver 1 to 2, crash 1, crash 2, cut 1 2, silence 1, silence 2',
  })
})

test('a violated invariant is shown below its step', async (t) => {
  const variant = await loadVariant(join(findRoot(), variantFile('zookeeper-4925')))
  const scenario = parseScenario(readFileSync(join(folderOf('ensemble'), 'committed-log.txt'), 'utf8'))
  const lines = runEnsembleScenario(scenario, 'committed-log.txt', variant).flat()
  t.true(lines.some((line) => line.startsWith('  broken: BROADCAST-76: it serves ')))
})

inGate(test)(
  'BROADCAST-41: a committed write is lost if a learner that starts over reports its own currentEpoch',
  (t) => {
    const ackEpoch = named<FollowerContext, FollowerEvent>().does((follower) =>
      send(follower, follower.leader, {
        type: 'ACKEPOCH',
        currentEpoch: follower.disk.currentEpoch,
        lastZxid: follower.startsOver ? 0 : follower.database.lastProcessed,
      }),
    )
    const machines = { follower: provide({ actions: { ackEpoch } }) }
    const variant = defineVariant({
      id: 'own-epoch',
      title: 'its own epoch',
      forbidden: [],
      bounds: {},
      machines,
    })
    const file = 'empty-learner-is-ahead.txt'
    const scenario = parseScenario(readFileSync(join(folderOf('ensemble'), file), 'utf8'))
    const lines = runEnsembleScenario(scenario, file, variant).flat()
    t.true(lines.some((line) => line.startsWith('  broken: BROADCAST-71: server 7 leads epoch 4 without')))
  },
)
