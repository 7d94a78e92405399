/** The values of the bound `upgrade`: which mixes of old and new servers a run explores. */
import { InputError } from '../model/input-error.js'

/** Upgrades a group before or after the other servers. A number is a sid. The `leader` is the last voter, and wins each election. */
export type Order = `${'leader' | 'observers' | number}-${'first' | 'last'}`

/**
 * `true` allows every mix, and rollbacks. `forward` and an order allow no rollback. `offline` stops all old servers at once, and
 * starts them as new ones. `old` and `new` have one version.
 *
 * Three concern only the tree. In `gated`, clients send new requests only while all servers are new. `gated-forward` also allows no
 * rollback after the first. `offline-purged` starts the new servers from snapshots, without the old logs.
 */
export type Rollout = true | (typeof namedRollouts)[number] | Order

const namedRollouts = [
  'forward',
  'offline',
  'old',
  'new',
  'gated',
  'gated-forward',
  'offline-purged',
] as const

/** The same rollout in a model without a tree. */
export const withoutTree = (rollout: Rollout): Rollout =>
  rollout === 'offline-purged' ? 'offline' : String(rollout).startsWith('gated') || rollout

/** For each server, whether it runs the new version. */
export type Mix = readonly boolean[]

/** Throws an {@link InputError} for another value. */
export function parseRollout(bound: unknown): Rollout {
  const isOrder = /^(leader|observers|\d+)-(first|last)$/.test(String(bound))
  if (bound === true || isOrder || namedRollouts.some((name) => name === bound)) return bound as Rollout
  throw new InputError(
    `the bound upgrade is true, ${namedRollouts.join(', ')}, or an order such as leader-last; found ${String(bound)}`,
  )
}

export const fixesLeader = (rollout: Rollout): boolean => String(rollout).startsWith('leader')

/** Whether servers may start in a mix, or restart into it. */
export function allowsMix(rollout: Rollout, mix: Mix, voters: number, observers: number): boolean {
  if (rollout === true || rollout === 'forward') return true
  const [group, turn] = rollout.split('-')
  if (turn === undefined) return mix.every((isNew) => isNew === (rollout === 'new'))
  const isInGroup = (sid: number) =>
    group === 'observers'
      ? sid > mix.length - observers
      : sid === (group === 'leader' ? voters : Number(group))
  const isEarly = (at: number) => isInGroup(at + 1) === (turn === 'first')
  return mix.every((isNew, at) => isNew || !isEarly(at)) || mix.every((isNew, at) => !isNew || isEarly(at))
}

/** `the leader last`, `server 1 first`. */
export const formatOrder = (order: Order): string =>
  `${/^\d/.test(order) ? 'server' : 'the'} ${order.replace('-', ' ')}`
