/** The suite finds the case that ended the target when several were running. */
// runner: computes
import test from 'ava'
import { UnusableTarget } from '../../../src/conform/io/unusable-target.js'
import { Outages } from '../../../src/conform/suite/target/outages.js'
import type { Failure, TargetServers } from '../../../src/conform/suite/target/target-servers.js'

const failure: Failure = { code: 'down', text: 'went down', isPermanent: false }

/** Servers that have ended at each check and are restarted. */
const ending = {
  checkServers: (): Promise<Failure> => Promise.resolve(failure),
}
const outages = () => new Outages(ending as unknown as TargetServers)

test('work that finds the target down does not fail and is repeated', async (t) => {
  let times = 0
  const work = () => {
    if (++times < 3) throw new UnusableTarget('nobody is there')
    return Promise.resolve('kept')
  }
  t.deepEqual(await outages().runAlone(work, () => true), { value: 'kept' })
})

test('work that can never begin reports that the target is down', async (t) => {
  const work = () => Promise.reject(new UnusableTarget('nobody is there'))
  t.deepEqual(await outages().runAlone(work, () => true), { failure })
})

test('work that ends the target fails at once', async (t) => {
  const found = await outages().runAlone(
    () => Promise.resolve('broken'),
    () => false,
  )
  t.deepEqual(found, { value: 'broken', failure })
})
