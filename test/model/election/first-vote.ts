/** When a member begins to look (ELECTION-64), and with which zxid (ELECTION-22): generated lives beside the rules. */
import assert from 'node:assert/strict'
import * as fc from 'fast-check'
import { unknownZxid } from '../../../spec/election/vote.js'
import { silent } from '../../../src/base/platform/logger.js'
import { Random } from '../../../src/base/random/random.js'
import { readConfig } from '../../../src/server/config/read-config.js'
import type { ElectionService, EnsembleOutside } from '../../../src/server/ensemble/ensemble-options.js'
import { LeaderSearch } from '../../../src/server/ensemble/leader-search.js'
import type { Availability } from '../../../src/server/metrics/availability.js'
import { configFile } from '../../../src/simulate/ensemble/config-file.js'
import { EventQueue } from '../../../src/simulate/ensemble/event-queue.js'
import { MachineClock } from '../../../src/simulate/ensemble/machine-clock.js'
import { SimulatedMachines } from '../../support/simulation/simulated-machines.js'

const configWith = (keys: Parameters<typeof configFile>[2]) =>
  readConfig(configFile([1, 2, 3], 3, keys), 'zoo.cfg')
const nothing = (): void => {}

/** Before each start, an operator may empty the data directory and may declare the server new. */
export const diskLife = fc.record({
  autocreate: fc.constantFrom(false, false, true),
  starts: fc.array(fc.record({ wipe: fc.boolean(), declare: fc.boolean() }), { minLength: 3, maxLength: 5 }),
})

/** ELECTION-22: rejects if a start looks with another zxid than the rule has. */
export async function compareDiskLife({ autocreate, starts }: ValueOf<typeof diskLife>): Promise<void> {
  const machines = new SimulatedMachines(new Random(1))
  const found: unknown[] = []
  const { config, ensemble } = configWith({ 'db.autocreate': autocreate })
  const elect = (): ElectionService => ({
    look: ({ zxid, origin }) => void found.push([Number(zxid), origin]),
    named: nothing,
    established: nothing,
    membersChanged: nothing,
    close: async () => {},
  })
  const member = machines.install(1, { config, ensemble: ensemble!, elect })
  const expected: unknown[] = []
  let hasData = false
  for (const { wipe, declare } of starts) {
    if (wipe) member.wipe()
    if (declare) {
      member.disk.makeFolder('/data')
      member.disk.create('/data/initialize').close()
    }
    hasData = (hasData && !wipe) || declare
    expected.push(hasData ? [0, undefined] : autocreate ? [0, 'empty'] : [unknownZxid, undefined])
    member.start()
    await machines.pass(10_000, () => found.length === expected.length)
    assert.deepEqual(found, expected)
    assert(!member.disk.list('/data').includes('initialize'), 'a declaration counts once')
    member.crash('kill')
  }
}

/** Roles that a member loses one after the other. `chance` is the random number that it draws. */
export const lostRoles = fc.record({
  delay: fc.constantFrom(undefined, 0, 1000),
  roles: fc.array(
    fc.record({ isObserver: fc.boolean(), isNamed: fc.boolean(), chance: fc.constantFrom(0.5, 0.999, 0) }),
    { minLength: 4, maxLength: 8 },
  ),
})

/** ELECTION-64: rejects if a search begins at another time than the rule has. */
export async function compareDelays({ delay, roles }: ValueOf<typeof lostRoles>): Promise<void> {
  const queue = new EventQueue()
  const { config } = configWith(delay === undefined ? {} : { 'observer.election.DelayMs': delay })
  const outside = { clock: new MachineClock(queue, { rate: 1, ahead: 0, skipped: 0 }), random: () => 0 }
  const availability = { elected: nothing } as Availability
  const search = new LeaderSearch(
    outside as unknown as EnsembleOutside,
    { config, logger: silent },
    availability,
  )
  for (const { isObserver, isNamed, chance } of roles) {
    search.found()
    await queue.runUntil(queue.now + 1000, () => false)
    outside.random = () => chance
    const lostAt = queue.now
    let waited: number | undefined
    void search.prepare(isObserver, isNamed ? 2n : undefined).then(() => (waited = queue.now - lostAt))
    await queue.runUntil(lostAt + 2000, () => false)
    // RECONFIGURATION-32: a server that knows the next leader doesn't look.
    assert.equal(waited, isObserver && !isNamed ? Math.floor(chance * (delay ?? 200)) : 0)
  }
}

type ValueOf<Generator> = Generator extends fc.Arbitrary<infer Value> ? Value : never
