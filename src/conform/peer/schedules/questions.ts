/**
 * The final probes ("questions") of a generated schedule, which reveal a server's history: it loses its peers, a client reads, or it crashes.
 * `schedule.ts` evaluates them on the spec's model and on mutants with known bugs, to find which bugs a probe would expose.
 */
import type { Txn } from '../../../../spec/broadcast/broadcast-types.js'
import type { Event, Server } from '../../../../spec/ensemble/ensemble-server.js'
import { isSameValue } from '../../../core/machine/same-value.js'
import type { Question } from './turn.js'
import { type ServerModel, canAffect, reactionOf, type FaultyServer, voteOf } from './mistaken-servers.js'

export const questions: readonly Question[] = ['loss', 'read', 'crash']

type Answer = readonly number[]

/** Whether clients see the whole history: no proposal is pending. */
export const canBeRead = (server: Server): boolean =>
  server.life === 'following' && server.state === 'broadcast' && server.peer.pending.length === 0

/** The probe's visible result: a vote, or the writes that a client reads. Empty if the server doesn't restart, undefined if it doesn't apply. */
function answerOf(
  question: Question,
  model: ServerModel,
  process: number,
  server: Server,
): Answer | undefined {
  if (question === 'read') return canBeRead(server) ? server.peer.database.txns.map(requestOf) : undefined
  if (question === 'crash') {
    if (server.life === 'down') return undefined
    const after = afterAll([{ type: 'CRASH' }, { type: 'START' }], model, process, server)
    return after === undefined ? [] : [...(voteOf(after) ?? []), after.peer.disk.acceptedEpoch]
  }
  if (server.life !== 'following' && server.life !== 'leading') return undefined
  const closed = model.connections(process, server).map((of): Event => ({ type: 'CLOSED', from: of + 1 }))
  const events: readonly Event[] = server.life === 'leading' ? [...closed, { type: 'GIVE_UP' }] : closed
  const after = afterAll(events, model, process, server)
  return after === undefined ? [] : voteOf(after)
}

/** The faulty servers that answer differently than the spec's server. */
export function exposedBy(
  question: Question,
  spec: ServerModel,
  process: number,
  server: Server,
  faulty: readonly FaultyServer[],
): readonly FaultyServer[] {
  // A mutant in the correct state can differ only if its bug is in the machine that the probe runs. `looking` selects no role's.
  const life = question === 'loss' ? server.life : 'looking'
  const asked = faulty.filter((each) => each.server !== server || canAffect(each.mistake, life))
  const wanted = asked.length === 0 ? undefined : answerOf(question, spec, process, server)
  if (wanted === undefined) return []
  return asked.filter(({ mistake, server: mistaken }) => {
    const found = answerOf(question, mistake.model, process, mistaken)
    return found !== undefined && !isSameValue(found, wanted)
  })
}

const afterAll = (
  events: readonly Event[],
  model: ServerModel,
  process: number,
  server: Server,
): Server | undefined =>
  events.reduce<Server | undefined>(
    (now, event) => (now === undefined ? undefined : reactionOf(model, process, now, event)?.server),
    server,
  )

const requestOf = ({ request }: Txn): number => request
