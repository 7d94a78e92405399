/**
 * An ensemble whose writes can be kept uncommitted. Three of four servers run, so each write needs the ACKs of all three, and a proxy
 * holds back those of one follower.
 */
import { setTimeout as sleep } from 'node:timers/promises'
import { ProxiedEnsemble } from '../../src/conform/io/proxied-ensemble.js'
import { PacketType } from '../../src/core/wire/peer/quorum-packet.js'
import { newFolder, removeFolder } from '../support/folders.js'

const running = [1, 2, 3]
const replyTimeout = 30_000

export class HeldWrites {
  private constructor(
    private readonly folder: string,
    private readonly ensemble: ProxiedEnsemble,
    readonly leader: number,
    /** The follower whose ACKs can be held back. */
    readonly first: number,
    readonly second: number,
  ) {}

  /** Resolves when the servers serve. @param command as in `ServerProcess` */
  static async start(command: string): Promise<HeldWrites> {
    const folder = newFolder()
    const settings = ['tickTime=1000', 'initLimit=20', 'syncLimit=20', 'admin.enableServer=false']
    const ensemble = await ProxiedEnsemble.make({
      command,
      folder,
      settings,
      sids: [1, 2, 3, 4],
      observers: 0,
    })
    try {
      await Promise.all(running.map((name) => ensemble.start(name, replyTimeout)))
      const leader = await leaderOf(ensemble)
      const [first, second] = running.filter((name) => name !== leader)
      return new HeldWrites(folder, ensemble, leader, first!, second!)
    } catch (error) {
      await remove(ensemble, folder)
      throw error
    }
  }

  port(server: number): number {
    return this.ensemble.server(server).clientPort
  }

  /** Holds back the ACKs of the first follower from its clients' next write below a path on. */
  hold(path: string): void {
    const { ensemble, first, leader } = this
    ensemble.quorum.hold(
      first,
      leader,
      (packet, before) =>
        packet?.type === PacketType.ACK &&
        before.some(({ type, data }) => type === PacketType.REQUEST && data?.includes(`${path}/`) === true),
    )
  }

  async untilHeld(): Promise<void> {
    const { quorum } = this.ensemble
    await this.until('a write', () => quorum.waiting(this.first, this.leader).length > 0)
  }

  /** Resolves when a client of the second follower has sent the leader one more request. */
  async untilSecondAsks(): Promise<void> {
    const requests = () =>
      this.ensemble.quorum.passed(this.second, this.leader).filter(({ type }) => type === PacketType.REQUEST)
    const before = requests().length
    await this.until(`a request through server ${this.second}`, () => requests().length > before)
  }

  /** Lets the writes be committed. */
  release(): void {
    this.ensemble.quorum.release(this.first, this.leader)
  }

  stop(): Promise<void> {
    return remove(this.ensemble, this.folder)
  }

  private async until(what: string, isSo: () => boolean): Promise<void> {
    for (const end = performance.now() + replyTimeout; !isSo(); await this.ensemble.quorum.more(100))
      if (performance.now() > end) throw new Error(`${what} was expected within ${replyTimeout} ms`)
  }
}

async function leaderOf(ensemble: ProxiedEnsemble): Promise<number> {
  for (const end = performance.now() + replyTimeout; performance.now() < end; await sleep(50)) {
    const modes = await Promise.all(running.map(async (name) => (await ensemble.status(name))?.mode))
    if (modes.includes('leader') && !modes.includes(undefined)) return running[modes.indexOf('leader')]!
  }
  throw new Error(`no leader within ${replyTimeout} ms`)
}

async function remove(ensemble: ProxiedEnsemble, folder: string): Promise<void> {
  await ensemble.close()
  removeFolder(folder)
}
