/** Extends `ensemble-network.ts` with an operator who restores a backup, for `zoospec check --model restoration` and scenarios. */
import { lastCounter, makeZxid } from '../broadcast/zxid.js'
import { isServing } from '../ensemble/ensemble-invariants.js'
import { ensembleNetwork, type EnsembleSetup, type Seen } from '../ensemble/ensemble-network.js'
import type { Machines, Server } from '../ensemble/ensemble-server.js'
import type { PossibleSteps } from '../ensemble/ensemble-world.js'
import type { OwnView } from '../reconfiguration/own-elections.js'
import { ofRestorations, ofServers } from './restoration-invariants.js'
import { endEpoch, replaceData } from './restored-server.js'
import {
  isOfServer,
  learnOfServer,
  type OfServer,
  type RestorationStepper,
  restorations,
  type RestoringEvent,
  type RestoringStep,
  type RestoringWorld,
} from './restoring-world.js'

export interface RestoringSetup extends Pick<
  EnsembleSetup,
  'servers' | 'observers' | 'anyTie' | 'snap' | 'quorums'
> {
  /** The epoch of the backup's last transaction; 0: of an earlier epoch than the leader's. */
  readonly backupEpoch: number
}

export function restoringNetwork(
  machines: Machines & { readonly restoration: RestorationStepper },
  { backupEpoch, ...setup }: RestoringSetup,
) {
  const { restoration } = machines
  const network = ensembleNetwork(machines, { ...setup, history: 0 })
  const others = network.worldSteps as unknown as readonly PossibleSteps<
    RestoringWorld,
    OwnView,
    RestoringStep
  >[]

  /** The server's role ends in the same step, after its data have changed. */
  function take(process: number, server: Server, event: RestoringEvent) {
    if (event.type !== 'REPLACE_DATA' && event.type !== 'END_EPOCH')
      return network.step(process, server, event)
    const left = network.step(process, server, { type: 'GIVE_UP' })
    if (left === null) return null
    if (event.type === 'END_EPOCH') return { ...left, local: endEpoch(left.local, event.backupEpoch) }
    const zxid = makeZxid(left.local.peer.disk.currentEpoch, lastCounter)
    return { ...left, local: replaceData(left.local, { zxid, request: event.request }) }
  }

  const possibleSteps: readonly PossibleSteps<RestoringWorld, OwnView, RestoringStep>[] = [
    ...others,
    (world, views) => restorations(restoration, world, views, backupEpoch),
  ]

  return {
    ...network,
    name: 'restoration',

    initial() {
      const { locals, world } = network.initial()
      return { locals, world: { ...world, restoration: null } satisfies RestoringWorld }
    },

    step(process: number, server: Server, event: RestoringEvent) {
      const taken = take(process, server, event)
      if (taken === null) return null
      const { local } = taken
      const serves = !isServing(server) && isServing(local)
      const notes: readonly (Seen | OfServer)[] = [
        ...taken.notes,
        ...(serves
          ? [
              {
                type: 'serves' as const,
                isLeader: local.life === 'leading',
                snapshot: local.peer.disk.snapshot.zxid,
              },
            ]
          : []),
        ...(event.type === 'CRASH' ? [{ type: 'ended' as const }] : []),
      ]
      return { ...taken, notes }
    },

    /** Describes only the end of the server's leadership. The operator's step describes the change of its data. */
    tell: (
      process: number,
      server: Server,
      event: RestoringEvent,
      step: Parameters<typeof network.tell>[3],
    ) =>
      network.tell(
        process,
        server,
        event.type === 'REPLACE_DATA' || event.type === 'END_EPOCH' ? { type: 'GIVE_UP' } : event,
        step,
      ),

    view: (process: number, server: Server): OwnView => ({
      ...network.view(process, server),
      knows: server.peer.ensemble,
    }),

    worldSteps: possibleSteps,

    recordNote(world: RestoringWorld, process: number, seen: Seen | OfServer): RestoringWorld {
      return isOfServer(seen)
        ? learnOfServer(restoration, world, process + 1, seen)
        : { ...network.recordNote(world, process, seen), restoration: world.restoration }
    },

    invariants: {
      ...network.invariants,
      world: [...network.invariants.world, ...ofRestorations],
      known: [...network.invariants.known, ...ofServers],
    },

    showWorld(world: RestoringWorld) {
      const { restoration } = world
      const shown = network.showWorld(world)
      return restoration === null
        ? shown
        : { ...shown, restoration: `${restoration.state}, by server ${restoration.server}` }
    },
  }
}
