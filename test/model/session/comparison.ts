/** Runs commands on the real ensemble and on the spec's, and throws at the first observation that differs. */
import { SessionEnsemble } from '../../../spec/session/ensemble/session-ensemble.js'
import { passwordOf } from '../../../spec/session/password.js'
import type { SessionId } from '../../../spec/vocabulary/index.js'
import type { TransitionCoverage } from '../support/transition-coverage.js'
import {
  type Command,
  type Fault,
  type Handshake,
  observer,
  phase,
  type SessionKind,
  settings,
  type Step,
} from './commands.js'
import { Ensemble } from './ensemble.js'
import { type Observation, observe } from './observation.js'

export interface Program {
  readonly kind: SessionKind
  readonly commands: readonly Command[]
}

/** Server 1 leads at first. The transitions of the spec's machines are added to `coverage`. */
export async function compare({ kind, commands }: Program, coverage: TransitionCoverage): Promise<void> {
  const comparison = new Comparison(kind, coverage)
  await comparison.take({ type: 'elect', server: 1, keepsHeld: true })
  for (const command of commands) await comparison.perform(command)
}

export class Comparison {
  readonly real: Ensemble
  private readonly spec: SessionEnsemble
  private readonly transcript: string[] = []
  /** Each client's latest connection, and the latest session that it was told. */
  private readonly connections = new Map<string, number>()
  private readonly sessions = new Map<string, SessionId>()
  private requests = 0

  constructor(kind: SessionKind, coverage: TransitionCoverage) {
    this.real = new Ensemble(kind)
    this.spec = new SessionEnsemble(kind, settings, phase, (taken) => coverage.add(taken))
  }

  async perform(command: Command): Promise<void> {
    this.transcript.push(JSON.stringify(command))
    for (const step of this.stepsOf(command)) await this.take(step)
  }

  async take(step: Step): Promise<void> {
    const { real, spec } = this
    await real.perform(step)
    spec.perform(step, {
      granted: step.type === 'connect' ? real.newestSession(step.server) : 0n,
      ordered: real.ordered.map(({ header }) => header.clientId),
      leader: real.leader,
    })
    const expected = observe(spec)
    const found = real.observe((sid, session) => spec.isUncertain(sid, session))
    if (format(expected) !== format(found))
      throw new Error(
        [
          ...this.transcript,
          `${step.type}, by the spec:`,
          format(expected),
          'but on the servers:',
          format(found),
        ].join('\n'),
      )
    this.transcript.push(...[...expected.ordered, ...expected.outputs].map((line) => `  ${line}`))
    for (const [client, number] of this.connections) {
      const connection = spec.connections.get(number)
      if (connection?.state === 'open') this.sessions.set(client, connection.session)
    }
  }

  /** @returns no step for a command that is impossible now */
  private stepsOf(command: Command): readonly Step[] {
    if (command.type === 'wait') return Array.from({ length: command.ticks }, () => ({ type: 'tick' }))
    if (command.type === 'connect') return this.handshake(command)
    if (command.type === 'word')
      return this.spec.server(command.server).mode === 'down'
        ? []
        : [{ ...command, connection: this.spec.connections.size + 1 }]
    if (command.type !== 'send' && command.type !== 'disconnect') return this.prepared(command)
    const connection = this.spec.connections.get(this.connections.get(command.client) ?? 0)
    if (connection === undefined || connection.state === 'closed') return []
    if (command.type === 'disconnect') return [{ type: 'disconnect', connection: connection.number }]
    if (connection.state === 'waiting') return []
    // SESSION-35 leaves open whether an ending session's connection still reacts to `auth` and to bad input.
    const isEnding = this.spec.isEnding(connection) || connection.state === 'leaving'
    const closesAt = command.requests.indexOf('close')
    const isOpenAt = (at: number) => !isEnding && (closesAt === -1 || at < closesAt)
    const kinds = command.requests.filter(
      (kind, at) => isOpenAt(at) || !['auth', 'badAuth', 'badFrame'].includes(kind),
    )
    const requests = kinds.map((kind) => ({ kind, number: ++this.requests }))
    return [{ type: 'send', connection: connection.number, requests }]
  }

  private handshake({ client, server, timeOut, session, oddity }: Handshake): readonly Step[] {
    const { spec } = this
    if (spec.server(server).mode === 'down') return []
    const connection = spec.connections.size + 1
    this.connections.set(client, connection)
    const sessionId = session === undefined ? 0n : (this.sessions.get(session) ?? 0x7777n)
    const passwd = passwordOf(sessionId).subarray(0, oddity === 'shortPassword' ? 15 : 16)
    if (oddity === 'wrongPassword') passwd[connection % passwd.length]! ^= 1
    const lastZxidSeen =
      oddity === 'seenLatest' ? spec.leader.data.zxid : oddity === 'seenMore' ? spec.log.nextZxid : 0n
    const request = {
      protocolVersion: 0,
      lastZxidSeen,
      timeOut,
      sessionId,
      passwd,
      ...(oddity === 'isOld' ? {} : { readOnly: oddity !== 'needsWrites' }),
    }
    return [{ type: 'connect', connection, server, request }]
  }

  /** A fault follows the steps that keep its result certain: a quorum stays, and no committed transaction is at stake. */
  private prepared(fault: Fault): readonly Step[] {
    const { leader, servers } = this.spec
    const catchUp: Step = { type: 'catchUp' }
    if (fault.type === 'elect') return fault.server === observer ? [] : [catchUp, fault]
    if (fault.type === 'setClocks') return [fault]
    if (leader.mode !== 'serving') return []
    if (!('server' in fault)) return fault.type === 'hold' ? [catchUp, fault] : [fault]
    if (fault.server === leader.sid) return []
    if (fault.type === 'loseQuorum') return [catchUp, { type: 'commit' }, fault]
    const otherLags = servers.some(({ sid, inbox }) => sid !== fault.server && inbox !== undefined)
    return [
      ...(otherLags ? [catchUp] : []),
      ...(fault.type === 'restart' ? [{ type: 'commit' } as const] : []),
      fault,
    ]
  }
}

const format = ({ ordered, outputs, servers }: Observation): string =>
  [...ordered, ...outputs, ...servers].join('\n')
