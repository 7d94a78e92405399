/** The rows of the table of releases in docs/findings.md, each with the run that shows it. */
import { conforming, killing, type Probe, replaying, staging, testing } from './probes.js'
import { observesWithoutDiff, refusesEmptyLog, refusesReader } from './situations.js'

export interface Finding {
  readonly rule: string
  readonly title: string
  readonly probe: Probe
  /** For a race: the number of runs after which it counts as not seen. */
  readonly tries?: number
}

/** A conformance case: `args` end with the text that selects it. */
const inCase = (rule: string, title: string, ...args: readonly string[]): Finding => ({
  rule,
  title,
  probe: conforming(rule, ...args.slice(0, -1), '--only', args.at(-1)!),
})

const inPeerCase = (rule: string, title: string, only: string): Finding => inCase(rule, title, 'peer', only)

const inTest = (rule: string, title: string, file: string, pattern = `${rule}: *Apache*`): Finding => ({
  rule,
  title,
  probe: testing(file, pattern),
})

const racing = (finding: Finding): Finding => ({ ...finding, tries: 5 })

const racingWithKill = (finding: Finding): Finding => racing({ ...finding, probe: killing(finding.probe) })

// oxfmt-ignore
export const findings: readonly Finding[] = [
  inPeerCase('BROADCAST-61', 'a leader counts the ACK of a lost learner', 'does not outlive its connection'),
  inPeerCase('BROADCAST-58', 'a snapshot has uncommitted transactions', 'does not survive in a snapshot'),
  inPeerCase('BROADCAST-33', 'the committed log has a hole after TRUNC', 'that it got after TRUNC'),
  inPeerCase('BROADCAST-34', 'DIFF lacks what came by SNAP', 'that it got by SNAP'),
  inPeerCase('BROADCAST-35', 'TRUNC leaves one transaction too many', 'leaves nothing of the epoch'),
  inPeerCase('BROADCAST-41', 'a learner exits at TRUNC after its whole log', 'TRUNC to a zxid after the log'),
  inPeerCase('BROADCAST-64', 'transactions after TRUNC stay in memory', 'writes after TRUNC are discarded'),
  { rule: 'BROADCAST-80', title: 'no start with an empty newest log', probe: staging(refusesEmptyLog) },
  racingWithKill(inPeerCase('BROADCAST-46', 'NEWLEADER is acknowledged before the disk', 'all writes before NEWLEADER')),
  racingWithKill(inPeerCase('BROADCAST-47', 'the epoch is stored before its writes', 'a crash during NEWLEADER')),
  { rule: 'BROADCAST-46', title: 'an observer stores the epoch without its DIFF', probe: staging(observesWithoutDiff) },
  inPeerCase('BROADCAST-63', 'a vote lacks the writes of DIFF', 'after DIFF, the leader is lost'),
  inCase('FILES-46', 'replay leaves a child out', 'delete and create again'),
  inCase('ACL-25', 'replay fails at a missing ACL', 'while other ACLs disappear'),
  racing({
    rule: 'BROADCAST-82',
    title: 'a learner leaves at a COMMIT before UPTODATE',
    probe: replaying('BROADCAST-82', 'docs/bugs/zookeeper-4394.txt'),
  }),
  racing(inPeerCase('BROADCAST-38', 'a follower sends a wrong first ACK', 'the first ACK is of NEWLEADER')),
  inPeerCase('BROADCAST-38', 'a leader accepts a wrong first ACK', 'the first acknowledgement is of'),
  inPeerCase('BROADCAST-43', 'a DIFF with a hole is accepted', 'a DIFF that leaves a hole'),
  inPeerCase('BROADCAST-43', 'a hole between proposals is accepted', 'a hole between proposals'),
  inPeerCase('BROADCAST-47', 'UPTODATE without NEWLEADER is accepted', 'UPTODATE without NEWLEADER'),
  inPeerCase('BROADCAST-47', 'NEWLEADER of another epoch is accepted', 'NEWLEADER of another epoch'),
  inPeerCase('BROADCAST-55', 'a COMMIT with nothing pending is accepted', 'a COMMIT with nothing pending'),
  inPeerCase('BROADCAST-68', "a learner with the leader's sid is accepted", 'own sid is refused'),
  inTest('RECONFIGURATION-40', 'a joiner activates a pending configuration', 'split-by-reconfig.night', '*is replaced, and Apache*'),
  inTest('BROADCAST-100', 'the second start forgets a configuration', 'split-by-reconfig.night'),
  inTest('RECONFIGURATION-24', 'a joiner misses a reconfig', 'apache-reconfig.night'),
  inTest('RECONFIGURATION-44', "a leader whose reconfig failed can't follow", 'failed-reconfig.long'),
  inTest('RECONFIGURATION-85', "the only voter can't change its port", 'apache-reconfig.night'),
  inTest('BROADCAST-105', "a server with another list can't return", 'apache-reconfig.night'),
  racing({ rule: 'ACL-61', title: 'a write is checked against the old ACL', probe: conforming('ACL-61', '--only', 'its change, without waiting') }),
  racing({ rule: 'SERVICE-22', title: 'a deletion counts the ephemerals of a closed session', probe: conforming('SERVICE-22', '--only', 'a pending closeSession has deleted') }),
  racing({ rule: 'SESSION-31', title: 'a pause ends live sessions', probe: conforming('SESSION-31', '--only', 'was paused ends no session') }),
  racing({ rule: 'SESSION-26', title: 'a follower keeps the old timeout', probe: conforming('SERVICE-56', '--servers', '3', '--only', 'the timeout of the last handshake counts') }),
  inPeerCase('SERVICE-62', 'a new leader replies with a zxid of no write', 'has proposed nothing'),
  { rule: 'SERVICE-83', title: 'a read-only server gives no session', probe: staging(refusesReader) },
  inCase('WIRE-53', "a client's createSession is executed", 'createSession is the server'),
  inTest('WIRE-32', 'a write gets the answer of a lost one', 'reconnected-reads.long', '*CLIENT-36: Apache*'),
  inTest('SERVICE-55', 'a leader answers sync too early', 'reconnected-reads.long', '*forwards less*'),
]
