/** Diagnoses sessions that expire too early or too late in a conformance case. It tests whether a session is alive by reconnecting to it. */
import type { CaseClient } from '../case-client.js'
import type { CaseClientsOptions } from '../case-clients.js'
import { hasCommand } from '../case.js'
import { findingsOf, joinFindings, ranToEnd, type Result } from '../result.js'
import { DeviationError } from './deviation.js'
import type { OverdueOptions } from './overdue.js'
import { withLimit } from '../with-limit.js'

const noExpiry = 'sessions of silent clients do not expire'
export const someExpireLate = 'some silent sessions outlive their timeouts, though others expire'

/** One case can't tell a late expiry from none. The other cases of its run can. */
export function qualifyLateExpiries(results: readonly Result[]): readonly Result[] {
  const isLate = ({ deviation }: Result) => deviation?.cause === noExpiry
  const showsExpiry = (each: Result) => ranToEnd(each) && hasCommand(each.case, 'expire')
  if (!results.flatMap(findingsOf).some(isLate) || !results.some(showsExpiry)) return results
  const qualify = (each: Result): Result => {
    if (!isLate(each)) return each
    const found = each.deviation!
    return {
      ...each,
      deviation: { ...found, cause: someExpireLate, symptoms: [found, ...(found.symptoms ?? [])] },
    }
  }
  return results.map((each) => joinFindings(findingsOf(each).map(qualify)))
}

export const leftEphemeral = (why: string): DeviationError =>
  new DeviationError(
    'SESSION-33',
    'ephemeral-left',
    why,
    ['the ephemerals are deleted with the session'],
    'ephemerals outlive their session',
  )

/** SESSION-33, SERVICE-56: an ephemeral znode is there though its client was silent for longer than its timeout. */
export async function lateExpiry(
  of: CaseClient,
  path: string | undefined,
  options: CaseClientsOptions,
): Promise<DeviationError> {
  const silence = `${Math.round(of.silence)} ms after the last request of ${of.name}`
  if (path !== undefined && (await isExpired(of, options)))
    return leftEphemeral(`the session of ${of.name} has ended, but its ephemeral ${path} exists ${silence}`)
  return new DeviationError(
    'SERVICE-56',
    'never-expires',
    `the session of ${of.name} has not expired ${silence}`,
    [`it expires within a tick after its timeout of ${of.client.response!.timeOut} ms`],
    noExpiry,
  )
}

/** Other deviations may follow from a session that expired although its client pings. */
export async function findEarlyExpiry(
  clients: readonly CaseClient[],
  options: CaseClientsOptions,
): Promise<DeviationError | undefined> {
  for (const each of clients.filter(({ isIgnored, isSilent }) => !isIgnored && !isSilent)) {
    const found = await earlyExpiry(each, options)
    if (found !== undefined) return found
  }
  return undefined
}

/** SESSION-25: a client's session expired although it never stopped sending. Undefined if the session still exists. */
async function earlyExpiry(of: CaseClient, options: CaseClientsOptions): Promise<DeviationError | undefined> {
  const { timeOut = Infinity } = of.client.response ?? {}
  if (!of.client.isClosed || of.age <= timeOut || !(await isExpired(of, options))) return undefined
  const op = of.renewal?.op
  return new DeviationError(
    'SESSION-25',
    `not-renewed ${op ?? 'ping'}`,
    `the session of ${of.name} expired ${Math.round(of.age)} ms after its handshake, though it ${op === undefined ? 'pings' : `sends ${op}`} several times a second`,
    [`it lives as long as ${of.name} sends a request every ${timeOut} ms`],
    op === undefined ? 'pings do not renew a session' : `${op} does not renew a session`,
  )
}

/** SESSION-31: a session has ended although its client pinged during a pause of the server. Undefined if all of them still exist. */
export async function expiryInPause(
  pinging: readonly CaseClient[],
  options: CaseClientsOptions & OverdueOptions,
): Promise<DeviationError | undefined> {
  for (const each of pinging) {
    // While a session is being closed, a handshake may get no answer.
    await options.catchUp()
    if (await isExpired(each, options))
      return new DeviationError(
        'SESSION-31',
        'expired-in-pause',
        `the session of ${each.name} has ended, though it pinged during the pause`,
        ['the session continues'],
        'a pause of the server ends live sessions',
      )
  }
  return undefined
}

/** SESSION-72: a session expired less than its timeout after an election. */
export function keptDeadline({ name, maxSilence, client }: CaseClient): DeviationError {
  return new DeviationError(
    'SESSION-72',
    'deadline-kept',
    `the session of ${name} expired at most ${Math.round(maxSilence)} ms after the election of a new leader`,
    [`${client.response!.timeOut} ms or more`],
    'a new leader does not restart the timeouts of sessions',
  )
}

/** SESSION-42: a server refuses an expired session. */
export const isExpired = async (of: CaseClient, options: CaseClientsOptions): Promise<boolean> =>
  options.canResume && (await renewSession(of, options)) === 0

/** Whether all these sessions can be renewed, so that no expiry explains a deviation. Their clients lose their connections. */
export async function haveSurvived(
  all: readonly CaseClient[],
  options: CaseClientsOptions,
): Promise<boolean> {
  for (const each of all) if (((await renewSession(each, options)) ?? 0) <= 0) return false
  return true
}

/** Returns the timeout that a new connection of the session gets; undefined without an answer. */
async function renewSession(
  { client, server }: CaseClient,
  { open, replyTimeout }: CaseClientsOptions,
): Promise<number | undefined> {
  const { sessionId, passwd, response } = client
  const again = await open(server).catch(() => undefined)
  const answer = again?.greet({ sessionId, passwd, timeOut: response!.timeOut }).catch(() => undefined)
  const found = answer && (await withLimit(answer, replyTimeout))
  again?.destroy()
  return found?.timeOut
}
