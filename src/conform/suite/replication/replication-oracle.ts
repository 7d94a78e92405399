/** The test oracle of the replication tests. It notes each kind of difference once and continues, so that a known mistake hides no other. */
import { EventType, type Notification, type Reply, type Request } from '../../../../spec/vocabulary/index.js'
import { parseRequest } from '../../../compare/scenario/scenario-command.js'
import { formatError, nameOf } from '../../../compare/traces/format-event.js'
import { placedRequest } from '../case-paths.js'
import type { Details } from '../oracle/details.js'
import { DeviationError } from '../oracle/deviation.js'
import { featuresOfRequest } from '../target/features-of.js'
import { compareMembers, type Difference, type Survey } from './compare-members.js'
import { type MemberTree, readMemberTree } from './member-tree.js'
import type { Model } from './model.js'
import type { ReplicationOptions, Session } from './session.js'

export class ReplicationOracle {
  /** Whether a member has been stopped. A mistake that all members make before that is left to the other cases. */
  hasFaults = false
  previous: Survey | undefined
  readonly unchecked = new Set<string>()
  private readonly ordinaryMistakes = new Set<string>()
  /** Each path that a request has named. */
  private readonly paths = new Set<string>()

  constructor(
    readonly model: Model,
    private readonly details: Details,
    private readonly options: ReplicationOptions,
  ) {}

  note({ error, common }: Difference): void {
    if (common !== undefined && !this.hasFaults) {
      this.ordinaryMistakes.add(common)
      this.unchecked.add(`${common}, which is wrong even without a failover`)
    }
    if (common === undefined || !this.ordinaryMistakes.has(common)) this.details.note(error)
  }

  /** Undefined if the server lacks a feature for it. The spec then computes the results without this request. */
  prepare(text: string): Request | undefined {
    const { root, offers } = this.options
    const request = placedRequest(parseRequest(text), root)
    const needed = [...featuresOfRequest(request)]
    if (needed.includes('acls')) needed.push('auth')
    if (needed.includes('ephemerals')) needed.push('resumption', 'closeSession')
    const lacking = needed.find((feature) => !offers(feature))
    if (lacking !== undefined) return void this.unchecked.add(`requests that need ${lacking}`)
    for (const part of request.op === 'multi' ? request.ops : [request])
      if ('path' in part) this.paths.add(part.path)
    return request
  }

  /** Sends a request to the server and to the spec. */
  async call(from: Session, text: string): Promise<void> {
    const request = this.prepare(text)
    if (request === undefined) return
    const due = this.model.call(from.connection, request)
    this.compareReply(from, text, await from.ask(request), due)
  }

  compareReply({ server }: Session, text: string, reply: Reply, expected: Reply): void {
    const [found, due] = [formatOutcome(reply), formatOutcome(expected)]
    if (found === due) return
    const op = text.split(' ')[0]!
    const why = `"${text}" returns ${found} on server ${server}`
    this.note({
      error: new DeviationError(
        'SERVICE-22',
        `member-answers ${op}`,
        why,
        [due],
        'a member answers from a wrong state',
      ),
      common: `the reply ${formatError(expected.err)} to ${op}`,
    })
  }

  readTree({ ask }: Session): Promise<MemberTree> {
    const { root, offers } = this.options
    return readMemberTree(ask, root, this.paths, offers('getACL'))
  }

  /** @param readers a session on each member */
  compare(readers: readonly Session[], members: readonly MemberTree[]): void {
    const now = { due: this.model.readTree(this.options.root), members }
    for (const each of compareMembers(now, this.previous)) this.note(each)
    this.previous = now
    for (const each of readers) this.compareNotifications(each)
  }

  /** A connection that has lasted must have been notified, however its member has learnt of the changes. */
  private compareNotifications({ client, connection, server }: Session): void {
    const found = client!.events
      .splice(0)
      .flatMap((each) => (each.type === 'notification' ? formatNotification(each.notification) : []))
    const due = this.model.notifications[connection]!.splice(0).map(formatNotification)
    for (const [rule, verb, some, others] of [
      ['SERVICE-40', 'omits', due, found],
      ['SERVICE-47', 'invents', found, due],
    ] as const)
      for (const event of some.filter((each) => !others.includes(each))) {
        const why = `server ${server} ${verb} ${event} on an open connection`
        this.note({
          error: new DeviationError(
            rule,
            `member-${verb} notification`,
            why,
            [due.join(', ') || 'no notification'],
            `a member ${verb} notifications after a failover`,
          ),
          common: `the notification ${event.split(' ')[0]!}`,
        })
      }
  }
}

const formatNotification = ({ event }: Notification): string =>
  `${nameOf(EventType, event.type)} ${event.path}`

/** The part of a reply that the comparison of the trees doesn't cover. */
function formatOutcome({ err, result }: Reply): string {
  if (result?.op === 'create') return result.path
  const failed =
    result?.op === 'multi' ? result.results.find((each) => each.op === 'error' && each.err !== 0) : undefined
  return formatError(failed?.op === 'error' ? failed.err : err)
}
