/** A follower returns before its leader notices the loss of their connection. Drawn faults rarely coincide like this. */
// runner: computes
import test from 'ava'
import { DurableData } from '../../src/simulate/ensemble/oracle/durable-data.js'
import { SimulatedEnsemble } from '../../src/simulate/ensemble/simulated-ensemble.js'
import { inGate } from '../support/skips.js'

// Several seeds, because a packet on the old connection may reveal the loss first.
for (const seed of [1, 2, 3, 4, 5])
  inGate(test.serial)(
    `BROADCAST-61: an ACK doesn't count after TRUNC cuts its proposal (seed ${seed})`,
    async (t) => {
      const size = { servers: 5, observers: 0, clients: 10, duration: 10_000 }
      const ensemble = new SimulatedEnsemble({ ...size, seed, faults: [] }, {})
      const { members, network, queue, counts } = ensemble
      const run = (ms: number) => ensemble.runUntil(queue.now + ms)
      for (const member of members) member.diskFactor = 1 / member.syncTime
      ensemble.start()
      await run(2000)
      const leader = members.find(({ server }) => server?.mode === 'leading')!
      const [returning, ...others] = members.filter((member) => member !== leader)
      const lastLogged = () => new DurableData().loggedAfter(returning!.disk, 0n).at(-1)!

      // Only two of five servers log the next proposals.
      for (const { host } of others) network.cut(leader.host, host)
      await run(600)
      const { commits } = counts
      const acknowledged = lastLogged()

      // The leader's ends stay open. The follower reconnects, truncates its log, and can't fsync the proposals again.
      for (const end of network.serverEnds)
        if (end.host === returning!.host && end.other.host === leader.host) end.breakLater()
      for (let step = 0; step < 10_000 && lastLogged() >= acknowledged; step++) await run(0.1)
      returning!.hungFiles = 'log'
      t.true(lastLogged() < acknowledged)

      network.heal(leader.host, others[0]!.host)
      await run(100)
      t.is(ensemble.violation, undefined)
      t.is(counts.commits, commits)

      returning!.resumeDisk()
      await run(100)
      t.is(ensemble.violation, undefined)
      t.true(counts.commits > commits)
    },
  )
