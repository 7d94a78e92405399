/** The schemas of a trace's `election`, `learner` and `leader` events, for `read-event.ts`. */
import type { TraceLine } from '../../server/trace/trace-event.js'
import { checkFields, TraceInputError } from './trace-inputs.js'
import type { ElectionInput, LeaderInput, LearnerInput } from '../../server/trace/member-input.js'

type Fields = Readonly<Record<string, string>>

const zxid: Fields = { zxid: 'bigint' }
const epoch: Fields = { epoch: 'number' }
const timeouts: Fields = { tickTime: 'number', initLimit: 'number', syncLimit: 'number' }
const intervals: Fields = { first: 'number', longest: 'number' }

const ensemble: Fields = { member: 'number', voters: 'object', observers: 'object', groups: 'object' }

const election: Readonly<Record<ElectionInput['type'], Fields>> = {
  ENSEMBLE: ensemble,
  RECONFIGURED: ensemble,
  START: { history: 'object' },
  LOOK: { history: 'object' },
  NOTIFICATION: { from: 'number', state: 'string', vote: 'object', round: 'number' },
  RESEND: {},
  SETTLE: {},
  ESTABLISHED: { peerEpoch: 'number' },
  NAMED: { leader: 'number' },
}

const learner: Readonly<Record<LearnerInput['type'], Fields>> = {
  BEGIN: {
    member: 'number',
    zxid: 'bigint',
    acceptedEpoch: 'number',
    currentEpoch: 'number',
    startsOver: 'boolean',
    isObserver: 'boolean',
  },
  FOLLOW: {},
  LEADERINFO: epoch,
  ACCEPTED_EPOCH_WRITTEN: {},
  DIFF: zxid,
  TRUNC: zxid,
  TRUNCATED: {},
  SNAP: zxid,
  SNAPSHOT_RECEIVED: {},
  PROPOSAL: zxid,
  COMMIT: zxid,
  INFORM: zxid,
  COMMITANDACTIVATE: { ...zxid, nextLeader: 'number' },
  INFORMANDACTIVATE: { ...zxid, nextLeader: 'number' },
  NEWLEADER: epoch,
  SNAPSHOT_WRITTEN: {},
  LOGGED: zxid,
  CURRENT_EPOCH_WRITTEN: {},
  UPTODATE: {},
  FORWARD: { request: 'object' },
  PING: {},
  SYNC: {},
  REVALIDATE: {},
  HALF_TICK: {},
  CLOSED: {},
  GIVE_UP: {},
  LOG_FAILED: {},
}

/** The inputs of a learner that are packets of its leader. */
export const leaderPackets: ReadonlySet<string> = new Set([
  ...['LEADERINFO', 'DIFF', 'TRUNC', 'SNAP', 'NEWLEADER', 'UPTODATE', 'PING', 'SYNC', 'REVALIDATE'],
  ...['PROPOSAL', 'COMMIT', 'INFORM', 'COMMITANDACTIVATE', 'INFORMANDACTIVATE'],
])

const from: Fields = { learner: 'number' }
const info: Fields = { ...from, sid: 'number', acceptedEpoch: 'number' }

const leader: Readonly<Record<LeaderInput['type'], Fields>> = {
  BEGIN: {
    member: 'number',
    zxid: 'bigint',
    acceptedEpoch: 'number',
    currentEpoch: 'number',
    committed: 'object',
  },
  LEAD: {},
  FOLLOWERINFO: info,
  OBSERVERINFO: info,
  ACCEPTED_EPOCH_WRITTEN: {},
  ACKEPOCH: { ...from, zxid: 'bigint', currentEpoch: 'number' },
  CURRENT_EPOCH_WRITTEN: {},
  SNAPSHOT_SENT: from,
  ACK: { ...from, zxid: 'bigint' },
  PROPOSE: {},
  LOGGED: zxid,
  REQUEST: from,
  SYNC: from,
  REVALIDATE: from,
  PING: from,
  CLOSED: from,
  HALF_TICK: {},
  GIVE_UP: {},
  LOG_FAILED: {},
}

const inputs: Readonly<Record<string, Readonly<Record<string, Fields>>>> = { election, learner, leader }

/** Throws {@link TraceInputError} if an event lacks a field of its type. */
export function checkMemberEvent({ subsystem, input, vars }: TraceLine): void {
  const known = inputs[subsystem]
  if (known === undefined) return
  const needed = known[input.type]
  if (needed === undefined)
    throw new TraceInputError(
      `unknown ${subsystem} event ${input.type}; expected one of ${Object.keys(known).join(', ')}`,
    )
  checkFields(input, input.type, needed)
  if (input.timeouts !== undefined) checkFields({ ...input.timeouts }, 'timeouts', timeouts)
  if (input.intervals !== undefined) checkFields({ ...input.intervals }, 'intervals', intervals)
  if (vars?.runningMs !== undefined) checkFields(vars, input.type, { runningMs: 'number' })
  if (vars?.queued !== undefined) checkFields(vars, input.type, { queued: 'boolean' })
  if (needed === learner.BEGIN && input.configVersion !== undefined)
    checkFields(input, input.type, { configVersion: 'bigint' })
  if ((needed === learner.BEGIN || needed === leader.BEGIN) && input.adoptsAfter !== undefined)
    checkFields(input, input.type, { adoptsAfter: 'bigint' })
  if (needed === leader.BEGIN && input.seenVersion !== undefined)
    checkFields(input, input.type, { configVersion: 'bigint', seenVersion: 'bigint' })
  const lists = [input.voters, input.observers, input.groups, input.committed, vars?.sent, vars?.closed]
  if (subsystem === 'leader') lists.push(vars?.progress)
  for (const list of lists)
    if (list !== undefined && !(Array.isArray(list) && list.every((each) => each !== null)))
      throw new TraceInputError(`${input.type} needs a list, found another value`)
}
