/**
 * The example of docs/writing-a-server.md: zoospec's own election follows the spec's traces, and is compared after each step. It
 * uses only the trace files.
 */
// runner: computes, large
import test from 'ava'
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { main as traces } from '../../../src/cli/traces/traces-command.js'
import { Election } from '../../../src/core/election/election.js'
import type { ElectionEffect, ElectionInput } from '../../../src/core/election/election-steps.js'
import type { Vote } from '../../../src/core/election/vote.js'
import type { PeerState } from '../../../src/core/wire/peer/notification.js'
import { temporaryFolder } from '../../support/folders.js'
import { kept } from '../../support/output.js'

interface SpecVote {
  readonly leader: number
  readonly zxid: number
  readonly peerEpoch: number
}
interface SpecNotification {
  readonly state: string
  readonly vote: SpecVote
  readonly round: number
}
interface SpecState {
  readonly locals: readonly { readonly value: string; readonly round: number; readonly vote?: SpecVote }[]
  /** What waits for a server (second) from another (first). */
  readonly world: { readonly channels: readonly (readonly (readonly SpecNotification[])[])[] }
  readonly 'mbt::actionTaken': string
  readonly 'mbt::nondetPicks': Readonly<Record<string, { readonly tag: string; readonly value: unknown }>>
}

/** The format's own way to write numbers; the rest is as it is in JSON. */
const decode = (_: string, value: unknown): unknown => {
  const number = (value as { '#bigint'?: string } | null)?.['#bigint']
  return number === undefined ? value : Number(number)
}

const voteOf = ({ leader, zxid, peerEpoch }: SpecVote): Vote => ({
  leader: BigInt(leader),
  zxid: BigInt(zxid),
  peerEpoch: BigInt(peerEpoch),
})

const inSpec = ({ to, notification }: Extract<ElectionEffect, { type: 'SEND' }>) => {
  const { state, round, leader, zxid, peerEpoch } = notification
  const vote = { leader: Number(leader), zxid: Number(zxid), peerEpoch: Number(peerEpoch) }
  return [Number(to) - 1, { state: state.toLowerCase(), vote, round: Number(round) }] as const
}

/** Three servers of ours, as the model has them. */
class Servers {
  private now = 0
  private readonly servers = [1n, 2n, 3n].map(
    (sid) =>
      new Election({
        sid,
        isObserver: false,
        isJoining: false,
        // The fourth never says anything, so that nobody settles before its wait is over, which ELECTION-49 allows.
        voters: new Set([1n, 2n, 3n, 4n]),
        hasObservers: false,
        isQuorum: (sids) => sids.size >= 2,
        isActive: () => true,
        canLead: () => true,
        configText: '',
      }),
  )

  /** Takes a step, and says what the server that took it has sent. */
  take(before: SpecState, { 'mbt::actionTaken': name, 'mbt::nondetPicks': picks }: SpecState) {
    const process = picks['process']!.value as number
    const effects = this.servers[process]!.step(this.inputOf(before, name, picks), this.now)
    const sent = effects.flatMap((effect) => (effect.type === 'SEND' ? [inSpec(effect)] : []))
    return { process, sent: sent.filter(([to]) => to < 3) }
  }

  private inputOf(before: SpecState, name: string, picks: SpecState['mbt::nondetPicks']): ElectionInput {
    if (name === 'start') return { type: 'LOOK', history: { zxid: 0n, peerEpoch: 0n } }
    if (name === 'SETTLE' || name === 'RESEND') {
      this.now += 60_000 // The longest that a server waits before it settles, or tells all again.
      return { type: 'TICK' }
    }
    if (name !== 'deliver') throw new Error(`the driver does not know ${name}`)
    const [from, to] = [picks['from']!.value as number, picks['process']!.value as number]
    const { state, vote, round } = before.world.channels[from]![to]![0]!
    const told = { state: state.toUpperCase() as PeerState, ...voteOf(vote), round: BigInt(round) }
    return { type: 'HEARD', from: BigInt(from + 1), notification: { ...told, version: 2, config: '' } }
  }

  state(process: number) {
    const { state, round, vote } = this.servers[process]!
    const own = vote && {
      leader: Number(vote.leader),
      zxid: Number(vote.zxid),
      peerEpoch: Number(vote.peerEpoch),
    }
    return { value: state, round: Number(round), vote: own }
  }
}

test('our election follows the walks of the spec', async (t) => {
  const folder = temporaryFolder(t)
  t.is(
    await traces(
      ['--model', 'election', '--format', 'itf', '--count', '60', '--states', '3000', '--out', folder],
      kept(),
    ),
    0,
  )
  const taken = new Set<string>()
  const files = readdirSync(folder)
  t.is(files.length, 60)
  for (const file of files) {
    const { states } = JSON.parse(readFileSync(join(folder, file), 'utf8'), decode) as { states: SpecState[] }
    const servers = new Servers()
    for (const [step, after] of states.entries()) {
      if (step === 0) continue
      const { process, sent } = servers.take(states[step - 1]!, after)
      const where = `${file}, step ${step}`
      const { value, round, vote } = after.locals[process]!
      t.deepEqual(servers.state(process), { value, round, vote }, where)
      for (const [to, notification] of sent)
        t.deepEqual(after.world.channels[process]![to]!.at(-1), notification, where)
      taken.add(after['mbt::actionTaken'])
    }
  }
  t.deepEqual([...taken].sort(), ['RESEND', 'SETTLE', 'deliver', 'start'])
})
