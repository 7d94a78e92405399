/**
 * The model checker's environment ("world") for restoring a backup, used by `restoring-network.ts`. It offers the operator's
 * request as a nondeterministic step, and keeps the state of `restoration-machine.ts`. The restored data counts as one write.
 */
import type { Note } from '../broadcast/broadcast-types.js'
import { lastCounter, makeZxid, type Sid, type Zxid } from '../broadcast/zxid.js'
import type { Event, Stepper } from '../ensemble/ensemble-server.js'
import { none, type View, type World, type WorldStep } from '../ensemble/ensemble-world.js'
import type { RestorationContext, RestorationEvent } from './restoration-machine.js'
import { isWithin } from '../notation/is-within.js'

export interface RestoringWorld extends World {
  /** The newest restoration. */
  readonly restoration: Restoration | null
}

interface Restoration extends RestorationContext {
  readonly server: Sid
  /** The state of its machine. */
  readonly state: string
  /** Its number among the clients' writes, and its zxid; 0 until the data is replaced. */
  readonly request: number
  readonly zxid: Zxid
}

export type RestoringEvent =
  | Event
  | { readonly type: 'REPLACE_DATA'; readonly request: number }
  | { readonly type: 'END_EPOCH'; readonly backupEpoch: number }

/** A server's progress, which `learnOfServer` passes to the machine. */
export type OfServer =
  | { readonly type: 'serves'; readonly isLeader: boolean; readonly snapshot: Zxid }
  | { readonly type: 'ended' }

export type RestoringStep = Omit<WorldStep, 'action' | 'world' | 'events'> & {
  readonly action: WorldStep['action'] | { readonly do: 'restore'; readonly server: Sid }
  readonly world: RestoringWorld
  readonly events: readonly { readonly process: number; readonly event: RestoringEvent }[]
}

export type RestorationStepper = Stepper<RestorationContext, RestorationEvent>

/** RESTORATION-10: the enabled steps. An operator asks a leader, or a leader continues after its epoch has ended. */
export function restorations(
  machine: RestorationStepper,
  world: RestoringWorld,
  views: readonly View[],
  backupEpoch: number,
): readonly RestoringStep[] {
  return views.flatMap(({ life, isServing, acceptedEpoch: epoch }, at): readonly RestoringStep[] => {
    const server = at + 1
    const { restoration } = world
    if (life !== 'leading' || !isServing || (restoration !== null && restoration.server !== server)) return []
    const leads = { type: 'LEADS', epoch } as const
    const taken = machine.step(restoration?.state ?? 'requested', { backupEpoch }, leads)
    if (taken === null) return []
    const step = {
      ...none,
      action: { do: 'restore', server } as const,
      rules: taken.transition.rules,
      ...(restoration === null && { isRepair: true as const }),
    }
    const begun: Restoration = { server, backupEpoch, state: taken.value, request: 0, zxid: 0 }
    if (isWithin(taken.value, 'endingEpoch'))
      return [
        {
          ...step,
          world: { ...world, restoration: begun },
          events: [{ process: at, event: { type: 'END_EPOCH', backupEpoch } }],
          text: `server ${server} ends its epoch, because the backup is of epoch ${backupEpoch}`,
        },
      ]
    // A user's variant may add states, and so take several LEADS in a row. Only the last replaces the data, and only once.
    if (restoration?.request || machine.can(taken.value, { backupEpoch }, leads))
      return [
        {
          ...step,
          world: { ...world, restoration: { ...(restoration ?? begun), state: taken.value } },
          events: [],
          text: `server ${server} continues its restoration`,
        },
      ]
    const txn = { zxid: makeZxid(epoch, lastCounter), request: world.requests + 1 }
    return [
      {
        ...step,
        world: {
          ...world,
          requests: txn.request,
          proposed: [...world.proposed, txn],
          restoration: { ...begun, ...txn },
        },
        events: [{ process: at, event: { type: 'REPLACE_DATA', request: txn.request } }],
        text: `server ${server} replaces its data by a backup (write ${txn.request})`,
      },
    ]
  })
}

/** Steps the machine when the restoring server serves again, or stops. Other servers don't affect it. */
export function learnOfServer(
  machine: RestorationStepper,
  world: RestoringWorld,
  server: Sid,
  said: OfServer,
): RestoringWorld {
  const { restoration } = world
  if (restoration?.server !== server) return world
  const { state, backupEpoch, zxid } = restoration
  const event: RestorationEvent =
    said.type === 'ended'
      ? { type: 'ENDED' }
      : { type: 'SERVES', isLeader: said.isLeader, hasRestored: said.snapshot === zxid }
  const taken = machine.step(state, { backupEpoch }, event)
  return taken === null ? world : { ...world, restoration: { ...restoration, state: taken.value } }
}

export const isOfServer = (
  said: Note | OfServer | { readonly type: 'broken' | 'ignored' | 'served' },
): said is OfServer => said.type === 'serves' || said.type === 'ended'
