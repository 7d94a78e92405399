/** The simulation's oracle for reconfiguration: configurations form one chain, and each leader has the newest (RECONFIGURATION-80). */
import { isDeepStrictEqual } from 'node:util'
import { ErrorCode, type Zxid } from '../../../../spec/vocabulary/index.js'
import { readConfigText } from '../../../server/config/dynamic-config.js'
import {
  configText,
  type EnsembleConfig,
  hasSameVotes,
  isFromReconfig,
  verifierOf,
  versionOf,
} from '../../../server/config/ensemble-config.js'
import type { Configuration } from '../../../server/ensemble/configuration.js'
import { StorageError } from '../../../server/storage/errors.js'
import { newConfiguration, type Transaction } from '../../../core/tree/txn.js'
import { Violation } from './violation.js'

interface Machine {
  readonly sid: bigint
  readonly server: { readonly serving: string | undefined } | undefined
  readonly hasFailedToWrite: boolean
  hasFailedToStore: boolean
}

export class ActiveMembers {
  /** The number of committed changes. */
  changes = 0
  /** Whether an operator may have replaced a reconfig by a list of version 0 (RECONFIGURATION-52b). */
  hasStaticLists = false
  /** Each configuration that has been active, oldest first. */
  readonly lists: EnsembleConfig[]
  private before: EnsembleConfig | undefined
  /** Pending and previous configurations, each with the last write that needs its quorum (RECONFIGURATION-21). */
  private needed: { readonly config: EnsembleConfig; readonly until: Zxid }[] = []
  private lastProposed = 0n

  /** @param active at the start */
  constructor(private active: EnsembleConfig) {
    this.lists = [active]
  }

  /** RECONFIGURATION-53: an operator has given all servers another list. */
  replace(list: EnsembleConfig): void {
    // It takes the place of the last reconfig, so that no leader may return to that one.
    this.follow({ ...list, version: reconfigOf(this.active) })
    this.lists[this.lists.length - 1] = list
    this.before = undefined
  }

  /** Some server has appended a transaction to its log. */
  appended(transaction: Transaction): void {
    const { zxid } = transaction.header
    if (zxid <= this.lastProposed) return
    this.lastProposed = zxid
    const config = parseChange(transaction)
    if (config !== undefined) this.needed.push({ config, until: zxid })
  }

  /** The next transaction of the order. */
  committed(transaction: Transaction): void {
    this.before = undefined
    const config = parseChange(transaction)
    if (config !== undefined) {
      this.changes++
      this.needed.push({ config: this.active, until: this.lastProposed })
      this.follow(config)
    }
    this.needed = this.needed.filter(({ until }) => until > transaction.header.zxid)
  }

  /** A leader is established, and with it the last configuration that it has seen (RECONFIGURATION-42). */
  leads(
    sid: bigint,
    { active, overridden = 0n }: { readonly active: EnsembleConfig; readonly overridden?: Zxid },
  ): void {
    this.before = undefined
    const [found, known] = [reconfigOf(active), reconfigOf(this.active)]
    // A static list has no place in the chain, so its votes alone must be right. So must those of a list that a server
    // has kept under a static leader, in place of the last reconfig (RECONFIGURATION-55).
    const isOutsideChain = found === 0n || (found < known && overridden >= known)
    const isSame = found === known || (isOutsideChain && this.hasStaticLists)
    if (isSame ? !hasSameVotes(active, this.active) : found < known)
      throw new Violation(
        'RECONFIGURATION-81',
        `server ${sid} leads with the configuration ${shown(active)}, but ${shown(this.active)} is active`,
      )
    if (found > known) this.follow(active)
  }

  /** The version of the last committed reconfig, or 0. */
  get lastReconfig(): Zxid {
    return reconfigOf(this.active)
  }

  /** The voters whose quorums decided about the last commit or leader: those of two configurations while one follows the other. */
  get voters(): readonly ReadonlySet<bigint>[] {
    return [this.before, this.active].flatMap((each) => (each === undefined ? [] : [verifierOf(each).voters]))
  }

  /** RECONFIGURATION-35: whether some servers are a majority of each configuration that their leader needs. */
  isQuorum(sids: readonly number[]): boolean {
    return [this.active, ...this.needed.map(({ config }) => config)].every((config) => {
      const { voters } = verifierOf(config)
      return 2 * sids.filter((sid) => voters.has(BigInt(sid))).length > voters.size
    })
  }

  /** RECONFIGURATION-31, RECONFIGURATION-33: whether a change after some configuration has replaced a server's leader, or changed its role. */
  displaces(sid: bigint, leader: bigint, since: EnsembleConfig): boolean {
    const observes = ({ members }: EnsembleConfig) => members.get(sid)?.role === 'observer'
    const keepsLeader = ({ members }: EnsembleConfig) =>
      members.get(leader)?.role === 'participant' &&
      isDeepStrictEqual(members.get(leader)!.quorum, since.members.get(leader)?.quorum)
    return this.lists
      .slice(1)
      .filter((config) => versionOf(config) >= versionOf(since))
      .some((config) => observes(config) !== observes(since) || !keepsLeader(config))
  }

  private follow(next: EnsembleConfig): void {
    this.lists.push(next)
    this.before = this.active
    this.active = next
  }
}

/** RECONFIGURATION-11: a failure to store a proposal justifies SystemError, wherever in the storage it arises. */
export function watchProposals(member: Machine, configuration: Configuration): void {
  const propose = configuration.propose.bind(configuration)
  configuration.propose = (text) => {
    try {
      propose(text)
    } catch (error) {
      member.hasFailedToStore ||= error instanceof StorageError
      throw error
    }
  }
}

/** RECONFIGURATION-11: a leader proposes SystemError only if its storage has refused a write. */
export function checkRefusal(member: Machine, { txn }: Transaction): void {
  if (txn.op !== 'error' || txn.err !== ErrorCode.SystemError || member.server?.serving !== 'leading') return
  if (!member.hasFailedToStore && !member.hasFailedToWrite)
    throw new Violation(
      'RECONFIGURATION-11',
      `server ${member.sid} answers SystemError, although its disk has no fault`,
    )
}

export function parseChange(transaction: Transaction): EnsembleConfig | undefined {
  const text = newConfiguration(transaction)
  return text === undefined ? undefined : readConfigText(Buffer.from(text).toString(), 'the reconfiguration')
}

/** BROADCAST-101: the first list has several versions, and 0 on a server without `reconfigEnabled`. */
const reconfigOf = (list: EnsembleConfig): Zxid => (isFromReconfig(list) ? versionOf(list) : 0n)

const shown = (ensemble: EnsembleConfig): string => configText(ensemble).replaceAll('\n', ' ')
