/** Keys for ticks and sessions. */
import { CreateMode, type Request } from '../../../spec/vocabulary/index.js'
import { offeredKeys } from '../../../src/server/config/config.js'
import { Replicas } from '../../support/replicas.js'
import { configOf, create, type Effects, run } from './keyed-server.js'

/** The number of a leader's transactions for a new session and its requests. */
function transactionsOf(lines: readonly string[], ...requests: Request[]): number {
  const replicas = new Replicas(0, configOf(lines))
  replicas.connect(1, 1)
  replicas.server(1).send(1, 1, ...requests)
  return replicas.leader.core.context.parts.replication.proposedCount
}

export const sessionKeys: Effects = {
  async tickTime(t) {
    const { client } = await run(t, ['tickTime=16000'])
    t.is(client.response?.timeOut, 32_000)
  },
  async initLimit(t) {
    t.true(offeredKeys.find(({ key }) => key === 'initLimit')!.about.endsWith('for ensembles.'))
  },
  async syncLimit(t) {
    t.true(offeredKeys.find(({ key }) => key === 'syncLimit')!.about.endsWith('for ensembles.'))
  },
  async minSessionTimeout(t) {
    const { client } = await run(t, ['minSessionTimeout=35000'])
    t.is(client.response?.timeOut, 35_000)
  },
  async maxSessionTimeout(t) {
    const { client } = await run(t, ['maxSessionTimeout=7000'])
    t.is(client.response?.timeOut, 7000)
  },
  async localSessionsEnabled(t) {
    t.is(transactionsOf([]), 1)
    t.is(transactionsOf(['localSessionsEnabled=true']), 0)
  },
  async localSessionsUpgradingEnabled(t) {
    const lines = ['localSessionsEnabled=true']
    const ephemeral = create('/e', CreateMode.ephemeral)
    t.is(transactionsOf(lines, ephemeral), 1)
    t.is(transactionsOf([...lines, 'localSessionsUpgradingEnabled=true'], ephemeral), 2)
  },
}
