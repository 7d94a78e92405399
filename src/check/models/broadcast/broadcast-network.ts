/**
 * The checker's model of one epoch of Zab, from the election's result on. It reuses the model `ensemble`, but its first step
 * chooses nondeterministically among the disk states that earlier epochs can leave.
 */
import type { EnsembleSetup, Seen } from '../../../../spec/ensemble/ensemble-network.js'
import type { Event, Machines, Server } from '../../../../spec/ensemble/ensemble-server.js'
import { formatTxns } from '../../../../spec/ensemble/format-ensemble.js'
import type { View, WorldAction } from '../../../../spec/ensemble/ensemble-world.js'
import { inParts } from '../../model/in-parts.js'
import type { Step } from '../../model/network.js'
import { type BudgetedStep, type BudgetedWorld, type Counts, noCounts } from '../ensemble-bounds.js'
import { broadcastStages } from '../ensemble-stages.js'
import { ensembleOf } from '../ensemble-model.js'
import {
  firstServer,
  firstWorld,
  initialDisksOf,
  requestsOf,
  type InitialDisks,
  type InitialDisksBounds,
} from './initial-disks.js'
import { serverName } from '../../../../spec/quorum/server-name.js'
import type { Disk, Ensemble, Packet } from '../../../../spec/broadcast/broadcast-types.js'

/** The bounds of an epoch. */
export interface BroadcastBounds extends InitialDisksBounds, Counts {
  /** Participants. */
  readonly servers: number
  readonly observers: number
  /** Every learner is sent a snapshot. */
  readonly snap: boolean
  /** Symmetry: states that differ only in names are one, and either of two equal votes may win. */
  readonly symmetry: boolean
}

export const defaultBroadcastBounds: BroadcastBounds = {
  servers: 3,
  observers: 0,
  committed: 1,
  uncommitted: 1,
  saved: true,
  ...noCounts,
  transactions: 1,
  snap: false,
  symmetry: true,
}

/** A server's events. `FIND` installs the disk that earlier epochs have left it. */
export type BroadcastEvent = Event | { readonly type: 'FIND'; readonly disk: Disk }
type BroadcastAction = WorldAction | { readonly do: 'find'; readonly disks: readonly Disk[] }

/** A step of the ensemble's world, or the choice of the first disks. */
export type BroadcastStep = Omit<BudgetedStep, 'action' | 'events'> & {
  readonly action: BroadcastAction
  readonly events: readonly { readonly process: number; readonly event: BroadcastEvent }[]
}

export function broadcastNetwork(
  machines: Machines,
  { committed, uncommitted, saved, ...bounds }: BroadcastBounds & Pick<EnsembleSetup, 'quorums'>,
) {
  const ensemble = ensembleOf(machines, { ...bounds, epochs: 1, history: 0 })
  const diskBounds: InitialDisksBounds = { committed, uncommitted, saved }
  const all = ensemble.initial().locals[0]!.peer.ensemble
  const choices = initialDisksOf(all, diskBounds, bounds.symmetry)

  return {
    ...ensemble,
    name: 'broadcast',
    stages: broadcastStages,

    step(process: number, server: Server, event: BroadcastEvent) {
      if (event.type !== 'FIND') return ensemble.step(process, server, event)
      const notes: readonly Seen[] = []
      return { local: firstServer(server, event.disk), sends: [], closes: [], notes, rules: ['BROADCAST-12'] }
    },

    // First the disks, then the election, then all that may happen to an ensemble without another election.
    worldSteps: inParts<BudgetedWorld, View, BroadcastStep>([
      (world) =>
        areDisksChosen(world) ? [] : choices.map((each) => begin(world, all, each, requestsOf(diskBounds))),
      ...ensemble.worldSteps.parts.map(({ steps }) => (world: BudgetedWorld, views: readonly View[]) => {
        if (!areDisksChosen(world)) return []
        const may = steps(world, views)
        return world.left.elections === 0 ? may : may.filter(({ action }) => action.do === 'elect')
      }),
    ]),

    tell(process: number, before: Server, event: BroadcastEvent, step: Step<Server, Packet, Seen>) {
      if (event.type !== 'FIND') return ensemble.tell(process, before, event, step)
      return { text: `${serverName(process + 1, all)} ${formatDisk(event.disk)}`, rules: step.rules, process }
    },
  }
}

/** Every choice of disks records epoch 1 as established, so an empty list means that the choice is still to come. */
const areDisksChosen = ({ established }: BudgetedWorld): boolean => established.length > 0

function begin(
  world: BudgetedWorld,
  ensemble: Ensemble,
  left: InitialDisks,
  requests: number,
): BroadcastStep {
  const { disks } = left
  return {
    action: { do: 'find', disks },
    world: firstWorld(world, left, requests),
    events: disks.map((disk, process) => ({ process, event: { type: 'FIND', disk } as const })),
    crashed: [],
    cut: [],
    isFault: false,
    text: `earlier epochs have left: ${disks.map((disk, at) => `${serverName(at + 1, ensemble)} ${formatDisk(disk)}`).join('; ')}`,
    rules: ['BROADCAST-12'],
  }
}

function formatDisk({ acceptedEpoch, currentEpoch, snapshot, log }: Disk): string {
  const saved = snapshot.txns.length > 0 ? `${formatTxns(snapshot.txns)} in a snapshot, ` : ''
  return `has ${saved}${formatTxns(log)} in its log, acceptedEpoch ${acceptedEpoch}, currentEpoch ${currentEpoch}`
}
