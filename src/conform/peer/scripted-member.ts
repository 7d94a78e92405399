/** A test double for an ensemble member, created by `stage.ts`. A case makes it vote, lead the server under test, or follow it. */
import type { Link, PeerPort } from '../../base/platform/peer-network.js'
import type { LearnerInfo } from '../../core/wire/peer/quorum-message.js'
import { DeviationError } from '../suite/oracle/deviation.js'
import { succeeds } from '../suite/with-limit.js'
import { LeaderConnection } from './leader-connection.js'
import { LearnerConnection } from './learner-connection.js'
import { type MemberOptions, ScriptedVoter } from './scripted-voter.js'
import { waitUntil } from '../suite/wait-until.js'

/** A learner's default FOLLOWERINFO. */
export type LearnerOptions = Partial<LearnerInfo> & { readonly isObserver?: boolean }

export class ScriptedMember {
  readonly voter: ScriptedVoter
  /** Connections of the server to this member's quorum port. */
  private readonly learners: LearnerConnection[] = []
  private usedLearners = 0
  private readonly leaders: LeaderConnection[] = []
  private port: PeerPort | undefined

  constructor(private readonly options: MemberOptions) {
    this.voter = new ScriptedVoter(options)
  }

  get sid(): number {
    return this.options.sid
  }

  async listen(): Promise<void> {
    const { network, quorum } = this.options
    await this.voter.listen()
    this.port = await network.listen(quorum, (link) => {
      const learner = new LearnerConnection(link, this.options)
      this.learners.push(learner)
      return learner.listener
    })
  }

  async close(): Promise<void> {
    await Promise.all([this.voter.close(), this.port?.close()])
    for (const leader of this.leaders) leader.close()
  }

  /** From now on, only new votes and new connections of the server count. */
  mark(): void {
    this.voter.mark()
    this.usedLearners = this.learners.length
  }

  /** The server's next connection to this member, as its learner. */
  async learner(rule: string): Promise<LearnerConnection> {
    const found = await waitUntil(() => this.learners[this.usedLearners], this.options.replyTimeout)
    if (found === undefined)
      throw new DeviationError(
        rule,
        'does-not-follow',
        `the server does not connect to ${this.sid}, its leader`,
        ['a connection'],
      )
    this.usedLearners++
    return found
  }

  /** Whether the server has come as a learner since the last mark. */
  get hasLearner(): boolean {
    return this.learners.length > this.usedLearners
  }

  /**
   * Connects to the server as its learner, as soon as it accepts learners, and sends FOLLOWERINFO.
   * @param isWelcome whether the connection is to stay
   */
  async follow(rule: string, asks: LearnerOptions = {}, isWelcome = true): Promise<LeaderConnection> {
    const { replyTimeout, server, sid } = this.options
    const { isObserver = false, ...info } = asks
    const connection = await waitUntil(async () => {
      const connection = await this.connect()
      if (connection === undefined) return undefined
      connection.send({
        type: isObserver ? 'OBSERVERINFO' : 'FOLLOWERINFO',
        acceptedEpoch: 0,
        sid: BigInt(sid),
        protocolVersion: 0x1_0000,
        configVersion: 0n,
        ...info,
      })
      if (!isWelcome) return connection
      // A server that doesn't lead yet may close the connection at once (BROADCAST-65).
      return (await connection.endsWithin(50)) ? undefined : connection
    }, replyTimeout)
    if (connection !== undefined) return connection
    throw new DeviationError(
      rule,
      'accepts-no-learner',
      `server ${server.sid} was elected, but accepts no learner`,
      ['a connection that stays open'],
    )
  }

  /** A new connection to the server's quorum port; undefined if it is refused. */
  async connect(): Promise<LeaderConnection | undefined> {
    const { network, server, replyTimeout } = this.options
    let connection: LeaderConnection | undefined
    const listen = (link: Link) => {
      connection = new LeaderConnection(link, this.options)
      this.leaders.push(connection)
      return connection.listener
    }
    return (await succeeds(network.connect(server.quorum, replyTimeout, listen))) ? connection : undefined
  }
}
