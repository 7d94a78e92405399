/**
 * The reference model of the replication tests: the spec's service, with zxids and times of its own. The tests know the order of their writes,
 * so unlike `parallel-spec.ts` it needs nothing from the server's replies.
 */
import type { AbstractService } from '../../../../spec/service/abstract-service.js'
import { childrenOf, statOf } from '../../../../spec/tree/stat.js'
import type { ConnectResponse, Notification, Reply, Request } from '../../../../spec/vocabulary/index.js'
import { ServiceDriver } from '../../../compare/service-driver.js'
import type { Coverage } from '../../../compare/traces/rule-coverage.js'
import type { InitialState } from '../oracle/parallel-spec.js'
import { fieldsOf, type MemberTree } from './member-tree.js'

export class Model {
  private readonly driver: ServiceDriver
  /** The notifications of each connection so far. */
  readonly notifications: Notification[][] = [[]]

  constructor(
    service: AbstractService,
    private readonly initial: InitialState,
    coverage: Coverage,
  ) {
    const { settings, nodes } = initial
    const tree = new Map([...service.initial(settings).tree, ...nodes])
    this.driver = new ServiceDriver(service, service.initial(settings, { zxid: 1n, tree, now: 1 }), {
      stepped: (step) => {
        coverage.record(step)
        for (const output of step.outputs)
          if (output.type === 'notification') this.notifications[output.connection]!.push(output.notification)
      },
    })
  }

  private get now(): number {
    return this.driver.state.now + 1
  }

  /** Opens or resumes a session, and returns its connection. */
  connect({ sessionId, passwd, timeOut }: ConnectResponse): number {
    const connection = this.notifications.push([]) - 1
    const asked = this.driver.state.sessions.has(sessionId) ? sessionId : 0n
    this.driver.step({
      type: 'connect',
      connection,
      request: { protocolVersion: 0, lastZxidSeen: 0n, timeOut, sessionId: asked, passwd, readOnly: false },
      address: this.initial.address,
      grant: { sessionId, passwd },
      now: this.now,
    })
    return connection
  }

  call(connection: number, request: Request): Reply {
    this.driver.call(connection, 1, request, this.now)
    return this.driver.state.outputs.find((each) => each.type === 'reply')!.reply
  }

  expire(session: bigint): void {
    this.driver.giveUp(session)
    this.driver.step({ type: 'expire', session, now: this.now })
  }

  has(path: string): boolean {
    return this.driver.state.tree.has(path)
  }

  /** All znodes below `root`. */
  readTree(root: string): MemberTree {
    const { tree, settings } = this.driver.state
    return new Map(
      [...tree]
        .filter(([path]) => path.startsWith(`${root}/`))
        .map(([path, { data, acl }]) => [
          path,
          fieldsOf(data, statOf(tree, path, settings), childrenOf(tree, path), acl),
        ]),
    )
  }
}
