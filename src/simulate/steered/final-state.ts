/** The checks after a counterexample's replay on simulated servers: all serve and have every acknowledged write, also after a power loss. */
import { formatHex } from '../../core/tree/zxid.js'
import { Violation } from '../ensemble/oracle/violation.js'
import { compareTrees, recover } from '../ensemble/run-schedule.js'
import type { SteeredClient } from './steered-client.js'
import { sessionsOf, type SteeredEnsemble } from './steered-ensemble.js'

/** Milliseconds in which a server that serves answers a write. */
const answerBound = 1000

/** Records any violation in `ensemble.violation`. */
export async function validateAftermath(steered: SteeredEnsemble): Promise<void> {
  steered.letGo()
  await validateAll(steered)
  steered.losePower()
  await validateAll(steered)
}

async function validateAll(steered: SteeredEnsemble): Promise<void> {
  const { ensemble } = steered
  await recover(ensemble)
  const asked: SteeredClient[] = []
  for (const sid of steered.sids) asked.push(await steered.request(sid))
  await ensemble.runUntil(ensemble.queue.now + answerBound)
  ensemble.validate(() => {
    const unanswered = asked.findIndex(({ session }) => session === undefined)
    if (unanswered !== -1)
      throw new Violation('BROADCAST-85', `server ${unanswered + 1} serves, but does not answer a write`)
    compareTrees(ensemble)
    compareWrites(steered)
  })
}

/** The scenario's writes are sessions: the acknowledged ones exist, and all servers agree. */
function compareWrites({ ensemble, clients }: SteeredEnsemble): void {
  const committed = ensemble.order.state.sessions
  for (const { session } of clients)
    if (session !== undefined && !committed.has(session))
      throw new Violation('SERVICE-20', `session ${formatHex(session)} was acknowledged, but is missing`)
  for (const member of ensemble.members) {
    const found = new Set(sessionsOf(member).map(([id]) => id))
    for (const session of new Set([...committed.keys(), ...found])) {
      if (committed.has(session) === found.has(session)) continue
      const has = found.has(session) ? 'has' : 'lacks'
      throw new Violation(
        'BROADCAST-74',
        `server ${member.sid} ${has} session ${formatHex(session)}, which was ${found.has(session) ? 'not ' : ''}committed`,
      )
    }
  }
}
