/** Builds the timeline of `postmortem.ts`: the events of each epoch, from the transaction logs and the servers' text logs. */
import type { Zxid } from '../../spec/vocabulary/index.js'
import { numbered } from '../base/text/format-numbers.js'
import { epochOf, formatHex } from '../core/tree/zxid.js'
import { winningVote } from './commit-evidence.js'
import type { Evidence } from './evidence.js'
import { type DiscardedRange, wasCommitted } from './discarded.js'
import { formatRange, sizeOf } from './ranges.js'
import type { Cause, Moment } from './report.js'
import type { ServerEvent } from './server-logs/server-log.js'
import { inOrder, named } from './server-names.js'

/** An epoch's election is assumed to begin at most this many milliseconds before its leader is established. */
const prelude = 5000

/** The epochs in order, each with its lines ("moments"). A run is a stretch of consecutive zxids in one transaction log. */
export function epochsOf(evidence: Evidence, ranges: readonly DiscardedRange[], causes: readonly Cause[]) {
  const { servers, history, events } = evidence
  const leaders = new Map(
    events.flatMap((event) => (event.kind === 'leads' ? [[event.epoch, event] as const] : [])),
  )
  const notes = [...notesOf(evidence, ranges, causes)]
  const runs = servers.flatMap((server) => server.runs)
  const numbers = new Set([
    ...runs.map(({ first }) => epochOf(first)),
    ...leaders.keys(),
    ...notes.map(({ epoch }) => epoch),
  ])
  const epochs = [...numbers]
    .sort((a, b) => a - b)
    .map((epoch) => {
      const own = runs.filter(({ first }) => epochOf(first) === epoch)
      const begins = Math.min(leaders.get(epoch)?.time ?? Infinity, ...own.map(({ firstTime }) => firstTime))
      const ends = Math.max(-Infinity, ...own.map(({ lastTime }) => lastTime))
      const vote = leaders.has(epoch) ? winningVote(epoch, events) : undefined
      const elected = Math.max(begins - prelude, vote?.time ?? -Infinity)
      return { epoch, own, begins, elected, ends, moments: [] as Moment[] }
    })
  const timed = epochs.filter(({ begins }) => begins !== Infinity)
  const undated = new Set<Moment>()
  // The events are sorted by time. They belong to the next epoch once its election has begun and this epoch's writes have ended.
  let at = 0
  for (const event of events) {
    while (at + 1 < timed.length && event.time >= Math.max(timed[at + 1]!.elected, timed[at]!.ends + 1)) at++
    const home = event.kind === 'leads' ? epochs.find(({ epoch }) => epoch === event.epoch) : timed[at]
    const moment = momentOf(event)
    if (event.isUndated === true) undated.add(moment)
    home?.moments.push(moment)
  }
  return epochs.map(({ epoch, own, moments }) => {
    const segment = history.segments.find((each) => each.epoch === epoch && each.first <= each.last)
    const loggedBy = inOrder(own.map(({ server }) => server.name))
    if (segment !== undefined && own.length > 0) {
      const text = `${numbered(sizeOf(segment), 'transaction')} up to ${formatHex(segment.last)}, in the logs of ${named(loggedBy)}`
      const time = Math.min(...own.map(({ firstTime }) => firstTime))
      moments.push({ time, kind: 'writes', server: null, text })
    }
    const untimed = notes.filter((note) => note.epoch === epoch).map(({ moment }) => moment)
    return {
      epoch,
      loggedBy,
      leader: leaders.get(epoch)?.server ?? null,
      transactions: segment === undefined ? 0 : sizeOf(segment),
      moments: [
        ...withoutRepeats(moments.sort((a, b) => a.time! - b.time!)).map((each) =>
          undated.has(each) ? { ...each, time: null } : each,
        ),
        ...untimed,
      ],
    }
  })
}

/** Drops a line that equals the same server's previous one: a server without a quorum begins election after election. */
function withoutRepeats(moments: readonly Moment[]): Moment[] {
  const last = new Map<string | null, string>()
  return moments.filter(({ server, text }) => last.get(server) !== text && last.set(server, text))
}

function* notesOf({ holes }: Evidence, ranges: readonly DiscardedRange[], causes: readonly Cause[]) {
  const note = (zxid: Zxid, kind: Moment['kind'], server: string | null, text: string) => ({
    epoch: epochOf(zxid),
    moment: { time: null, kind, server, text },
  })
  for (const hole of holes.filter(({ cause }) => cause === 'snapshot')) {
    const { name } = hole.server
    yield note(hole.first, 'note', name, `server ${name} got ${formatRange(hole)} in a snapshot`)
  }
  for (const each of ranges.filter((range) => !wasCommitted(range)))
    yield note(each.first, 'note', null, `${formatRange(each)} of ${named(each.servers)} was discarded`)
  for (const { zxid, servers, trace, doubt } of causes)
    yield note(zxid, doubt === undefined ? 'fault' : 'note', servers[0] ?? null, trace)
}

const plainEvents = { stop: 'is stopped', looking: 'looks for a leader', leads: 'leads', follows: 'follows' }

function momentOf(event: ServerEvent): Moment {
  const { time, server, kind } = event
  const toMoment = (kind: Moment['kind'], text: string) => ({
    time,
    kind,
    server,
    text: `server ${server} ${text}`,
  })
  if (kind === 'start') return toMoment(kind, event.isStandalone === true ? 'starts standalone' : 'starts')
  if (kind === 'stop' || kind === 'looking' || kind === 'leads' || kind === 'follows')
    return toMoment(kind, plainEvents[kind])
  if (kind === 'fatal') return toMoment('note', `reports: ${event.text}`)
  if (kind === 'failed truncation')
    return toMoment('stop', `can't cut its log back to ${formatHex(event.to)}`)
  if (kind !== 'sync') return toMoment('note', 'reports that its tree has another digest than the leader’s')
  const zxid = (word: string, value?: Zxid) => (value === undefined ? '' : ` ${word} ${formatHex(value)}`)
  const leader = event.leader === undefined ? '' : ` with server ${event.leader}`
  return toMoment(
    kind,
    `synchronizes${leader} by ${event.by}${zxid('from', event.from)}${zxid('to', event.to)}`,
  )
}
