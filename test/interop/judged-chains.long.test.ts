/** Which certificates Java accepts: `test/server/io/tls/judged-chains.test.ts` holds this server to the same table. */
// runner: alone
import { existsSync } from 'node:fs'
import test from 'ava'
import { temporaryFolder } from '../support/folders.js'
import { judgedChains } from '../support/judged-chains.js'
import { judgedDetails } from '../support/judged-details.js'
import { namedHosts } from '../support/named-hosts.js'
import { apacheClassPath, isApacheInstalled } from './apache.js'
import { run } from './stock.js'
import { ifInstalled, skipMissing } from '../support/skips.js'
import { findProgram } from '../support/find-program.js'

const java = findProgram('java')
if (!existsSync(java)) skipMissing('Java’s trust stores', 'JDK')
else
  test('TLS-23, TLS-24, TLS-25: Java accepts what the table says', async (t) => {
    const folder = temporaryFolder(t)
    const sides = ['client', 'server'] as const
    const chains = [...judgedChains(folder), ...judgedDetails(folder)]
    const asked = chains.flatMap((chain) => sides.map((side) => ({ side, ...chain })))
    const { output } = await run(
      java,
      ['test/interop/TrustedByJava.java'],
      asked.map(({ side, trusted, shown }) => `${side} ${trusted} ${shown}`),
    )
    const verdicts = output.trim().split('\n')
    t.is(verdicts.length, asked.length, output)
    for (const [at, { side, name, accepted }] of asked.entries())
      t.is(verdicts[at] === 'accepted', accepted.includes(side), `${name}, from a ${side}: ${verdicts[at]}`)
  })

const withApache = ifInstalled(isApacheInstalled, 'zookeeper', test)

withApache('TLS-27: Apache’s verifier accepts the hosts that the table says', async (t) => {
  const folder = temporaryFolder(t)
  const asked = namedHosts(folder)
  const { output } = await run(
    java,
    ['-cp', apacheClassPath, 'test/interop/NamedByApache.java'],
    asked.map(({ host, file }) => `${host} ${file}`),
  )
  const verdicts = output.split('\n').filter((line) => /^(accepted|refused)/.test(line))
  t.is(verdicts.length, asked.length, output)
  for (const [at, { about, fits }] of asked.entries())
    t.is(verdicts[at] === 'accepted', fits, `${about}: ${verdicts[at]}`)
})
