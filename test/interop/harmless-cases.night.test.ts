/** Without `--destructive`, the suite harms no ensemble of Apache ZooKeeper, through its leader or through a follower. */
import test, { type ExecutionContext } from 'ava'
import { statusOf } from '../../src/base/io/four-letter-words.js'
import { LaunchedTarget } from '../../src/conform/io/launched-target.js'
import { askWithin } from '../../src/conform/suite/ask-within.js'
import { type Case, serverActionsOf, serversOf } from '../../src/conform/suite/case.js'
import { readCases } from '../../src/conform/suite/io/read-cases.js'
import { runRandomPrograms } from '../../src/conform/suite/random-programs.js'
import { connect, connectWhenReady, disconnect } from '../../src/conform/suite/suite-sessions.js'
import { superDigest } from '../../src/conform/suite/target/configured.js'
import type { Address } from '../../src/conform/suite/target/target.js'
import { withTarget } from '../support/with-target.js'
import type { ProgramRunner } from '../../src/conform/suite/random-programs.js'
import { succeeds } from '../../src/conform/suite/with-limit.js'
import { seed } from '../support/runs.js'
import { ifInstalled } from '../support/skips.js'
import { apacheCommand, apacheRelease, isApacheInstalled } from './apache.js'

const replyTimeout = 15_000
const checkInterval = 300
const settings = ['tickTime=500', 'syncLimit=20', 'enforceQuota=true']
const superUser = `DigestAuthenticationProvider.superDigest=${superDigest}`
const unmarked = readCases().filter(
  (each) => each.destructive === undefined && serverActionsOf(each).length === 0,
)

/** Three servers, and what shows that they are unharmed. */
class Ensemble {
  private epoch: bigint | undefined

  private constructor(private readonly target: LaunchedTarget) {}

  static async launch(t: ExecutionContext): Promise<Ensemble> {
    const command = apacheCommand(`-Dznode.container.checkIntervalMs=${checkInterval}`)
    const target = await LaunchedTarget.launch(command, 3, [...settings, superUser])
    t.teardown(() => target.remove())
    const ensemble = new Ensemble(target)
    await ensemble.untilServing()
    return ensemble
  }

  /** The first server in this role, or all of them. */
  async addressesOf(role: Role): Promise<readonly Address[]> {
    const { addresses } = this.target
    if (role === 'all servers') return addresses
    const modes = await Promise.all(addresses.map(async ({ port }) => (await statusOf(port))?.mode))
    return [addresses[modes.indexOf(role)]!]
  }

  /** Whether each server creates a session and commits its write, without an election since the start. */
  isUnharmed(): Promise<boolean> {
    return succeeds(Promise.all(this.target.addresses.map((each) => this.write(each))))
  }

  /** Whether the servers start again on their data. */
  async survivesRestart(): Promise<boolean> {
    const all = this.target.addresses.map((_, at) => at + 1)
    await Promise.all(all.map(this.target.kill))
    const started = Promise.all(all.map(this.target.start)).then(() => this.untilServing())
    return (await succeeds(started)) && this.isUnharmed()
  }

  async renew(): Promise<void> {
    await this.target.renew()
    await this.untilServing()
  }

  private async untilServing(): Promise<void> {
    this.epoch = undefined
    for (const each of this.target.addresses) await disconnect(await connectWhenReady(each, { replyTimeout }))
    await this.write(this.target.addresses[0]!)
  }

  private async write(address: Address): Promise<void> {
    const client = await connect(address, undefined, replyTimeout)
    const request = { op: 'setData', path: '/', data: null, version: -1 } as const
    const { err, zxid } = await askWithin(client, request, replyTimeout).finally(() => disconnect(client))
    this.epoch ??= zxid >> 32n
    if (err !== 0 || zxid >> 32n !== this.epoch) throw new Error('the write failed, or followed an election')
  }
}

type Role = 'leader' | 'follower' | 'all servers'

const options = { replyTimeout, configured: { enforceQuota: true, superDigest, checkInterval } }

/** Runs the cases one at a time, and returns the first after which the ensemble is harmed. */
async function firstHarmful(
  ensemble: Ensemble,
  cases: readonly Case[],
  { run }: ProgramRunner,
): Promise<number> {
  for (const [at, each] of cases.entries()) {
    const { why } = await run(each)
    if (why?.startsWith('not reached') === true) throw new Error(`${each.name}: ${why}`)
    if (!(await ensemble.isUnharmed())) return at
  }
  return -1
}

const withApache = ifInstalled(isApacheInstalled, 'zookeeper', test.serial)

for (const role of ['follower', 'leader', 'all servers'] as const)
  withApache(`no case without a mark harms Apache ${apacheRelease} through: ${role}`, async (t) => {
    t.timeout(1_800_000)
    const ensemble = await Ensemble.launch(t)
    const harmful: string[] = []
    let left = unmarked.filter((each) => serversOf(each) > 1 === (role === 'all servers'))
    while (left.length > 0) {
      const addresses = await ensemble.addressesOf(role)
      const at = await withTarget(addresses, options, (runner) => firstHarmful(ensemble, left, runner))
      if (at === -1) break
      harmful.push(left[at]!.name)
      left = left.slice(at + 1)
      await ensemble.renew()
    }
    t.deepEqual(harmful, [])
    t.true(await ensemble.survivesRestart())
  })

withApache(`random programs don't harm Apache ${apacheRelease}`, async (t) => {
  t.timeout(300_000)
  const ensemble = await Ensemble.launch(t)
  const { outcome } = await withTarget(await ensemble.addressesOf('all servers'), options, (runner) => {
    // Only harm ends the run, and no other deviation.
    const run: ProgramRunner['run'] = async (each) => {
      const result = { ...(await runner.run(each)) }
      delete result.deviation
      if (await ensemble.isUnharmed()) return result
      throw new Error(`harmed by\n${result.transcript.join('\n')}`)
    }
    return runRandomPrograms({ ...runner, run }, { seed, milliseconds: 60_000 })
  })
  t.is(outcome, 'passed')
  t.true(await ensemble.survivesRestart())
})
