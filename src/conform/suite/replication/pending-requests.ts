/** The requests that wait on a member which is paused or has no quorum. Any prefix of the writes may take effect (SERVICE-55). */
import { ErrorCode, type Reply, type Request } from '../../../../spec/vocabulary/index.js'
import { isSame } from '../../../compare/traces/compare-outputs.js'
import { formatValue } from '../../../compare/traces/format-event.js'
import { DeviationError } from '../oracle/deviation.js'
import { withLimit } from '../with-limit.js'
import type { MemberTree } from './member-tree.js'
import type { ReplicationOracle } from './replication-oracle.js'
import { isDecided, type Session } from './session.js'
import { pendingWrites, readOfRound } from './workload.js'

interface SentRequest {
  readonly text: string
  readonly request: Request
  reply?: Reply
}

/** How long a member without a quorum is watched, in milliseconds. */
const noQuorumTime = 500

const isOk = (sent: SentRequest | undefined): boolean => sent?.reply?.err === ErrorCode.Ok

export class PendingRequests {
  private readonly answers: Promise<unknown>[] = []
  /** By the znode that shows their effect. */
  private readonly writes = new Map<string, SentRequest>()
  private readonly sync: SentRequest | undefined
  private readonly readAfterSync: SentRequest | undefined
  private readonly readAfterWrites: SentRequest | undefined

  /** @param isFollower a deposed leader may answer `sync` without its successor's writes (SERVICE-33b) */
  constructor(
    readonly from: Session,
    private readonly oracle: ReplicationOracle,
    root: string,
    isFollower: boolean,
  ) {
    this.sync = isFollower ? this.send('sync /') : undefined
    this.readAfterSync = this.sync && this.send(readOfRound)
    for (const [path, text] of pendingWrites) {
      const sent = this.send(text)
      if (sent !== undefined) this.writes.set(root + path, sent)
    }
    this.readAfterWrites = this.send(readOfRound)
  }

  async awaitReplies(limit: number): Promise<void> {
    await withLimit(Promise.all(this.answers), limit)
  }

  /** SERVICE-26: without a quorum, neither a reply nor another client's read shows a write. */
  async expectNoEffect(reader: Session): Promise<void> {
    await this.awaitReplies(noQuorumTime)
    const tree = await withLimit(this.oracle.readTree(reader), noQuorumTime).catch(() => undefined)
    for (const [path, write] of this.writes) {
      if (isOk(write))
        this.note(
          'SERVICE-26',
          'answered',
          `"${write.text}" succeeds without a quorum`,
          'a write is answered without a quorum',
        )
      else if (tree !== undefined && this.hasChanged(path, tree, reader.server))
        this.note(
          'SERVICE-26',
          'visible',
          `${reader.name} reads the effect of "${write.text}"`,
          'a write is visible without a quorum',
        )
    }
  }

  /** Applies those writes to the spec that another member's tree shows. Returns a line for the transcript. */
  resolve(tree: MemberTree, server: number): string {
    const { from, oracle } = this
    let lost: SentRequest | undefined
    let count = 0
    for (const [path, write] of this.writes) {
      const { text, request, reply } = write
      const mustFail = request.op === 'create' && oracle.model.has(request.path)
      const isApplied = !mustFail && this.hasChanged(path, tree, server)
      if (isApplied && lost !== undefined)
        this.note(
          'SERVICE-55',
          'skipped',
          `"${text}" has taken effect, but not the earlier "${lost.text}"`,
          'a failover skips a write of a connection',
        )
      if (isApplied) count++
      else if (reply === undefined) lost ??= write
      if (isDecided(reply))
        oracle.compareReply(from, text, reply, oracle.model.call(from.connection, request))
      else if (isApplied) oracle.model.call(from.connection, request)
    }
    if (isOk(this.sync)) this.expectRecent(this.readAfterSync!, 'SERVICE-33', 'sync')
    if ([...this.writes.values()].some(isOk)) this.expectRecent(this.readAfterWrites!, 'SERVICE-25', 'write')
    return `< ${count} of ${this.writes.size} pending writes have taken effect on server ${server}`
  }

  private expectRecent({ text, request, reply }: SentRequest, rule: string, after: string): void {
    const { result: due } = this.oracle.model.call(this.from.connection, request)
    if (reply?.result?.op !== 'getData' || due?.op !== 'getData' || isSame(reply.result.data, due.data))
      return
    const why = `after a ${after}, "${text}" returns ${formatValue(reply.result.data)} instead of ${formatValue(due.data)}`
    this.note(rule, `stale-after-${after}`, why, `a member that wakes up returns old data after a ${after}`)
  }

  private hasChanged(path: string, tree: MemberTree, server: number): boolean {
    const [now, before] = [tree.get(path), this.oracle.previous!.members[server - 1]!.get(path)]
    return !isSame([now?.data, now?.children], [before?.data, before?.children])
  }

  private note(rule: string, code: string, why: string, cause: string): void {
    this.oracle.note({ error: new DeviationError(rule, `pending-request ${code}`, why, [], cause) })
  }

  private send(text: string): SentRequest | undefined {
    const request = this.oracle.prepare(text)
    if (request === undefined) return undefined
    const sent: SentRequest = { text, request }
    this.answers.push(
      this.from.client!.request(request).then(
        (reply) => (sent.reply = reply),
        () => {},
      ),
    )
    return sent
  }
}
