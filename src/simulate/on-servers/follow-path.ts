/** The loop that replays a counterexample on simulated or real servers: forces each step, then lets them run freely, and checks them. */
import { changesBetween } from '../../check/model/changes.js'
import type { PathStep } from '../../check/model/counterexample.js'
import { followAction, type Match, type StepTaker } from './follow-action.js'
import type { WalkedStep } from './walked-path.js'

export interface BrokenRule {
  readonly rule: string
  /** Identifies the failure in a baseline file. Only replays on real servers set it. */
  readonly code?: string
  readonly found: string
}

/** Servers that follow a scenario. */
export interface LedServers extends StepTaker {
  /** The first violated rule. */
  readonly broken: BrokenRule | undefined
  /** Acknowledged writes of the scenario. */
  readonly acknowledged: number
  /** The state of servers and clients, for the reader. */
  readonly states: Readonly<Record<string, string>>
  /** Lets the servers run freely after the last step, and checks them. A violation is in `broken`. */
  letGo(last: WalkedStep): Promise<void>
}

/** A step of the scenario, with the changes of the servers. */
export interface FollowedStep extends PathStep {
  readonly match: Match
}

interface ViolationAtStep extends BrokenRule {
  /** The step after which it was found; null if the servers were running freely. */
  readonly step: number | null
}

export interface PathOutcome {
  readonly steps: readonly FollowedStep[]
  /** The number of steps taken as in the scenario. */
  readonly matched: number
  readonly broken: ViolationAtStep | null
  /** Acknowledged writes. */
  readonly acknowledged: number
}

/** `later` maps a synchronization to the delivery of ACKEPOCH that is postponed until then. `taken` reports progress. */
export async function followPath(
  path: readonly WalkedStep[],
  later: ReadonlyMap<WalkedStep, WalkedStep>,
  servers: LedServers,
  taken: (count: number) => void = () => {},
): Promise<PathOutcome> {
  const postponed = new Set(later.values())
  const matches = new Map<WalkedStep, Match>()
  const steps: Omit<FollowedStep, 'match'>[] = []
  for (const step of path) {
    if (servers.broken !== undefined) break
    const { states } = servers
    const before = later.get(step)
    if (before !== undefined) {
      const match = await followAction(servers, before)
      matches.set(before, match.as === 'same' ? takenLater : match)
    }
    matches.set(step, postponed.has(step) ? notYet : await followAction(servers, step))
    steps.push({ ...step.step, changes: changesBetween(states, servers.states) })
    taken(steps.length)
  }
  const followed = steps.map((step, at): FollowedStep => ({ ...step, match: matches.get(path[at]!)! }))
  const step = servers.broken === undefined ? null : steps.length
  await servers.letGo(path[steps.length - 1]!)
  const { broken, acknowledged } = servers
  return {
    steps: followed,
    matched: followed.filter(({ match }) => match.as === 'same').length,
    broken: broken === undefined ? null : { ...broken, step },
    acknowledged,
  }
}

const takenLater: Match = { as: 'same', why: 'when it synchronizes: a server does both at once' }
/** A postponed step's result until it is taken. It stays if a violation ends the replay before that. */
const notYet: Match = { as: 'none', why: 'it was to be taken when the server synchronizes' }
