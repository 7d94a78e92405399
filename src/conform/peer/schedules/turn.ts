/** The types of model-based peer tests. A schedule is a path through the spec's ensemble model, and a turn one step of the server under test. */
import type { Event, Server } from '../../../../spec/ensemble/ensemble-server.js'
import type { View, WorldAction } from '../../../../spec/ensemble/ensemble-world.js'
import type { NetworkAction } from '../../../check/model/network.js'
import type { InitialEnsemble } from './initial-disks.js'
import type { ServerStep, Divergence } from './mistaken-servers.js'
import type { WrongPacketType } from './wrong-packets.js'

export type Action = NetworkAction<Event>

/** An event of the server under test, and the expected reaction. */
export interface Turn extends ServerStep {
  /** In the spec's words. */
  readonly describe: () => string
  /** The action of the world that caused the event. */
  readonly world: WorldAction | undefined
  readonly rules: readonly string[]
  /** The number of choices so far. */
  readonly choices: number
  /** Reactions of faulty servers to this turn and the steps after it. */
  readonly divergences: readonly Divergence[]
  /** The rules refuse the packet, and the server closes the connection. */
  readonly isRefused?: true
  /** All servers before the turn, in the order of their sids, and the world's view of them. */
  readonly servers: readonly Server[]
  readonly views: readonly View[]
}

/** Reveals the history of the server under test: by its vote after a crash, its vote after the loss of all others, or the reads of its clients. */
export type Question = 'crash' | 'loss' | 'read'

/** How a schedule ends: with a wrong packet from another server, or with a question. */
export type Ending = WrongPacketType | Question

export interface Schedule {
  readonly initial: InitialEnsemble
  readonly choices: readonly Action[]
  readonly ending: Ending
}
