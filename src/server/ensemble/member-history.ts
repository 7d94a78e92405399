/**
 * A member's part in keeping one history: which leaders it refuses (HISTORY-22), and what it stores of the one that it accepts
 * (HISTORY-11, HISTORY-30). Leaders and learners call `offer`, `synchronized` and `established`, in that order.
 */
import {
  beginTerm,
  diverges,
  drawTermId,
  haveSameOrigin,
  type History,
  unnamedHistory,
} from '../../core/history/history.js'
import { formatHex, makeZxid } from '../../core/tree/zxid.js'
import type { AnnouncedHistory } from '../../core/wire/peer/history-bytes.js'
import { describeMovingAway } from '../storage/folders.js'
import type { StoredHistory } from '../storage/stored-history.js'
import type { Configuration } from './configuration.js'
import type { MemberData } from './member-data.js'

export class MemberHistory {
  /** The list of the leader that has synchronized this server last, as one line. */
  private leadersList = ''

  constructor(
    private readonly sid: bigint,
    private readonly data: MemberData,
    private readonly configuration: Configuration,
    private readonly random: () => number,
  ) {}

  /** Decides the lists of this start, once the data is loaded. Throws if the server must not start. */
  async open(): Promise<void> {
    const { configuration, data, stored } = this
    const { current: currentEpoch, accepted: acceptedEpoch } = data.epochs
    const loaded = { logged: data.loggedConfiguration, currentEpoch, acceptedEpoch }
    // HISTORY-33: an override counts once, so the remembered lists must be gone before the start uses it up.
    if (configuration.isChosen(loaded)) stored.remember([])
    await stored.saveWithMark()
    configuration.open(loaded)
    configuration.remember(stored.lists)
  }

  /** What this server tells the others. */
  get own(): AnnouncedHistory {
    const { stored, configuration, sid } = this
    return {
      ...stored.upTo(this.data.tree.lastProcessedZxid),
      isInEveryQuorum: configuration.isInEveryQuorum(sid) ?? stored.isStandalone,
    }
  }

  /** @param history undefined for a server that names no terms */
  accepts(history: History | undefined): boolean {
    return this.stored.accepts(history ?? unnamedHistory)
  }

  /** HISTORY-31: whether a leader also needs a quorum of a list that this server only remembers. */
  get needsPreviousList(): boolean {
    return this.configuration.previous.length > 0
  }

  /** HISTORY-23 */
  needsSnapshot(leader: History | undefined): boolean {
    return leader !== undefined && diverges(this.own, leader)
  }

  /** HISTORY-10: this server leads in an epoch. Durable once it resolves. */
  beginTerm(epoch: number): Promise<void> {
    const { own } = this
    return this.offer(epoch, { ...own, terms: beginTerm(own, drawTermId(this.random()), makeZxid(epoch)) })
  }

  /** What this server offers to its learners, after `beginTerm`. */
  get ofLeader(): AnnouncedHistory {
    return { ...this.own, terms: this.stored.offeredTerms }
  }

  /** Durable once it resolves. */
  offer(epoch: number, leader: History | undefined): Promise<void> {
    return this.durably(this.stored.offer({ epoch, terms: (leader ?? unnamedHistory).terms }))
  }

  /**
   * This server has its leader's data. The earlier lists still count, because the leader may fail before a quorum has stored
   * its list. Durable once it resolves.
   * @param list the leader's configuration as text; undefined if the leader has sent none
   */
  synchronized(list: string | undefined): Promise<void> {
    const { stored, configuration } = this
    stored.adopt(this.data.tree.lastProcessedZxid)
    this.leadersList = configuration.toRemembered(list)
    return this.remember([...new Set([...stored.lists, this.leadersList])], stored.isStandalone)
  }

  /** The leader's list is the only one from now on. Until this is durable, a restart only waits for more servers than it needs. */
  established(): Promise<void> {
    return this.remember([this.leadersList], false)
  }

  /** HISTORY-24: tells the operator why this server refuses another one, and how to go on. */
  describeRefusal(sid: bigint, history: History | undefined): string {
    const mark = this.stored.mark!
    const finding =
      history === undefined
        ? 'Like Apache and zoospec 0.5.0, it names no terms, so nothing shows that it has what this server wrote standalone'
        : haveSameOrigin(history, mark)
          ? `Its data is older, or has parted from this server's, and ends at zxid ${formatHex(history.last)}`
          : `Its data, up to zxid ${formatHex(history.last)}, is of another history, as after a restore or a start with empty servers`
    return (
      `server ${sid} lacks the change ${formatHex(mark.zxid)}, which this server has committed, so this server neither elects nor follows it (HISTORY-22). ` +
      `${finding}. This server has the newer data of its own history; zoospec postmortem shows whether the other has writes of its own. ` +
      `To keep this server's data, stop all servers that have the other data, move their version-2 directories away, and start them one at a time. ` +
      `To keep theirs, stop this server, ${describeMovingAway(this.data.directory.folders)}, and start it again`
    )
  }

  private get stored(): StoredHistory {
    return this.data.directory.history
  }

  private remember(lists: readonly string[], isStandalone: boolean): Promise<void> {
    this.stored.remember(lists, isStandalone)
    this.configuration.remember(lists)
    return this.durably(this.stored.save())
  }

  private durably(write: Promise<void>): Promise<void> {
    const { fsyncs } = this.data.directory
    fsyncs.begin()
    return write.finally(() => fsyncs.finish())
  }
}
