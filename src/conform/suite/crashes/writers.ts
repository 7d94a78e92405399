/** The load generator of `run-crashes.ts`: clients that pipeline writes until their connections close. */
import { setTimeout as sleep } from 'node:timers/promises'
import type { Reply } from '../../../../spec/vocabulary/index.js'
import { parseRequest } from '../../../compare/scenario/scenario-command.js'
import type { CaseClient } from '../case-client.js'
import { placedRequest } from '../case-paths.js'
import { DeviationError } from '../oracle/deviation.js'
import type { CaseRunOptions } from '../run/run-steps.js'
import { withLimit } from '../with-limit.js'
import type { Crashes } from './crashes.js'
import type { SentWrite } from './taken-effect.js'
import { masked } from '../oracle/failure-code.js'

/** The minimum number of writes that a client sends at once. It sends the next ones when half of these have replies. */
const burst = 8
/** How many it sends at most before a crash. */
const maxWrites = 300
/** The pause between two bursts while a command kills a server, in milliseconds. */
const burstPause = 10
/**
 * For writes that trickle in (`isSteady`): a client sleeps `pause` ms after each send, with about `window` writes in flight.
 * While the kill waits for a snapshot, it sleeps `rest` ms every `burst` writes, so that `maxWrites` outlast a slow snapshot.
 */
const steady = { pause: 1, rest: 200, window: 48 }
/** How long a server that has lost its quorum is watched, in milliseconds. */
const noQuorumTime = 3000

type PendingWrite = Omit<SentWrite, 'reply'> & { readonly reply: Promise<Reply | undefined> }

/** The writes of one client, if it sends as many as it may before each crash. */
export function listAllWrites({ writes, after }: Crashes): readonly string[] {
  const all: string[] = []
  for (let nth = 1; all.length < after.length * (maxWrites + 2 * burst); nth++) all.push(...writes('a', nth))
  return all
}

export class Writers {
  /** How many lists of writes a client has sent, by its name. */
  private readonly counts = new Map<string, number>()

  constructor(
    private readonly crashes: Pick<Crashes, 'writes' | 'isSteady'>,
    private readonly options: Pick<CaseRunOptions, 'root' | 'replyTimeout' | 'areServing'>,
  ) {}

  /**
   * All clients write until the given number of replies has come, and continue while servers are killed. Returns the sent writes of each
   * client.
   */
  async write(
    clients: readonly CaseClient[],
    after: number,
    kill: () => Promise<void>,
  ): Promise<readonly (readonly SentWrite[])[]> {
    const { isSteady = false } = this.crashes
    let replies = 0
    let isKilling = false
    let isDone = false
    let enough = (): void => {}
    const moment = new Promise<true>((resolve) => (enough = () => resolve(true)))
    const heard = (reply: Reply | undefined): void => {
      if (reply !== undefined && ++replies === after) enough()
    }
    const writing = clients.map(async (from) => {
      const writes: PendingWrite[] = []
      while (!from.client.isClosed && !isDone && writes.length < maxWrites) {
        const next = this.send(from, isSteady ? 1 : burst)
        for (const { reply } of next) void reply.then(heard)
        writes.push(...next)
        await (isSteady ? writes.at(-steady.window) : next[burst / 2])?.reply
        if (isSteady)
          await sleep(isKilling && writes.length % burst < next.length ? steady.rest : steady.pause)
        else if (isKilling) await sleep(burstPause)
      }
      return writes
    })
    const { replyTimeout } = this.options
    if ((await withLimit(moment, replyTimeout)) === undefined)
      throw new DeviationError(
        'SERVICE-12',
        'too-few-replies',
        `only ${replies} replies arrive within ${replyTimeout / 1000} s`,
        [`${after} or more`],
      )
    isKilling = true
    await kill()
    isDone = true
    const late = this.options.areServing() ? [] : await this.writeWithoutQuorum(clients)
    const sent = await Promise.all(writing)
    return Promise.all(
      sent.map((own, at) =>
        Promise.all(
          [...own, ...(late[at] ?? [])]
            .sort((one, other) => one.xid - other.xid)
            .map(async (each) => ({ ...each, reply: await each.from.answer(each) })),
        ),
      ),
    )
  }

  /** SERVICE-26: without a quorum, requests get no replies. */
  private async writeWithoutQuorum(
    clients: readonly CaseClient[],
  ): Promise<readonly (readonly PendingWrite[])[]> {
    const late = clients.map((from) => (from.client.isClosed ? [] : this.send(from)))
    await withLimit(Promise.all(clients.map(({ client }) => client.closed)), noQuorumTime)
    for (const { client } of clients) client.destroy()
    for (const { text, reply } of late.flat())
      if ((await reply) !== undefined)
        throw new DeviationError(
          'SERVICE-26',
          `reply-without-quorum ${masked(text)}`,
          `"${text}" is answered, though it was sent without a quorum`,
          ['no reply'],
        )
    return late
  }

  private send(from: CaseClient, min = burst): readonly PendingWrite[] {
    const texts: string[] = []
    while (texts.length < min) {
      const nth = (this.counts.get(from.name) ?? 0) + 1
      this.counts.set(from.name, nth)
      texts.push(...this.crashes.writes(from.name, nth))
    }
    const { root } = this.options
    return texts.map((text) => ({ from, text, ...from.send(placedRequest(parseRequest(text), root)) }))
  }
}
