/**
 * Finds how binding the clause is that a failed case has tested. A rule can have several clauses, so its keywords don't decide: a failure
 * violates a MUST unless this file names the SHOULD that it tests.
 */
import type { Result } from '../result.js'

interface TestedClause {
  /** The rule's own words. They contain SHOULD if the clause is a recommendation. */
  readonly words: string
  /** Only failures with such a text test the clause, under whichever rule a case of this rule reports them. */
  readonly found?: RegExp
  /** Only failures with such a rule and code test the clause. A space separates the two. */
  readonly failure?: RegExp
  /** Only cases with such a name test the clause. */
  readonly name?: RegExp
}

const notRefused = (rule: string) => new RegExp(`^${rule} (not-refused|acknowledged)( |$)`)

/**
 * What the suites test of each rule with a SHOULD. A test fails if such a rule is missing, or no longer has these words.
 * Rules with a MAY need no entry: a permission can't be violated, only its limits.
 */
export const testedClauses: Readonly<Record<string, TestedClause>> = {
  'BROADCAST-36': { words: 'none is left out, and none is sent twice' },
  'BROADCAST-38': {
    words: 'SHOULD close the connection at such an ACK',
    failure: /^BROADCAST-38 not-(closed-next|refused)/,
  },
  'BROADCAST-41': {
    words: 'It SHOULD do the same',
    failure: /^BROADCAST-41 exits/,
    name: /after the log’s end/,
  },
  'BROADCAST-43': { words: 'SHOULD NOT continue after a hole', failure: notRefused('BROADCAST-43') },
  'BROADCAST-45': { words: 'a learner MUST write a snapshot and sync it' },
  'BROADCAST-47': { words: 'which a learner SHOULD refuse', failure: notRefused('BROADCAST-47') },
  'BROADCAST-55': { words: 'a follower SHOULD stop', failure: notRefused('BROADCAST-55') },
  'BROADCAST-67': { words: 'SHOULD close the connection', failure: /^BROADCAST-67 (not-refused|exits)/ },
  'BROADCAST-68': { words: 'SHOULD also refuse a learner with its own sid', name: /own sid/ },
  'CLIENT-12': { words: 'the client SHOULD wait for a random time' },
  'CLIENT-76': { words: "SHOULD also refuse a certificate that doesn't name the host" },
  'ELECTION-35': { words: 'it SHOULD notify all voters again' },
  'SERVICE-34': { words: 'MUST be answered `Unimplemented`, and the connection closed' },
  'SERVICE-39': { words: 'SHOULD take a zxid', failure: /^SERVICE-20 zxid-reused error/ },
  // The suite waits so much longer than a tick that it only finds sessions that never expire.
  'SERVICE-56': { words: 'it MUST be expired' },
  'SERVICE-60': { words: 'the service SHOULD look for such nodes', found: /may be reaped, and still exists/ },
  'SESSION-22': { words: 'Client and server MUST both use the negotiated timeout' },
  'SESSION-63': { words: 'MUST have no effect' },
  'WATCHER-54': { words: 'SHOULD remove that' },
  'WIRE-45': {
    words: 'It SHOULD be as follows',
    failure:
      /^WIRE-45 (wrong-zxid-steps|wrong-error (?!getEphemerals|(create\w*|delete|setData|setACL|multi) Ok))/,
  },
  'WIRE-53': { words: 'a server SHOULD treat it as an unknown type' },
  // Failures of the whole server belong to WIRE-44.
  'WIRE-54': { words: 'A server SHOULD answer it with a header only', found: /^(?!the server ).*\bcheck\b/ },
  'WIRE-56': { words: 'SHOULD take no zxid', failure: /^WIRE-56 wrong-zxid-steps/ },
}

export function levelOf({ case: of, deviation, level }: Result): 'must' | 'should' {
  if (level !== undefined) return level
  if (deviation === undefined) return 'must'
  const { rule, code = '', why, cause = why } = deviation
  const isRecommended = (id: string): boolean => {
    const { words = '', found, failure, name } = testedClauses[id] ?? {}
    if (!words.includes('SHOULD') || name?.test(of.name) === false) return false
    return found?.test(cause) ?? failure?.test(`${rule} ${code}`) ?? id === rule
  }
  return [rule, ...of.rules].some(isRecommended) ? 'should' : 'must'
}
