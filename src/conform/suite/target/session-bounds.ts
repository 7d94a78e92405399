/** SESSION-20: infers a server's limits of session timeouts from several handshakes, so that one wrong answer doesn't become a limit. */
import { negotiate } from '../../../../spec/session/timeouts.js'
import { defaultSettings } from '../../../../spec/tree/default-settings.js'
import { UnusableTarget } from '../../io/unusable-target.js'
import { wrongField } from '../oracle/wrong-output.js'
import type { Result } from '../result.js'
import { connect, disconnect } from '../suite-sessions.js'
import type { StatedSettings } from './configured.js'
import { failedProbe } from './failed-probe.js'
import type { Address, Target } from './target.js'

type Bounds = Pick<Target['settings'], 'minSessionTimeout' | 'maxSessionTimeout'>

export interface SessionBounds {
  readonly bounds: Bounds
  /** The limits that an answer has shown. */
  readonly measured: Partial<Bounds>
  /** An answer that contradicts the others. */
  readonly fault?: Result
}

/** Most cases ask for these, so their answers count twice. */
const usualTimeouts = [10_000, 30_000]
const extremeTimeouts = [1, 0x7fff_ffff]
const askedTimeouts = [...usualTimeouts, 100, 10, 600_000, 2_000_000, ...extremeTimeouts]

export async function detectSessionBounds(
  address: Address,
  { minSessionTimeout: min, maxSessionTimeout: max }: StatedSettings,
  replyTimeout: number,
): Promise<SessionBounds> {
  if (min !== undefined && max !== undefined)
    return { bounds: { minSessionTimeout: min, maxSessionTimeout: max }, measured: {} }
  const answers = await askTimeouts(address, replyTimeout)
  const found = fitBounds(answers)
  const bounds = {
    minSessionTimeout: min ?? found.minSessionTimeout,
    maxSessionTimeout: max ?? found.maxSessionTimeout,
  }
  // If the most extreme handshake got no answer, the next one's timeout is only a limit if the server has changed it.
  const isLimit = (limit: number) =>
    [...answers].some(
      ([asked, given]) => given === limit && (asked !== given || extremeTimeouts.includes(asked)),
    )
  const measured = Object.fromEntries(
    Object.entries(found).filter(([key, limit]) => key in bounds && isLimit(limit)),
  )
  const wrong = findMisfits(answers, found)[0]
  // Only the cases compare a server with stated limits.
  if (wrong === undefined || (min ?? max) !== undefined) return { bounds, measured }
  const field = { path: 'timeOut', found: `${answers.get(wrong)}`, due: `${negotiate(wrong, found)}` }
  const deviation = {
    ...wrongField('connected', 'connect', [field], 'SESSION-20'),
    why: `a client that asks for a timeout of ${wrong} ms gets ${field.found} ms`,
    allowed: [`${field.due} ms, by the answers to the other handshakes`],
  }
  const transcript = [...answers].flatMap(([asked, given]) => [
    `> a: connect timeout=${asked}`,
    `< a: connected, timeout ${given}`,
  ])
  return {
    bounds,
    measured,
    fault: failedProbe('all timeouts have the same limits', 'session-bounds', deviation, transcript),
  }
}

/** The negotiated timeouts by the requested ones. The cases report a handshake that fails. */
async function askTimeouts(address: Address, replyTimeout: number): Promise<ReadonlyMap<number, number>> {
  const answers = new Map<number, number>()
  for (const asked of askedTimeouts) {
    const client = await connect(address, asked, replyTimeout).catch((error: unknown) => {
      if (!(error instanceof UnusableTarget)) throw error
    })
    if (client === undefined && usualTimeouts.includes(asked)) break
    if (client === undefined) continue
    answers.set(asked, client.response!.timeOut)
    await disconnect(client)
  }
  return answers
}

/** The limits that explain most answers. */
function fitBounds(answers: ReadonlyMap<number, number>): Bounds {
  const given = [...new Set(answers.values())]
  const candidates = given.flatMap((minSessionTimeout) =>
    given
      .filter((each) => each >= minSessionTimeout)
      .map((maxSessionTimeout) => ({ minSessionTimeout, maxSessionTimeout })),
  )
  const cost = (bounds: Bounds) =>
    findMisfits(answers, bounds).reduce((sum, asked) => sum + (usualTimeouts.includes(asked) ? 2 : 1), 0)
  return candidates.sort((a, b) => cost(a) - cost(b))[0] ?? defaultSettings
}

const findMisfits = (answers: ReadonlyMap<number, number>, bounds: Bounds): readonly number[] =>
  [...answers.keys()].filter((asked) => answers.get(asked) !== negotiate(asked, bounds))
