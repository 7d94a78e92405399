/** What a leader and its observer tell monitoring tools, on zoospec and on Apache ZooKeeper: the same names, and the same figures. */
import { readFileSync } from 'node:fs'
import { setTimeout } from 'node:timers/promises'
import test from 'ava'
import { openAcl } from '../../spec/vocabulary/index.js'
import { connectClient } from '../../src/client/io/client-socket.js'
import { ask } from '../../src/base/io/four-letter-words.js'
import { absentMetrics } from './absent-metrics.js'
import { isApacheInstalled } from './apache.js'
import { type Kind, MixedEnsemble } from './mixed-ensemble.js'
import { skipMissing } from '../support/skips.js'

/** Figures of `mntr` that don't depend on time, load or the machine. */
const figures = [
  'server_state',
  'peer_state',
  'observer_master_id',
  'quorum_size',
  'learners',
  'synced_followers',
  'synced_observers',
  'synced_non_voting_followers',
  'pending_syncs',
]
/** The section on the metrics that only zoospec has. */
const waits = /## Waits.+?\n#+ /s.exec(readFileSync('docs/running.md', 'utf8'))![0]

/** The metric of a line of `mntr`: without the figure's prefix, and without the server or namespace that it is for. */
const metricOf = (line: string): string =>
  line
    .replace(/^zk_((avg|min|max|cnt|sum|p\d+)_)?/, '')
    .replace(
      /^\w+_(ack_latency|connection_(?:wait_time|evictions)|learner_handler_qp_\w+|(read|write)_per_namespace)$/,
      '$1',
    )

const without = (
  lines: ReadonlyMap<string, string>,
  others: ReadonlyMap<string, string>,
): readonly string[] => {
  const known = new Set([...others.keys()].map(metricOf))
  return [...new Set([...lines.keys()].map(metricOf))].filter((metric) => !known.has(metric))
}

interface MonitoringData {
  readonly metrics: ReadonlyMap<string, string>
  readonly labels: readonly string[]
  readonly configuration: readonly string[]
  readonly proposals: readonly number[]
}

/** The metrics of the leader, server 1, and the observer, server 2, after a session and a creation. */
async function tell(kind: Kind): Promise<readonly MonitoringData[]> {
  // Without that setting, Apache's server refuses an ensemble with a single voter.
  const ensemble = await MixedEnsemble.of([kind, kind], ['standaloneEnabled=false'], [2])
  try {
    ensemble.startAll()
    await ensemble.untilServing(1, 2)
    const client = await connectClient({ port: ensemble.clientPort(1), timeOut: 10_000 })
    await client.request({ op: 'create', path: '/app', data: Buffer.alloc(100), acl: openAcl, flags: 0 })
    // The observer learns of the creation later.
    while (new Set(await Promise.all(ensemble.sids.map((sid) => zxidOf(ensemble.clientPort(sid))))).size > 1)
      await setTimeout(20)
    const datas = await Promise.all(ensemble.sids.map((sid) => toldBy(ensemble.clientPort(sid))))
    await client.close()
    return datas
  } finally {
    await ensemble.stop()
  }
}

const zxidOf = async (port: number) => /^Zxid: .*$/m.exec(await ask(port, 'srvr'))?.[0]

async function toldBy(port: number): Promise<MonitoringData> {
  const lines = async (word: string) => (await ask(port, word)).split('\n')
  const summary = await lines('srvr')
  const [, sizes = ''] = /^Proposal.*: (.*)$/.exec(summary.at(-2) ?? '') ?? []
  return {
    metrics: new Map((await lines('mntr')).map((line) => line.split('\t') as [string, string])),
    labels: summary.map((line) => line.replace(/:.*/, '')),
    configuration: (await lines('conf')).map((line) => line.replace(/=.*/, '')),
    proposals: sizes === '' ? [] : sizes.split('/').map(Number),
  }
}

const name = 'mntr, srvr and conf of a leader and of an observer are those of Apache ZooKeeper'
if (!isApacheInstalled) skipMissing(name, 'zookeeper')
else
  test(name, async (t) => {
    t.timeout(240_000)
    const [ours, apaches] = [await tell('zoospec'), await tell('apache')]
    ours.forEach((our, at) => {
      const apache = apaches[at]!
      for (const figure of figures)
        t.is(our.metrics.get(`zk_${figure}`), apache.metrics.get(`zk_${figure}`), figure)
      t.deepEqual(
        without(our.metrics, apache.metrics).filter((metric) => !waits.includes(`\`${metric}\``)),
        [],
        'no name that Apache does not have, unless the docs say so',
      )
      t.deepEqual(
        without(apache.metrics, our.metrics).filter((metric) => !absentMetrics.includes(metric)),
        [],
        'each name that Apache has, or a reason',
      )
      t.deepEqual(our.labels, apache.labels)
      t.deepEqual(our.configuration, apache.configuration)
      t.deepEqual(our.proposals, apache.proposals)
    })
  })
