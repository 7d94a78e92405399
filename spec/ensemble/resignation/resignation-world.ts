/**
 * The checker's environment for `resignation-machine.ts`: any number of disk stalls and outages, and the liveness goal of BROADCAST-87.
 *
 * There are no logs and no messages: an election is one step, and all servers notice the end of a leader at once. So the model
 * shows that abstention does no harm, and not that it helps. A server that stays down is like one that abstains with a stalled disk.
 */
import type { ResignationContext, ResignationEvent } from './resignation-machine.js'
import { isWithin } from '../../notation/is-within.js'

/** A slow disk works, and can establish an epoch. But under load it always causes DISK_TIMEOUT. */
const disks = ['fast', 'slow', 'stalled'] as const

export interface Voter {
  readonly value: string
  readonly context: ResignationContext
  readonly disk: (typeof disks)[number]
}

/** `at` is a voter's index. `epochTimeout` is the DISK_TIMEOUT of a leader that has proposed nothing yet. */
export type ResignationStep =
  | { readonly kind: (typeof kinds)[number]; readonly at: number }
  | { readonly kind: 'disk'; readonly at: number; readonly disk: Voter['disk'] }

const kinds = ['elect', 'join', 'settle', 'diskTimeout', 'outage', 'epochTimeout', 'initTimeout'] as const

interface Machine {
  can(voter: Voter, event: ResignationEvent): boolean
  step(voter: Voter, event: ResignationEvent): Voter
}

const inState = (voters: readonly Voter[], ...values: readonly string[]): readonly Voter[] =>
  voters.filter(({ value }) => values.some((outer) => isWithin(value, outer)))
const isFaster = (one: Voter, other: Voter): boolean => disks.indexOf(one.disk) < disks.indexOf(other.disk)
const works = ({ disk }: Voter): boolean => disk !== 'stalled'

export function resignationWorld(machine: Machine, quorum: number) {
  const hasLeader = (voters: readonly Voter[]): boolean =>
    inState(voters, 'leading').length > 0 && inState(voters, 'leading', 'following').length >= quorum

  /**
   * The event that a step sends to its voter, or null if it can't occur. `ready` counts the followers with no proposal waiting.
   */
  function eventOf(voters: readonly Voter[], { kind, at }: ResignationStep): ResignationEvent | null {
    const voter = voters[at]!
    const followers = inState(voters, 'following')
    switch (kind) {
      case 'elect':
        return inState(voters, 'looking').length >= quorum ? { type: 'ELECTED', isLeader: true } : null
      case 'join':
        return hasLeader(voters) ? { type: 'ELECTED', isLeader: false } : null
      case 'settle':
        return works(voter) ? { type: 'SETTLED' } : null
      case 'diskTimeout':
        if (voter.disk === 'fast') return null
        return { type: 'DISK_TIMEOUT', ready: followers.filter((each) => isFaster(each, voter)).length }
      case 'epochTimeout':
        return isWithin(voter.value, 'leading') && !works(voter)
          ? { type: 'DISK_TIMEOUT', ready: followers.length }
          : null
      case 'outage':
        return { type: 'LEFT' }
      case 'initTimeout':
        return { type: 'INIT_TIMEOUT' }
      case 'disk':
        return null
    }
  }

  function allows(voters: readonly Voter[], step: ResignationStep): boolean {
    const event = eventOf(voters, step)
    return event !== null && machine.can(voters[step.at]!, event)
  }

  /** Whether a quorum with working disks has a leader among them, whom no timeout will remove. */
  function isServed(voters: readonly Voter[]): boolean {
    const timeout = {
      kind: 'diskTimeout',
      at: voters.findIndex(({ value }) => isWithin(value, 'leading')),
    } as const
    return hasLeader(voters.filter(works)) && (!allows(voters, timeout) || hasLeader(next(voters, timeout)))
  }

  function next(voters: readonly Voter[], step: ResignationStep): readonly Voter[] {
    const after = voters.map((voter, at) => {
      if (at === step.at)
        return step.kind === 'disk'
          ? { ...voter, disk: step.disk }
          : machine.step(voter, eventOf(voters, step)!)
      return step.kind === 'elect' ? machine.step(voter, { type: 'ELECTED', isLeader: false }) : voter
    })
    return hasLeader(after) ? after : after.map((voter) => machine.step(voter, { type: 'LEFT' }))
  }

  return {
    steps: (voters: readonly Voter[]): readonly ResignationStep[] =>
      voters.flatMap((voter, at) => [
        ...kinds.map((kind) => ({ kind, at })).filter((step) => allows(voters, step)),
        ...disks.filter((disk) => disk !== voter.disk).map((disk) => ({ kind: 'disk', at, disk }) as const),
      ]),
    next,
    goal: {
      rule: 'BROADCAST-87',
      name: 'a quorum with working disks can get a leader that stays, without waiting for initLimit',
      holds: (voters: readonly Voter[]): boolean => voters.filter(works).length < quorum || isServed(voters),
      isDone: isServed,
      lacks: (voters: readonly Voter[]): string =>
        `${voters.filter(works).length} of ${voters.length} disks work, and no leader stays`,
      /**
       * Steps that a path to the goal may not use: faults, repairs, `initLimit`, and electing any but the slowest looking voter.
       */
      isFault: ({ kind, at }: ResignationStep, voters: readonly Voter[]): boolean =>
        kind === 'elect'
          ? inState(voters, 'looking').some((other) => isFaster(voters[at]!, other))
          : !['join', 'settle', 'diskTimeout'].includes(kind),
    },
  }
}
