/** The answers of whole ensembles, Apache's and ours, to good and bad `reconfig` requests. */
// runner: alone
import { networkInterfaces } from 'node:os'
import test, { type ExecutionContext } from 'ava'
import { ErrorCode } from '../../spec/vocabulary/index.js'
import { connectClient } from '../../src/client/io/client-socket.js'
import { freeMembers } from '../../src/base/io/ensemble-processes.js'
import { type ReconfigCase, reconfigOf, requests, requestsToOne } from '../support/reconfig-requests.js'
import { isApacheInstalled } from './apache.js'
import { type Kind, MixedEnsemble } from './mixed-ensemble.js'
import { ifInstalled, skipUnless } from '../support/skips.js'

const outside = Object.values(networkInterfaces())
  .flat()
  .find((each) => each?.family === 'IPv4' && !each.internal)?.address

/** The client may not change the configuration, so nothing is ever activated. */
async function runs(
  t: ExecutionContext,
  kinds: readonly Kind[],
  settings: readonly string[],
  all: readonly ReconfigCase[],
): Promise<void> {
  const ensemble = await MixedEnsemble.of(kinds, ['reconfigEnabled=true', ...settings])
  t.teardown(() => ensemble.stop())
  ensemble.startAll()
  const leader = await ensemble.untilServing(...ensemble.sids)
  const client = await connectClient({ port: ensemble.clientPort(1) })
  const isOurs = kinds[leader - 1] === 'zoospec'
  const { result } = await client.request({ op: 'getData', path: '/zookeeper/config', watch: false })
  const text = Buffer.from((result as { readonly data: Uint8Array }).data).toString()
  const members = [...text.matchAll(/^server\.\d=127\.0\.0\.1:(\d+):(\d+)/gm)]
  const others = (await freeMembers(4)).map(({ quorum, election }) => ['', quorum, election])
  const at = (sid: number, host = '127.0.0.1'): string => {
    const [, quorum, election] = members[sid - 1] ?? others[sid - 1]!
    return `${host}:${quorum}:${election}`
  }
  const names = new Map(Object.entries(ErrorCode).map(([name, code]) => [code as number, name]))
  for (const { title, ask, apache, ours = apache } of all) {
    const { err } = await client.request(reconfigOf(ask({ at, outside: outside! })))
    t.is(names.get(err), isOurs ? ours : apache, title)
  }
  await client.close()
}

const title = 'RECONFIGURATION-10 to RECONFIGURATION-15: good and bad requests'
const ensembles: readonly (readonly Kind[])[] = [
  ['zoospec', 'zoospec'],
  ['apache', 'apache'],
  ['apache', 'zoospec'],
  ['zoospec', 'apache'],
  ['zoospec'],
  ['apache'],
]
const withNetwork = skipUnless(outside !== undefined, 'this machine has only a loopback address', test.serial)
for (const kinds of ensembles)
  ifInstalled(
    isApacheInstalled,
    'zookeeper',
    withNetwork,
  )(`${title} to ${kinds.join(' and ')}`, async (t) => {
    t.timeout(60_000)
    if (kinds.length > 1) await runs(t, kinds, [], requests)
    else await runs(t, kinds, ['standaloneEnabled=false'], requestsToOne)
  })
