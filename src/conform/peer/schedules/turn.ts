/**
 * The types of model-based peer tests, in which the suite simulates all servers of an ensemble but one. A schedule is a path
 * through the spec's ensemble model, and a turn is one step of the server under test on that path. The "world" is the model's
 * environment: it causes crashes, starts, election results and client requests.
 */
import type { Event, Server } from '../../../../spec/ensemble/ensemble-server.js'
import type { View, WorldAction } from '../../../../spec/ensemble/ensemble-world.js'
import type { NetworkAction } from '../../../check/model/network.js'
import type { InitialEnsemble } from './initial-disks.js'
import type { ServerStep, Divergence } from './mistaken-servers.js'
import type { Difference } from './variant/differences.js'
import type { WrongPacketType } from './wrong-packets.js'

/** A nondeterministic choice of the model: a packet's delivery or loss, a server's internal step, or an action of the world. */
export type Action = NetworkAction<Event>

/** An event of the server under test, and the expected reaction. */
export interface ScheduleTurn extends ServerStep {
  /** Formats the step as a sentence. */
  readonly describe: () => string
  /** The action of the world that caused the event; undefined for a packet or an internal step. */
  readonly world: WorldAction | undefined
  /** The ids of the rules that prescribe the reaction. */
  readonly rules: readonly string[]
  /** How many of {@link Schedule.choices} have been applied, including the one that caused this turn. */
  readonly choices: number
  /** The known bugs that this turn's choice exposes, each with the reaction of a server that has the bug. */
  readonly divergences: readonly Divergence[]
  /** With a variant: its changes that matter to this turn's choice, each with the reaction of a server that lacks the change. */
  readonly differences: readonly Difference[]
  /** Set if the event is a packet that the rules forbid, so that the server must close the connection. */
  readonly isRefused?: true
  /** The model's state of each server before the turn, in the order of their sids. */
  readonly servers: readonly Server[]
  /** The part of each of those states that the world depends on, such as the server's role, leader and vote. */
  readonly views: readonly View[]
}

/**
 * A final probe that reveals which transactions the server under test has. `crash` restarts it and `loss` crashes its leader or
 * followers: either way, its next vote shows its last zxid. `read` has clients read its tree.
 */
export type Question = 'crash' | 'loss' | 'read'

/** A wrong packet comes from another server. */
export type ScheduleEnding = WrongPacketType | Question

export interface Schedule {
  readonly initial: InitialEnsemble
  readonly choices: readonly Action[]
  readonly ending: ScheduleEnding
}
