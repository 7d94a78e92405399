/** Checks the invariants of one step of the watch machines, for one connection and path, in the checker's models `watcher` and `service`. */
import type { Change } from '../../../../spec/tree/tree-types.js'
import { KeeperState } from '../../../../spec/vocabulary/index.js'
import { type Effect, type EffectOf, eventTypes } from '../../../../spec/watcher/watch-events.js'
import { changeTypes, type WatchLives } from '../../../../spec/watcher/watch-lives.js'
import { type Modes, setIn } from '../../../../spec/watcher/watch-tables.js'
import {
  dropInvariants,
  endsWithSession,
  firingInvariants,
  returnInvariants,
  usedUpByNotifying,
} from '../../../../spec/watcher/watcher-invariants.js'
import { type StepViolation, type Statement, statement, violationsOf } from '../statements.js'
import type { AddedModes } from './added-modes.js'
import { changeOracle, stillNotifies } from './validate-change.js'
import { type ComparedStep, formatEffect, formatStep, isUnreadable } from './watch-differences.js'
import { changes, paths } from './watcher-steps.js'

const agree = statement('SERVICE-47', 'the tables do what watchLife does')

export const effectStatements: readonly Statement[] = [
  ...firingInvariants,
  stillNotifies,
  ...returnInvariants,
  ...dropInvariants,
  agree,
  endsWithSession,
  usedUpByNotifying,
]

/**
 * Checks that a notification consumes a one-time watch. Only a znode's change (an event with `at`) does so for earlier watches:
 * an entry of `setWatches` leaves them alone. `found` is the step's effect, and `tells` its notifications.
 */
export function checkUsedUp({ before, event, found }: ComparedStep): readonly StepViolation[] {
  if (!('at' in event) && setIn(before).length > 0) return []
  const describe = () => `${formatStep(before, event)}: ${formatEffect(found)}`
  return violationsOf([usedUpByNotifying], describe, before, found.modes, found.tells)
}

export const checkEnd = (lives: WatchLives, modes: Modes): readonly StepViolation[] =>
  violationsOf(
    [endsWithSession],
    () => 'watchLife keeps a watch or notifies on CLOSE or EXPIRED',
    lives,
    modes,
  )

/**
 * Checks a step of a variant's tables against the client's record, which is the step of `watchLife`.
 * @param mustAgree whether the variant changes both machines. Otherwise the tables may do more than the client expects
 */
export function checkRecord(
  added: AddedModes,
  { before, event, found }: ComparedStep,
  record: Effect,
  mustAgree: boolean,
): readonly StepViolation[] {
  const [server, client] = [found, record].map((each) =>
    formatEffect({ ...each, modes: added.inSpec(each.modes) }),
  )
  const describe = () =>
    `${formatStep(before, event)}: the tables have ${server}; the client's watchLife has ${client}. If that is meant, change both machines alike`
  if (server === client || event.type === 'CONNECTION_LOST' || event.type === 'REMOVE_WATCHES') return []
  if (mustAgree && !setIn(before).some((watch) => added.has(...watch)))
    return [{ ...agree, found: describe() }]
  if (isUnreadable(event)) return []
  const kept = added.inSpec(found.modes)
  // A read that sets no watch drops none: it differs in its own rule, which a variant can replace.
  const isRead = 'err' in event
  return setIn(isRead ? added.inSpec(before) : record.modes)
    .filter(([table]) => (kept[table] ?? 'none') === 'none')
    .flatMap(([, mode]) => violationsOf(dropInvariants, describe, mode, found.tells))
}

/** The invariants of a change or a reconnection. @param spec the effect of the spec's tables */
export function checkEffect(
  added: AddedModes,
  spec: EffectOf,
  { before, event, found, expected }: ComparedStep,
): readonly StepViolation[] {
  if (isUnreadable(event)) return []
  const path = paths['at' in event && event.at === 'below' ? 1 : 0]
  const told = found.tells.map((type) => ({
    connection: 0,
    event: { type, state: KeeperState.SyncConnected, path },
  }))
  const describe = () => `${formatStep(before, event)}: ${formatEffect(found)}`
  if ('at' in event)
    return changeOracle(added, spec)(
      describe,
      [[before]],
      { type: changeTypes[event.type], path },
      [[found.modes]],
      told,
    )
  const missed = changes
    .filter((type) => expected.tells.includes(eventTypes[type]))
    .map((type): Change => ({ type, path }))
  return violationsOf(returnInvariants, describe, missed, told)
}
