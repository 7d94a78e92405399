/** The rows of the table of releases in docs/deviations.md, each with the run that shows it. */
import { conforming, killing, type Probe, replaying, staging, testing } from './probes.js'
import { observesWithoutDiff, refusesEmptyLog, refusesReader } from './situations.js'

export interface Finding {
  readonly rule: string
  /** The name of its bug, if it has an entry on the page. */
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
  inPeerCase('BROADCAST-61', 'A leader counts the ACK of a lost follower', 'does not outlive its connection'),
  inPeerCase('BROADCAST-58', 'A snapshot brings back an uncommitted write', 'does not survive in a snapshot'),
  inPeerCase('BROADCAST-33', "A leader's committed log has a hole", 'that it got after TRUNC'),
  inPeerCase('BROADCAST-34', 'A leader synchronizes others from a log with a hole', 'that it got by SNAP'),
  inPeerCase('BROADCAST-35', 'A truncated log keeps an uncommitted write', 'leaves nothing of the epoch'),
  inPeerCase('BROADCAST-41', 'A learner exits at TRUNC', 'TRUNC to a zxid after the log'),
  inPeerCase('BROADCAST-64', 'Writes after TRUNC never reach the disk', 'writes after TRUNC are discarded'),
  { rule: 'BROADCAST-80', title: 'An empty log prevents the start', probe: staging(refusesEmptyLog) },
  racingWithKill(inPeerCase('BROADCAST-46', 'A follower acknowledges writes that are only in memory', 'all writes before NEWLEADER')),
  racingWithKill(inPeerCase('BROADCAST-47', 'A follower stores the epoch before its writes', 'a crash during NEWLEADER')),
  { rule: 'BROADCAST-46', title: 'A promoted observer leads without acknowledged writes', probe: staging(observesWithoutDiff) },
  inPeerCase('BROADCAST-63', 'A follower votes without its newest writes', 'after DIFF, the leader is lost'),
  inCase('FILES-46', 'A restart drops a child from its parent', 'delete and create again'),
  inCase('ACL-25', 'A snapshot lacks an ACL', 'while other ACLs disappear'),
  racing(inCase('SERVICE-61', 'Reaping deletes a znode that has replaced a container', 'replaces an empty container')),
  racing({
    rule: 'BROADCAST-82',
    title: 'A learner fails at an early COMMIT',
    probe: replaying('BROADCAST-82', 'docs/bugs/zookeeper-4394.txt'),
  }),
  racing(inPeerCase('BROADCAST-38', "A follower's early ACK delays a new leader", 'the first ACK is of NEWLEADER')),
  inPeerCase('BROADCAST-38', 'A leader accepts a wrong first ACK', 'the first acknowledgement is of'),
  inPeerCase('BROADCAST-43', 'A DIFF with a hole is accepted', 'a DIFF that leaves a hole'),
  inPeerCase('BROADCAST-43', 'A hole between proposals is accepted', 'a hole between proposals'),
  inPeerCase('BROADCAST-47', 'UPTODATE without NEWLEADER is accepted', 'UPTODATE without NEWLEADER'),
  inPeerCase('BROADCAST-47', 'NEWLEADER of another epoch is accepted', 'NEWLEADER of another epoch'),
  inPeerCase('BROADCAST-55', 'A COMMIT with nothing pending is accepted', 'a COMMIT with nothing pending'),
  inPeerCase('BROADCAST-68', "A learner with the leader's sid is accepted", 'own sid is refused'),
  inTest('RECONFIGURATION-40', 'A joining server activates an uncommitted configuration', 'split-by-reconfig.night', '*is replaced, and Apache*'),
  inTest('BROADCAST-100', 'A second start forgets a pending configuration', 'split-by-reconfig.night'),
  inTest('RECONFIGURATION-24', 'A joiner misses a reconfig', 'apache-reconfig.night', '*(RECONFIGURATION-24)'),
  inTest('RECONFIGURATION-44', 'A failed change locks the old leader out', 'failed-reconfig.long'),
  inTest('RECONFIGURATION-85', "The only voter can't change its port", 'apache-reconfig.night', '*(RECONFIGURATION-85)'),
  inTest('BROADCAST-105', "A server with another list can't rejoin", 'apache-reconfig.night', '*(BROADCAST-105)'),
  racing({ rule: 'ACL-61', title: 'A write passes a revoked ACL', probe: conforming('ACL-61', '--only', 'its change, without waiting') }),
  racing({ rule: 'SERVICE-22', title: 'A deletion counts the ephemerals of a closed session', probe: conforming('SERVICE-22', '--only', 'a pending closeSession has deleted') }),
  racing({ rule: 'SESSION-31', title: "A server's pause expires live sessions", probe: conforming('SESSION-31', '--only', 'was paused ends no session') }),
  racing({ rule: 'SESSION-26', title: 'A follower keeps the old timeout', probe: conforming('SERVICE-56', '--servers', '3', '--only', 'the timeout of the last handshake counts') }),
  inPeerCase('SERVICE-62', "Followers refuse a new leader's clients", 'has proposed nothing'),
  { rule: 'SERVICE-83', title: 'A read-only server opens no session', probe: staging(refusesReader) },
  inCase('WIRE-53', "A client's createSession is executed", 'createSession is the server'),
  inTest('WIRE-32', "A write is answered with another write's result", 'reconnected-reads.long', '*CLIENT-36: Apache*'),
  inTest('SERVICE-55', 'A leader answers sync too early', 'reconnected-reads.long', '*forwards less*'),
]
