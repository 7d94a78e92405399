/** The paths of `redirects.long.test.ts` make the real server take every transition of the machines in `src/server`. */
// runner: computes, large
import test from 'ava'
import { connectionMachine } from '../../src/server/connection/connection-machine.js'
import { memberMachine } from '../../src/server/ensemble/member-machine.js'
import { flowMachine } from '../../src/server/flow/flow-machine.js'
import { lifeMachine } from '../../src/server/life/life-machine.js'
import { connectionProbes, flowProbes } from './server/client-probes.js'
import { lifeProbes, memberProbes } from './server/life-probes.js'
import { TransitionCoverage } from './support/transition-coverage.js'

for (const [machine, probes] of [
  [lifeMachine, lifeProbes],
  [memberMachine, memberProbes],
  [connectionMachine, connectionProbes],
  [flowMachine, flowProbes],
] as const)
  test.serial(`the server takes every transition of its machine ${machine.id}`, async (t) => {
    const coverage = new TransitionCoverage()
    for (const probe of probes) await coverage.during(probe)
    t.deepEqual(coverage.missed(machine), [])
  })
