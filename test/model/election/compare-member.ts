/** Runs commands on a member's whole election, with its configuration, timer and connections, and on the spec's. */
import * as fc from 'fast-check'
import type { Ensemble, Heard } from '../../../spec/election/election-types.js'
import { serverOf } from '../../../spec/election/vote.js'
import { silent } from '../../../src/base/platform/logger.js'
import { readConfig } from '../../../src/server/config/read-config.js'
import { Configuration } from '../../../src/server/ensemble/configuration.js'
import { openElection } from '../../../src/server/ensemble/election-service.js'
import { configFile } from '../../../src/simulate/ensemble/config-file.js'
import { notificationBytes, readNotification } from '../../../src/core/wire/peer/notification.js'
import { aimedCommands, type Command, five, type Program, three, tick } from './commands.js'
import { assertSameTrace, formatObservation, fromWire, toWire } from './compare-votes.js'
import { initialBytes } from './port-commands.js'
import { bySubject, MemoryNetwork } from '../../support/memory-network.js'
import { type Observation, type ProgramCoverage, SpecServer } from './spec-server.js'
import { ManualClock } from '../../support/manual-clock.js'

/** The smallest sid, so that all others connect to it. */
const sid = 1
const others = [2, 3, 4, 5, 6]
/** Milliseconds between a looking member's looks at its clock. */
const period = 20
/** ELECTION-63: milliseconds in which a member doesn't repeat a notification. */
const shortestRepetition = 20

const isPlayable = (command: Command): boolean =>
  !['CRASH', 'RECONFIGURE', 'UNREACHABLE'].includes(command.type) &&
  !('candidate' in command) &&
  !('ms' in command && command.ms > 1600)

export const memberProgram: fc.Arbitrary<Program> = fc.oneof(
  ...[three, five].map((ensemble) =>
    aimedCommands(sid, ensemble).map((commands) => ({
      ensemble,
      sid,
      commands: commands.filter(isPlayable),
    })),
  ),
)

/** Rejects at the first difference. */
export async function compareMember(program: Program, coverage: ProgramCoverage): Promise<void> {
  const model = new MemberModel(program, coverage)
  // No scripted connection times out, so ELECTION-39 must not apply.
  const { network, run } = await openMember(program.ensemble, { tickTime: 1_000_000 })
  for (const [at, command] of program.commands.entries()) {
    // A member looks only when it has no role.
    if (command.type === 'LOOK' && model.spec.isLooking) continue
    run(command)
    assertSameTrace(await network.drain(), model.run(command), at, program.commands)
  }
}

/** Starts server 1 with these keys of zoo.cfg, and a connection from each other server. */
export async function openMember(ensemble: Ensemble, keys: Readonly<Record<string, number>>) {
  const { voters } = serverOf(sid, ensemble)
  const read = readConfig(configFile([...voters, ...ensemble.observers], voters.length, keys), 'zoo.cfg')
  const configuration = new Configuration(read.ensemble!, { isVersioned: false, logger: silent })
  const network = new MemoryNetwork((bytes) =>
    bytes.readInt32BE() < 0 ? 'initial message' : formatSent(fromWire(readNotification(bytes.subarray(4)))),
  )
  const clock = new ManualClock()
  const election = await openElection(
    { sid: BigInt(sid), configuration, config: read.config, network, clock, logger: silent },
    (leader) => network.record('member', `decided on ${leader}`),
    () => network.record('member', 'DESERTED'),
  )
  const links = new Map(others.map((other) => [other, network.dial()]))
  for (const [other, link] of links) link.deliver(initialBytes(other, [other]))
  const run = (command: Command): void => {
    if (command.type === 'TICK') clock.advance(command.ms)
    if (command.type === 'NAMED') election.named(BigInt(command.leader))
    if (command.type === 'ESTABLISHED') election.established(command.peerEpoch)
    if (command.type === 'LOOK') {
      const { zxid, peerEpoch, ...origin } = command.history
      election.look({ ...origin, zxid: BigInt(zxid), epoch: peerEpoch })
    }
    if (command.type === 'NOTIFICATION') {
      const bytes = notificationBytes(toWire(command))
      links.get(command.from)!.deliver(Buffer.concat([Buffer.of(0, 0, 0, bytes.length), bytes]))
    }
  }
  return { network, links, run }
}

const formatSent = ({ state, vote, round }: Omit<Heard, 'from'>): string =>
  `${state} ${vote.leader} ${vote.zxid} ${vote.peerEpoch}, round ${round}`

/** The spec's server, with the rules about what reaches a connection: ELECTION-38 and ELECTION-63. */
class MemberModel {
  readonly spec: SpecServer
  private nextTick = 0
  private readonly lines: string[] = []
  private readonly lastSent = new Map<number, { readonly text: string; readonly at: number }>()
  /** The state in each server's last notification of this search. */
  private readonly lastState = new Map<number, Heard['state']>()

  constructor(program: Program, coverage: ProgramCoverage) {
    this.spec = new SpecServer(program, coverage)
  }

  run(command: Command): readonly string[] {
    const { spec } = this
    if (command.type === 'LOOK') {
      this.nextTick = spec.now + period
      this.lastState.clear()
    }
    if (command.type === 'TICK') this.advance(spec.now + command.ms)
    else if (command.type === 'NOTIFICATION') this.hear(command)
    else this.observe(spec.run(command))
    return bySubject(this.lines.splice(0))
  }

  private advance(end: number): void {
    const { spec } = this
    for (; spec.isLooking && this.nextTick <= end; this.nextTick += period)
      this.observe(spec.run(tick(this.nextTick - spec.now)))
    spec.now = end
  }

  private hear(heard: Extract<Command, Heard>): void {
    const { spec, lastState } = this
    const { from, state } = heard
    const looksNow = state === 'looking' && (lastState.get(from) ?? 'looking') !== 'looking'
    const before = spec.standing
    lastState.set(from, state)
    const { presumesNew } = spec
    this.observe(spec.run(heard))
    // ELECTION-22: the new round gets the notification too.
    if (presumesNew && !spec.presumesNew) this.observe(spec.run(heard))
    // A new vote or round has just been sent to everybody.
    const isUnchanged = spec.standing.vote === before.vote
    const last = this.lastSent.get(from)
    const isLed = [...lastState.values()].includes('leading')
    if (looksNow && isUnchanged && spec.isLooking && !isLed && last !== undefined) this.send(from, last.text)
  }

  private observe(observations: readonly Observation[]): void {
    const { now } = this.spec
    for (const each of observations) {
      if (each.type === 'DECIDED' || each.type === 'DESERTED')
        this.lines.push(`member: ${formatObservation(each)}`)
      if (each.type !== 'SEND') continue
      const text = formatSent(each.notification)
      const last = this.lastSent.get(each.to)
      if (last?.text === text && now - last.at < shortestRepetition) continue
      this.lastSent.set(each.to, { text, at: now })
      this.send(each.to, text)
    }
  }

  private send(to: number, text: string): void {
    this.lines.push(`accepted #${others.indexOf(to) + 1}: ${text}`)
  }
}
