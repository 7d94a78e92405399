/** The simulation's workload and oracle for the client's double barrier: clients pass it in pairs, and at the end all together. */
import { Violation } from '../ensemble/oracle/violation.js'
import type { CommittedState, RecipeWorkload, User } from './recipe-workload.js'

const pairs = '/pairs'
const everybody = '/everybody'

const numberOf = (path: string): number => Number(path.slice(-10))

export class BarrierWorkload implements RecipeWorkload {
  readonly progress = 'BARRIER-32'
  /** The gates seen so far, by their parent's czxid, because sequence numbers restart if the parent is recreated. */
  private readonly gates = new Map<bigint, Set<number>>()

  constructor(private readonly committed: CommittedState) {}

  async use(user: User): Promise<void> {
    const { client, random, isLast, clients } = user
    const [folder, size] = isLast ? [everybody, clients] : [pairs, 2]
    const held = await client.barrier(folder, size, { signal: user.timeoutSignal(3000, 1) })
    user.tell(`is in with ${size - 1} others`)
    await user.sleep(random.part() * 300)
    user.tell('is ready to get out')
    await held.release()
    if (isLast && this.membersOf(everybody).length > 0)
      throw new Violation('BARRIER-31', `${user.name} is out before all others are`)
  }

  /**
   * BARRIER-30: each new gate must admit enough clients. The znode `gate-N` admits the members after the previous gate, up to N.
   */
  check(): void {
    const { tree } = this.committed
    for (const path of tree.keys()) {
      const [, folder, gate] = /^(.*)\/(gate-.*)$/.exec(path) ?? []
      if (folder === undefined) continue
      const { czxid } = tree.get(folder)!
      const earlier = this.gates.get(czxid) ?? new Set()
      this.gates.set(czxid, earlier)
      const number = numberOf(path)
      if (earlier.has(number)) continue
      const last = Math.max(-1, ...[...earlier].filter((other) => other < number))
      const group = this.membersOf(folder).map(numberOf)
      const size = group.filter((member) => member > last && member <= number).length
      earlier.add(number)
      if (folder === pairs && size < 2)
        throw new Violation('BARRIER-30', `${gate} opens for ${size} clients instead of 2`)
    }
  }

  checkEnd(): void {
    const [left] = [...this.membersOf(pairs), ...this.membersOf(everybody)]
    if (left !== undefined)
      throw new Violation('BARRIER-20', `${left} is left, and no client is at the barrier`)
  }

  private membersOf(folder: string): readonly string[] {
    return [...this.committed.tree.keys()].filter(
      (path) => path.startsWith(`${folder}/`) && path.includes('-member-'),
    )
  }
}
