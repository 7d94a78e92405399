/** The simulation's oracle for mutual exclusion: compares the clients that believe they hold a lock with the lock's committed znodes. */
import type { SessionId } from '../../../spec/vocabulary/index.js'
import { formatHex } from '../../core/tree/zxid.js'
import { Violation } from '../ensemble/oracle/violation.js'
import type { CommittedState } from './recipe-workload.js'

/** A znode in the lock's queue. `token` is its fencing token, the czxid. */
interface Contender {
  readonly path: string
  readonly owner: SessionId
  readonly token: bigint
}

/** LOCK-15: readers share a lock. */
const isReader = ({ path }: Contender): boolean => path.includes('__READ__')

const numberOf = ({ path }: Contender): number => Number(path.slice(-10))

export class Holders {
  /** By token. */
  private readonly holding = new Map<bigint, Contender>()
  /**
   * The greatest token of any holder, which a writer's must exceed, and of any writer (`alone`), which a reader's must exceed.
   */
  private newest = { any: 0n, alone: 0n }

  constructor(
    private readonly committed: CommittedState,
    private readonly folder: string,
  ) {}

  /** A client gets the lock. */
  add(token: bigint): void {
    const own = this.contenders().find((each) => each.token === token)
    // The znode is gone: the client's session has ended, and the client doesn't know yet (LOCK-22).
    if (own === undefined) return
    this.holding.set(token, own)
    const { any, alone } = this.newest
    const earlier = isReader(own) ? alone : any
    if (token <= earlier)
      throw new Violation(
        'LOCK-20',
        `a holder has token ${formatHex(token)}, and an earlier one ${formatHex(earlier)}`,
      )
    if (token > any) this.newest = { any: token, alone: isReader(own) ? alone : token }
    this.check()
  }

  /** A client gives the lock up. */
  delete(token: bigint): void {
    this.holding.delete(token)
  }

  /** LOCK-41: a holder whose session lives has the first znode, or a reader's with only readers before it. */
  check(): void {
    if (this.holding.size === 0) return
    const queue = this.contenders()
    for (const own of this.holding.values()) {
      const { token, owner, path } = own
      const place = queue.findIndex((each) => each.token === token)
      const first = queue.slice(0, place + 1).find((each) => !(isReader(own) && isReader(each))) ?? own
      if (!this.committed.isAlive(owner)) this.holding.delete(token)
      else if (place === -1 || first.token !== token)
        throw new Violation(
          'LOCK-41',
          `a client holds the lock by ${path}, and its session lives, but ${place === -1 ? 'there is no such znode' : `${first.path} comes first`}`,
        )
    }
  }

  /** LOCK-42: nobody wants the lock any more. */
  checkEmpty(): void {
    const [first] = this.contenders()
    if (first !== undefined)
      throw new Violation('LOCK-42', `${first.path} is left, and no client has or wants the lock`)
  }

  /** Sorted by sequence number, which never wraps around in a simulation. */
  private contenders(): readonly Contender[] {
    return [...this.committed.tree]
      .filter(([path]) => path.startsWith(`${this.folder}/`) && !path.includes('/_mark-'))
      .map(([path, { ephemeralOwner, czxid }]) => ({ path, owner: ephemeralOwner, token: czxid }))
      .sort((a, b) => numberOf(a) - numberOf(b))
  }
}
