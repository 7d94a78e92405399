/** Runs a program on the server's election and on the spec's, and compares what they do after each command. */
import assert from 'node:assert/strict'
import type { Heard, Notification, Server, ServerState, Vote } from '../../../spec/election/election-types.js'
import type { StepElection } from '../../../spec/election/step-election.js'
import { isJoining, serverOf } from '../../../spec/election/vote.js'
import { isQuorumOfAll, votersOf, weightOf } from '../../../spec/quorum/quorum.js'
import { Election } from '../../../src/core/election/election.js'
import type { ElectionOptions } from '../../../src/core/election/election-options.js'
import type {
  ElectionEffect,
  ElectionInput,
  SentNotification,
} from '../../../src/core/election/election-steps.js'
import type { Vote as BigVote } from '../../../src/core/election/vote.js'
import type { PeerState } from '../../../src/core/wire/peer/notification.js'
import type { Command, Program } from './commands.js'
import { type Observation, type ProgramCoverage, SpecServer, type Standing } from './spec-server.js'

const configText = 'version=0'

/** Throws at the first difference. @param step runs the spec's machine; the compiled one by default */
export function compareVotes(program: Program, coverage: ProgramCoverage, step?: StepElection): void {
  const spec = new SpecServer(program, coverage, step)
  const server = new RealServer(program)
  for (const [at, command] of program.commands.entries()) {
    const expected = [...spec.run(command).map(formatObservation), formatStanding(spec.standing)]
    const found = [...server.run(command).map(formatObservation), formatStanding(server.standing)]
    assertSameTrace(found, expected, at, program.commands)
  }
}

/** Throws with the commands so far, unless the lines are the same. */
export function assertSameTrace(
  found: readonly string[],
  expected: readonly string[],
  at: number,
  commands: readonly object[],
): void {
  if (found.length === expected.length && found.every((line, place) => line === expected[place])) return
  const section = (title: string, lines: readonly string[]) => [title, ...lines].join('\n  ')
  const done = commands.slice(0, at + 1).map((command) => JSON.stringify(command))
  assert.fail(
    [section('after', done), section('the server:', found), section('the spec:', expected)].join('\n'),
  )
}

export class RealServer {
  private now = 0
  private options: ElectionOptions
  private election: Election

  constructor(private readonly program: Program) {
    this.options = buildOptions(serverOf(program.sid, program.ensemble))
    this.election = new Election(this.options, program.intervals)
  }

  get standing(): Standing {
    const { state, vote, round } = this.election
    return { state, vote: vote === undefined ? null : toSmall(vote), round: Number(round) }
  }

  run(command: Command): readonly Observation[] {
    if (command.type === 'CRASH') {
      this.election = new Election(this.options, this.program.intervals)
      return []
    }
    if (command.type === 'TICK') this.now += command.ms
    if (command.type === 'RECONFIGURE') {
      this.options = buildOptions(serverOf(this.program.sid, command.ensemble))
      this.election.update(this.options)
    }
    return this.election.step(toInput(command), this.now).map(toObservation)
  }
}

function buildOptions(server: Server): ElectionOptions {
  const { sid, isVoter, ensemble, voters } = server
  const all = [...ensemble.quorums, ...(ensemble.previous ?? [])]
  const toJoin = [ensemble.quorums.slice(0, 1), ...(ensemble.previous ? [ensemble.previous] : [])]
  return {
    sid: BigInt(sid),
    isObserver: !isVoter,
    isJoining: isJoining(server),
    voters: new Set(voters.map(BigInt)),
    hasObservers: ensemble.observers.length > 0,
    isQuorum: (sids) => isQuorumOfAll(all, [...sids].map(Number)),
    // The option may be absent where only one list counts.
    ...((all.length > 1 || sid % 2 === 0) && {
      isQuorumToJoin: (sids) => toJoin.some((lists) => isQuorumOfAll(lists, [...sids].map(Number))),
    }),
    isActive: (of) => votersOf(ensemble.quorums[0]!).includes(Number(of)),
    canLead: (leader) => ensemble.quorums.some((system) => weightOf(system, Number(leader)) > 0),
    configText,
  }
}

function toInput(command: Exclude<Command, { readonly type: 'CRASH' }>): ElectionInput {
  switch (command.type) {
    case 'LOOK': {
      const { zxid, peerEpoch, ...origin } = command.history
      return { type: 'LOOK', history: { ...origin, zxid: BigInt(zxid), peerEpoch: BigInt(peerEpoch) } }
    }
    case 'NOTIFICATION':
      return {
        type: 'HEARD',
        from: BigInt(command.from),
        notification: { ...toWire(command), version: 2 },
        candidate: command.candidate,
      }
    case 'UNREACHABLE':
      return { type: 'UNREACHABLE', sid: BigInt(command.sid) }
    case 'ESTABLISHED':
      return { type: 'ESTABLISHED', peerEpoch: BigInt(command.peerEpoch) }
    case 'NAMED':
      return { type: 'NAMED', leader: BigInt(command.leader) }
    case 'RECONFIGURE':
      return { type: 'RESTART' }
    case 'TICK':
      return { type: 'TICK' }
  }
}

function toObservation(effect: ElectionEffect): Observation {
  switch (effect.type) {
    case 'SEND':
      assert.equal(effect.notification.config, configText)
      return { type: 'SEND', to: Number(effect.to), notification: fromWire(effect.notification) }
    case 'STEPPED': {
      const { event, before, after, vote, round } = effect
      const standing = { state: after, vote: vote === undefined ? null : toSmall(vote), round: Number(round) }
      return { type: 'STEPPED', event: event.type, before, ...standing }
    }
    case 'DECIDED':
      return { type: 'DECIDED', leader: Number(effect.leader) }
    default:
      return effect
  }
}

export const toWire = ({ state, vote, round }: Heard): SentNotification => ({
  state: state.toUpperCase() as PeerState,
  leader: BigInt(vote.leader),
  zxid: BigInt(vote.zxid),
  peerEpoch: BigInt(vote.peerEpoch),
  round: BigInt(round),
  config: null,
})

export const fromWire = (sent: SentNotification): Notification => ({
  state: sent.state.toLowerCase() as ServerState,
  vote: toSmall(sent),
  round: Number(sent.round),
})

const toSmall = ({ leader, zxid, peerEpoch }: BigVote): Vote => ({
  leader: toNumber(leader),
  zxid: toNumber(zxid),
  peerEpoch: toNumber(peerEpoch),
})

/** Rounding would hide a difference near -2^63 (ELECTION-21). */
const toNumber = (big: bigint): number => (BigInt(Number(big)) === big ? Number(big) : Number.NaN)

export function formatObservation(observation: Observation): string {
  switch (observation.type) {
    case 'SEND':
      return `to ${observation.to}: ${formatStanding(observation.notification)}`
    case 'STEPPED':
      return `${observation.event} in ${observation.before}: ${formatStanding(observation)}`
    case 'DECIDED':
      return `decided on ${observation.leader}`
    default:
      return observation.type
  }
}

function formatStanding({ state, vote, round }: Standing): string {
  const text = vote === null ? 'none' : `${vote.leader} (zxid ${vote.zxid}, epoch ${vote.peerEpoch})`
  return `${state}, vote ${text}, round ${round}`
}
