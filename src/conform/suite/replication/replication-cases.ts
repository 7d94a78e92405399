/** The replication tests of `zoospec conform`. They need only the client port, and assume only that a majority commits. */
import type { ReplicationCase } from '../case.js'
import { headingOf } from '../scripted-cases.js'
import type { Replication, ReplicationStep } from './replication.js'

type Steps = readonly ReplicationStep[]

/** Paused followers keep their connections, so the leader still logs writes. Their crash then loses what it has sent. */
const logUncommitted: Steps = ['pause others', 'send pending', 'kill others']
const beginExpiry: Steps = ['open short session', 'abandon short session']
/** Wrong sessions, owners and counters show only in later writes. */
const use: Steps = ['compare', 'change', 'compare']
const restart: Steps = ['kill subject', 'start subject', ...use]
const restartAll: Steps = ['kill all', 'start all', ...use]
/** The subject has to expire a session that was opened in its absence. */
const lead: Steps = ['abandon short session', 'promote subject', 'await expiry', ...use]

const ofRole = (role: Replication['role'], ...parts: readonly Steps[]): Replication => ({
  role,
  steps: parts.flat(),
})

const cases: Readonly<Record<string, Replication>> = {
  'SERVICE-26, SERVICE-55, SERVICE-28: a leader shows no write while its followers are paused': ofRole(
    'leader',
    ['pause others', 'send pending', 'resume others'],
    use,
  ),
  'SERVICE-70, SERVICE-26: a leader that crashes with uncommitted writes agrees with its successor': ofRole(
    'leader',
    logUncommitted,
    ['kill subject', 'start others', 'change', 'start subject', 'compare'],
    // A later snapshot would hide a log that was truncated only in memory.
    restart,
    ['promote subject'],
    use,
  ),
  'SERVICE-26, SERVICE-55: a deposed leader that wakes up with uncommitted writes agrees with its successor':
    ofRole(
      'leader',
      logUncommitted,
      ['pause subject', 'start others', 'change', 'resume subject'],
      use,
      restartAll,
    ),
  'SERVICE-26, SERVICE-25, SERVICE-56: a deposed leader that wakes up commits no write and ends no session alone':
    ofRole(
      'leader',
      ['open idle sessions', 'pause subject', 'change', 'wait', 'send pending', 'resume subject'],
      use,
    ),
  'SERVICE-27, SERVICE-59, SERVICE-33: a paused follower catches up on deletions and ended sessions': ofRole(
    'follower',
    beginExpiry,
    ['pause subject', 'change', 'await expiry', 'send pending', 'resume subject'],
    use,
  ),
  'SERVICE-70, SERVICE-27, SERVICE-59: a crashed follower catches up on deletions and ended sessions': ofRole(
    'follower',
    beginExpiry,
    ['kill subject', 'change', 'await expiry', 'start subject'],
    use,
    ['promote subject'],
    use,
  ),
  'SERVICE-27, SERVICE-59, SERVICE-56: a follower that wakes up far behind replaces its state, and can lead':
    ofRole(
      'follower',
      beginExpiry,
      [
        'pause subject',
        'wait',
        'await expiry',
        'change',
        'open short session',
        'write many',
        'resume subject',
      ],
      use,
      lead,
    ),
  'SERVICE-70, SERVICE-27, SERVICE-59: a server that restarts far behind replaces its state, also on disk':
    ofRole(
      'follower',
      // The subject starts from a snapshot of its own.
      ['write many'],
      beginExpiry,
      ['kill subject', 'change', 'await expiry', 'write many', 'start subject'],
      use,
      restartAll,
    ),
  'SERVICE-70, SERVICE-26, SERVICE-27: a leader that returns far behind, with uncommitted writes, replaces its log':
    ofRole(
      'leader',
      logUncommitted,
      ['kill subject', 'start others', 'change', 'write many', 'change', 'start subject', 'compare'],
      restart,
    ),
  'SERVICE-26, SERVICE-70: a deposed leader with a longer log agrees with an idle successor': ofRole(
    'leader',
    logUncommitted,
    ['pause subject', 'start others without writes', 'resume subject', 'compare'],
    restart,
  ),
}

export function replicationCases(): readonly ReplicationCase[] {
  const file = 'src/conform/suite/replication/replication-cases.ts'
  return Object.entries(cases).map(([name, replication]) => ({
    ...headingOf({ name, rules: name.split(':')[0]!.split(', '), file }),
    kind: 'replication',
    replication,
  }))
}
