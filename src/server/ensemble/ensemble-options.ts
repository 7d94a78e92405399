/** The settings and the environment of a member of an ensemble. */
import type { Logger } from '../../base/platform/logger.js'
import type { PeerNetwork } from '../../base/platform/peer-network.js'
import type { ServerConfig } from '../config/config.js'
import type { Outside } from '../outside.js'
import type { OwnCandidacy } from './candidates.js'
import type { Configuration } from './configuration.js'
import type { OwnData } from './member-data.js'
import type { MemberTrace } from './member-trace.js'
import type { MemberEvents } from './role.js'

export interface ElectionService {
  /**
   * Looks for a leader; `decided` is called with its sid.
   * @param abstained called if an empty server learns that it may have lost its data (ELECTION-22)
   * @param history absent where a test runs an election without a server's data
   */
  look(data: OwnData, abstained?: () => void, history?: OwnCandidacy): void
  /** RECONFIGURATION-32: follows the leader that the last one has named, without votes; then `decided` is called. */
  named(leader: bigint): void
  /** A leader is established, or this server is up to date with one (ELECTION-58). */
  established(epoch: number): void
  /** The active or the seen configuration has changed: its connections, voters and quorums follow it (ELECTION-42). */
  membersChanged(): void
  /** BROADCAST-87: sends no notification until `look` or `named`. Absent where a test or a path of the spec decides elections. */
  withdraw?(): void
  /** Describes a pending configuration that the running search needs, and whose votes are missing. */
  describePending?(): string | undefined
  close(): Promise<void>
}

/** The environment of a member, in addition to that of every server. */
export interface EnsembleOutside extends Outside {
  readonly network: PeerNetwork
  /**
   * A seam for tests that measure harm. It is asked whenever the member is about to resign, abstain or delay writes for a learner,
   * none of which Apache does.
   */
  readonly mayIntervene?: (() => boolean) | undefined
  /**
   * Opens the election port. Rejects if that fails. @param deserted called if this server leads, but has lost the votes
   * of its quorum (ELECTION-48)
   */
  elect(decided: (leader: bigint) => void, deserted: () => void): Promise<ElectionService>
}

export interface EnsembleOptions {
  readonly config: ServerConfig
  /** This member's number. */
  readonly sid: bigint
  readonly configuration: Configuration
  readonly logger: Logger
  readonly events?: MemberEvents
  /** Called for every step of its roles. */
  readonly trace?: MemberTrace
}
