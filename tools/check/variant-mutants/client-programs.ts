/** Random programs of three clients, and what they receive from the spec's service or a variant's. No model of the checker takes part. */
import * as fc from 'fast-check'
import { digestOf } from '../../../spec/acl/acl-model.js'
import type { ServiceEvent, ServiceOutput } from '../../../spec/service/service-events.js'
import type { Service } from '../../../spec/service/service-state.js'
import { service } from '../../../spec/service/standard-service.js'
import { passwordOf } from '../../../spec/session/password.js'
import { apacheSettings, defaultSettings } from '../../../spec/tree/default-settings.js'
import { reapable } from '../../../spec/tree/tree-model.js'
import type { Settings } from '../../../spec/tree/tree-types.js'
import { type Command, parseCommand } from '../../../src/compare/scenario/scenario-command.js'
import { request } from '../../../src/conform/suite/random-programs.js'

export interface Program {
  readonly settings: Settings
  /** Commands of scenario files. */
  readonly lines: readonly string[]
}

/** The service after an event; null if no rule allows it. */
export type ServiceStep = (before: Service, event: ServiceEvent) => Service | null

const configured = {
  extendedTypes: true,
  enforceQuota: true,
  superDigest: digestOf(Buffer.from('super:secret')),
  ensembleNames: ['own'],
}
const settings = fc.oneof(
  { weight: 9, arbitrary: fc.constantFrom(defaultSettings, { ...apacheSettings, ...configured }) },
  { weight: 1, arbitrary: fc.constant({ ...defaultSettings, skipAcl: true }) },
)

const client = fc.constantFrom('a', 'b', 'c')
const acls = [
  'world:anyone:a',
  'world:anyone:cra',
  'world:anyone:cdwa',
  'auth::cdrwa',
  'world:ann:r',
  'digest:ann:r',
]
/** Requests that the programs of `conform` lack, or send too rarely to meet a watch or an ACL. */
const rareRequest = fc.constantFrom(
  ...acls.map((acl) => `setACL /a acl=${acl}`),
  ...['digest super:secret', 'ensemble own', 'ensemble other', 'unknown x'].map((proof) => `auth ${proof}`),
  ...['persistent', 'persistentRecursive'].map((type) => `removeWatches /a type=${type}`),
  ...['create', 'delete', 'setData', 'getACL'].flatMap((op) => [`${op} /a`, `${op} /a/x`]),
  'multi create /zookeeper/quota/a; create /zookeeper/quota/a/zookeeper_limits data=countHardLimit=1; create /zookeeper/quota/a/zookeeper_stats',
)
const connection = fc.oneof(
  fc.constantFrom('connect', 'disconnect', 'closeSession'),
  fc
    .tuple(client, fc.constantFrom('', '', ' passwd=wrong'))
    .map(([whose, passwd]) => `connect session=${whose}${passwd}`),
)
const byClient = (what: fc.Arbitrary<string>) => fc.tuple(client, what).map((words) => words.join(': '))
const line = fc.oneof(
  { weight: 20, arbitrary: byClient(request) },
  { weight: 8, arbitrary: byClient(rareRequest) },
  { weight: 3, arbitrary: byClient(connection) },
  { weight: 1, arbitrary: fc.constantFrom('wait 3000', 'wait 7000', 'wait 50000', 'reap') },
)

export function generatePrograms(count: number, seed: number): Promise<readonly Program[]> {
  const lines = fc.array(line, { minLength: 50, maxLength: 50 })
  return fc.sample(fc.noBias(fc.record({ settings, lines })), { seed, numRuns: count })
}

/** The outputs of each line. */
export function runProgram(
  step: ServiceStep,
  { settings, lines }: Program,
): readonly (readonly ServiceOutput[])[] {
  const run = new ProgramRun(step, service.initial(settings))
  return lines.map((text) => run.execute(parseCommand(text)))
}

class ProgramRun {
  private readonly clients = new Map<string, { readonly connection: number; readonly session: bigint }>()
  private readonly outputs: ServiceOutput[] = []
  private now = 0
  /** Numbers connections, sessions and requests. */
  private count = 0

  constructor(
    private readonly step: ServiceStep,
    private state: Service,
  ) {}

  execute(command: Command): readonly ServiceOutput[] {
    if (command.type === 'wait') this.now += command.ms
    const { now, state } = this
    if (command.type === 'connect') this.connect(command)
    if (command.type === 'request') this.request(command)
    if (command.type === 'disconnect')
      this.take({ type: 'disconnect', connection: this.connectionOf(command.client), now })
    if (command.type === 'reap')
      for (const path of reapable(state.tree, now, state.settings)) this.take({ type: 'reap', path, now })
    // A session ends one line after it was given up, so that clients meet it in between.
    for (const { id: session, givenUp } of [...state.sessions.values()])
      this.take({ type: givenUp ? 'expire' : 'giveUp', session, now })
    return this.outputs.splice(0)
  }

  private request({ client, request }: Extract<Command, { type: 'request' }>): void {
    if (this.state.connections.get(this.connectionOf(client))?.life !== 'open') this.connect({ client })
    const on = { connection: this.connectionOf(client), now: this.now }
    this.take({ type: 'request', xid: ++this.count, request, ...on })
    this.take({ type: 'serve', ...on })
  }

  private connect({
    client,
    session = '',
    wrongPassword = false,
  }: {
    client: string
    session?: string
    wrongPassword?: boolean
  }): void {
    const connection = ++this.count
    const sessionId = this.clients.get(session)?.session ?? 0n
    const grant = { sessionId: BigInt(connection), passwd: passwordOf(BigInt(connection)) }
    const passwd = wrongPassword ? new Uint8Array(16) : passwordOf(sessionId)
    const request = { protocolVersion: 0, lastZxidSeen: 0n, timeOut: 8000, sessionId, passwd }
    this.clients.set(client, { connection, session: sessionId || grant.sessionId })
    this.take({ type: 'connect', connection, request, address: '127.0.0.1', grant, now: this.now })
  }

  private connectionOf(client: string): number {
    return this.clients.get(client)?.connection ?? 0
  }

  private take(event: ServiceEvent): void {
    const after = this.step(this.state, event)
    if (after === null) return
    this.state = after
    this.outputs.push(...after.outputs)
  }
}
