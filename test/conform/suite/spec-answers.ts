/** Runs a written case on the spec alone, and records how each request is answered. `case-coverage.test.ts` measures the cases with it. */
import { isDeepStrictEqual } from 'node:util'
import type { Asked as Sent, ServiceOutput } from '../../../spec/service/service-events.js'
import type { Service } from '../../../spec/service/service-state.js'
import { service } from '../../../spec/service/standard-service.js'
import { type Checked, findRefusal, type Validator } from '../../../spec/tree/check-order.js'
import { apacheSettings } from '../../../spec/tree/default-settings.js'
import { emptyTree, evaluateBy } from '../../../spec/tree/tree-model.js'
import type { Asked } from '../../../spec/tree/tree-types.js'
import { isTreeRead, isTreeWrite, type Request } from '../../../spec/vocabulary/index.js'
import { ServiceDriver } from '../../../src/compare/service-driver.js'
import { placedRequest } from '../../../src/conform/suite/case-paths.js'
import type { Case, ConnectCommand } from '../../../src/conform/suite/case.js'
import { ensembleAuthName, superDigest } from '../../../src/conform/suite/target/configured.js'

export const suiteRoot = '/suite'
export const caseRoot = `${suiteRoot}/case`

/** A request, or a part of one, that the tree has checked. */
export interface Verdict {
  /** Its operation as a case writes it, such as `delete` or `multi delete`. */
  readonly form: string
  readonly kind: Checked
  readonly asked: Asked
  /** The rule that refuses it; undefined if it passes. */
  readonly rule: string | undefined
}

interface Outcome {
  readonly outputs: readonly ServiceOutput[]
  readonly rules: readonly string[]
  readonly verdicts: readonly Verdict[]
}

export interface Answer extends Outcome {
  /** Undefined for a handshake or an expiry. */
  readonly request?: Sent
  /** The request that the client has sent right before it without waiting, if the outputs depend on that. */
  readonly seen?: { readonly request: Sent; readonly verdictsWithout: readonly Verdict[] }
}

const settings = {
  ...apacheSettings,
  extendedTypes: true,
  enforceQuota: true,
  superDigest,
  ensembleNames: [ensembleAuthName],
}
const initialTree = new Map([
  ...emptyTree(),
  ...[suiteRoot, caseRoot, `/zookeeper/quota${suiteRoot}`, `/zookeeper/quota${caseRoot}`].map(
    (path) => [path, emptyTree().get('/')!] as const,
  ),
])
const now = 1
const supported = new Set(['connect', 'disconnect', 'request', 'expire', 'wait', 'surveying'])

/** The answers in the order of the case's lines, up to its first restart or other routine of the suite. */
export function answerBySpec({ steps }: Case): readonly Answer[] {
  const driver = new ServiceDriver(
    service,
    service.initial(settings, { tree: initialTree, zxid: 10_000n, now }),
  )
  const clients = new Map<string, { connection: number; session: bigint }>()
  const answers: Answer[] = []
  const note = () => answers.push({ outputs: driver.state.outputs, rules: driver.state.rules, verdicts: [] })

  function connect(command: Pick<ConnectCommand, 'client'> & Partial<ConnectCommand>): void {
    const { client, session, timeOut = 10_000, seen = 0n } = command
    const connection = answers.length + 1
    const sessionId = session === undefined ? 0n : (clients.get(session)?.session ?? -1n)
    const passwd = new Uint8Array(16).fill(command.wrongPassword === true ? 2 : 1)
    const lastZxidSeen = driver.state.zxid + seen
    driver.step({
      type: 'connect',
      connection,
      request: { protocolVersion: 0, lastZxidSeen, timeOut, sessionId, passwd, readOnly: false },
      address: '127.0.0.1',
      grant: { sessionId: BigInt(connection), passwd },
      now,
    })
    clients.set(client, { connection, session: sessionId || BigInt(connection) })
    note()
  }

  for (const { commands } of steps) {
    const atStart = driver.state
    let last: { client: string; request: Sent; before: Service } | undefined
    for (const command of commands) {
      if (!supported.has(command.type)) return answers
      if (command.type === 'connect') connect(command)
      if (!('client' in command)) continue
      if (!clients.has(command.client)) connect({ client: command.client })
      const { connection, session } = clients.get(command.client)!
      if (command.type === 'disconnect') driver.disconnect(connection, now)
      if (command.type === 'expire') {
        driver.giveUp(session)
        driver.step({ type: 'expire', session, now })
        note()
      }
      if (command.type !== 'request' || !driver.isOpen(connection)) continue
      const before = driver.state
      const request = place(command.request, atStart)
      const outcome = serve(driver, connection, request)
      // The zxid stays, or every reply would differ without an earlier write.
      const earlier = last?.client === command.client ? last : undefined
      const without =
        earlier &&
        serve(new ServiceDriver(service, { ...earlier.before, zxid: before.zxid }), connection, request)
      const seen =
        without && !isDeepStrictEqual(without.outputs, outcome.outputs)
          ? { request: earlier.request, verdictsWithout: without.verdicts }
          : undefined
      answers.push({ request, ...outcome, ...(seen && { seen }) })
      last = { client: command.client, request, before }
    }
  }
  return answers
}

function place(request: Sent, { zxid }: Service): Sent {
  if (request.op === 'malformed') return request
  const placed = placedRequest(request, caseRoot)
  return 'relativeZxid' in placed ? { ...placed, relativeZxid: zxid + placed.relativeZxid } : placed
}

function serve(driver: ServiceDriver, connection: number, request: Sent): Outcome {
  const verdicts = request.op === 'malformed' ? [] : findVerdicts(driver.state, connection, request)
  driver.call(connection, 1, request, now)
  return { outputs: driver.state.outputs, rules: driver.state.rules, verdicts }
}

/** A step of the service names only the rule of a whole multi, so the tree is asked again for those of the parts. */
function findVerdicts(state: Service, connection: number, request: Request): readonly Verdict[] {
  if (!isTreeRead(request) && !isTreeWrite(request)) return []
  const { session: sessionId, identities } = state.connections.get(connection)!
  const verdicts: Verdict[] = []
  const recording: Validator = (kind, asked) => {
    const refusal = findRefusal(kind, asked)
    verdicts.push({ form: formsOf(request)[verdicts.length]!, kind, asked, rule: refusal?.rule })
    return refusal
  }
  evaluateBy(
    recording,
    state.tree,
    request,
    { sessionId, identities },
    { zxid: state.zxid + 1n, now },
    settings,
  )
  return verdicts
}

/** The operation of a request, or those of its parts. */
export const formsOf = (request: Sent): readonly string[] =>
  'ops' in request ? request.ops.map(({ op }) => `${request.op} ${op}`) : [request.op]
