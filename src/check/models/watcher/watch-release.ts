/** Selects the watch-table machine for the checker: the current one, or Apache 3.8's with `--two-tables` or if a user has changed that one. */
import type { AnyStateMachine } from 'xstate'
import { type Variant, varied } from '../../../../spec/variants/variant.js'
import type { EffectOf } from '../../../../spec/watcher/watch-events.js'
import { effectOf } from '../../../../spec/watcher/watch-transitions.js'
import { watchTables38Machine } from '../../../../spec/watcher/watch-tables-38-machine.js'
import { watchesEffect, watchTablesMachine } from '../../../../spec/watcher/watch-tables-machine.js'
import { MachineFailure } from '../../coverage/pure-steps.js'
import { InputError } from '../../model/input-error.js'

export interface WatchRelease {
  /** The spec's machine, and the variant's. */
  readonly usual: AnyStateMachine
  readonly machine: AnyStateMachine
  /** Whether the variant changes the tables. Then they take the server's steps, and `watchLife` is only the client's record. */
  readonly isChanged: boolean
  /** The effect of the spec's tables. */
  readonly expected: EffectOf
}

/** The regions of a machine, each a table with its modes as states. */
export const tablesIn = (machine: AnyStateMachine) => machine.root.states['watching']!.states

export function watchRelease(variant: Variant | undefined, hasTwoTables = false): WatchRelease {
  const changesWatches = variant?.machines[watchTablesMachine.id] !== undefined
  const isChanged = changesWatches || variant?.machines[watchTables38Machine.id] !== undefined
  if (hasTwoTables && changesWatches)
    throw new InputError(
      '--two-tables runs the machine watcher, but the variant changes watches; leave out the flag',
    )
  if (!hasTwoTables && variant?.machines[watchTables38Machine.id] === undefined)
    return {
      usual: watchTablesMachine,
      machine: varied(watchTablesMachine, variant),
      expected: watchesEffect,
      isChanged,
    }
  if (changesWatches)
    throw new MachineFailure('the machines watches and watcher describe two releases; change one of them')
  return {
    usual: watchTables38Machine,
    machine: varied(watchTables38Machine, variant),
    expected: effectOf,
    isChanged,
  }
}
