/** The simulation's workload and oracle for the client's group membership: clients join and leave, also under names that are taken. */
import type { SessionId } from '../../../spec/vocabulary/index.js'
import { formatHex } from '../../core/tree/zxid.js'
import { Violation } from '../ensemble/oracle/violation.js'
import type { CommittedState, RecipeWorkload, User } from './recipe-workload.js'

const folder = '/group'
/** Names that several clients use, like those of processes that restart. */
const sharedNames = 3

export class MembershipWorkload implements RecipeWorkload {
  readonly progress = 'MEMBERSHIP-33'
  /** Members by their path, with the session in which they joined. */
  private readonly members = new Map<string, SessionId>()
  /** Members that stay. */
  private readonly staying = new Set<string>()
  /** The names of the members that each client has seen last. */
  private readonly seen = new Map<string, string>()

  constructor(private readonly committed: CommittedState) {}

  async use(user: User): Promise<void> {
    const { client, random, isLast } = user
    const name = isLast ? user.name : `member${random.below(sharedNames)}`
    const path = `${folder}/${name}`
    const member = await client.join(folder, name, user.name, { signal: user.timeoutSignal(3000) })
    const session = client.session.id
    user.tell(`is ${name} in session ${formatHex(session)}`)
    this.members.set(path, session)
    this.check()
    if (isLast && random.below(2) === 0) return void this.staying.add(name)
    await user.sleep(random.part() * 2000)
    if (this.members.get(path) === session) this.members.delete(path)
    user.tell(`leaves as ${name}`)
    await member.leave()
    if (client.session.gone.aborted) return // CLIENT-25: nobody waits for the znode any more, and it may still be there.
    if (this.committed.tree.get(path)?.ephemeralOwner === client.session.id)
      throw new Violation('MEMBERSHIP-31', `${user.name} has left, but ${path} is still of its session`)
  }

  async observe({ client, name }: User): Promise<void> {
    for await (const members of client.members(folder)) this.seen.set(name, [...members.keys()].sort().join())
  }

  /** MEMBERSHIP-30: a member whose session lives has a znode of that session. */
  check(): void {
    for (const [path, session] of this.members)
      if (!this.committed.isAlive(session)) this.members.delete(path)
      else if (this.committed.tree.get(path)?.ephemeralOwner !== session)
        throw new Violation(
          'MEMBERSHIP-30',
          `${path} is not of session ${formatHex(session)}, which lives, and whose client is a member`,
        )
  }

  checkEnd(users: readonly string[]): void {
    const listed = [...this.committed.tree.keys()]
      .filter((path) => path.startsWith(`${folder}/`))
      .map((path) => path.slice(folder.length + 1))
    const [due, found] = [[...this.staying], listed].map((names) => names.sort().join())
    if (found !== due) throw new Violation('MEMBERSHIP-33', `the members are ${found}; expected ${due}`)
    for (const name of users)
      if (this.seen.get(name) !== due)
        throw new Violation('CLIENT-42', `${name} sees the members ${this.seen.get(name)}; they are ${due}`)
  }
}
