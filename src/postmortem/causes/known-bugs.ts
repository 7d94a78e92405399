/** The catalogue of Apache ZooKeeper bugs that `explain.ts` can recognize in a server's files. `../README.md` lists their symptoms. */

export interface KnownBug {
  /** The ticket; without one, the name of its variant in `spec/variants`, or of its scenario. */
  readonly id: string
  readonly what: string
  /** The first releases of their lines that have the fix; none while it is open. */
  readonly fixedIn: readonly string[]
}

const bug = (id: string, what: string, ...fixedIn: string[]): KnownBug => ({ id, what, fixedIn })

export const knownBugs = {
  logThread: bug('ZOOKEEPER-4712', 'the log thread continues after its server has left its role', '3.9.3'),
  lostLogThread: bug(
    'ZOOKEEPER-4409',
    'the log thread ends, and its server applies writes that it never logs',
    '3.9.3',
  ),
  earlySnapshot: bug('ZOOKEEPER-1549', 'a newly elected server takes a snapshot with uncommitted writes'),
  committedLog: bug(
    'ZOOKEEPER-4925',
    'a leader’s committed log has a hole, so it cuts committed writes off its learners',
    '3.9.4',
  ),
  keptAfterTrunc: bug(
    'ZOOKEEPER-5094',
    'writes that follow TRUNC stay in memory only, if the leader is lost before NEWLEADER',
  ),
  keptAfterSnap: bug(
    'ZOOKEEPER-3642',
    'a snapshot stays in memory only, if the leader is lost before NEWLEADER',
    '3.5.10',
    '3.6.3',
    '3.7.0',
  ),
  logWithoutSnap: bug('ZOOKEEPER-2846', 'a leader sends DIFF from a log that lacks what it received by SNAP'),
  diskError: bug('ZOOKEEPER-4882', 'a disk error leaves a hole in the log, which shows at the next start'),
  keptInLog: bug(
    'ZOOKEEPER-2845',
    'a log keeps uncommitted writes that its server’s vote doesn’t mention',
    '3.4.12',
    '3.5.4',
    '3.6.0',
  ),
  truncKeepsOne: bug('trunc-keeps-too-much', 'TRUNC to a zxid that the log lacks keeps the next transaction'),
  truncFails: bug(
    'trunc-behind-the-log',
    'TRUNC to a zxid after the whole log ends the process, at every start',
  ),
  partialSnap: bug(
    'ZOOKEEPER-3104',
    'a learner saves a snapshot without the writes that were committed meanwhile',
    '3.5.5',
    '3.6.0',
  ),
  earlyEpoch: bug(
    'ZOOKEEPER-4643',
    'a follower writes currentEpoch before the transactions of DIFF',
    '3.8.5',
    '3.9.2',
  ),
  earlyAck: bug(
    'ZOOKEEPER-4646',
    'a follower acknowledges NEWLEADER before the transactions of DIFF are on disk',
    '3.8.5',
    '3.9.2',
  ),
  lostAck: bug(
    'acks-outlive-connection',
    'a leader counts the ACK of a learner that has cut the proposal off since',
  ),
  pendingMembers: bug(
    'pending-members-activated',
    'a server that joins during a reconfig activates the pending members',
  ),
  forgottenMembers: bug(
    'pravega-66',
    'a server forgets members that it has acknowledged when it starts twice',
  ),
  orphan: bug(
    'ZOOKEEPER-2355',
    'a follower misses the end of a session while it synchronizes',
    '3.4.11',
    '3.5.4',
    '3.6.0',
  ),
  loneCheck: bug('ZOOKEEPER-2623', 'a record of a type that a start rejects is logged', '3.8.5', '3.9.3'),
  longClose: bug('ZOOKEEPER-4306', 'a record above jute.maxbuffer is logged'),
} as const

const numbersOf = (release: string): number[] => release.split('.').map(Number)

function isFixedIn({ fixedIn }: KnownBug, release: string): boolean {
  const [, minor = 0, patch = 0] = numbersOf(release)
  return fixedIn.some((fixed, at) => {
    const [, line = 0, first = 0] = numbersOf(fixed)
    return minor === line ? patch >= first : minor > line && at === fixedIn.length - 1
  })
}

/** Leaves out the bugs that every release in the servers' logs has fixed. */
export function possibleIn(releases: readonly string[], bugs: readonly KnownBug[]): readonly KnownBug[] {
  return releases.length === 0
    ? bugs
    : bugs.filter((each) => !releases.every((release) => isFixedIn(each, release)))
}
