/** The course of an ensemble by epochs, from its transactions and from the servers' own logs. */
import type { Zxid } from '../../spec/vocabulary/index.js'
import { numbered } from '../base/text/format-numbers.js'
import { epochOf, formatHex } from '../core/tree/zxid.js'
import type { Traces } from './causes.js'
import { type Discarded, wasCommitted } from './discarded.js'
import { formatRange, sizeOf } from './ranges.js'
import type { Cause, Epoch, Moment } from './report.js'
import type { ServerEvent } from './server-logs/server-log.js'
import { inOrder, named } from './server-names.js'

/** Milliseconds before its leader is established in which events belong to an epoch. */
const prelude = 5000

export function epochsOf(traces: Traces, discarded: readonly Discarded[], causes: readonly Cause[]): Epoch[] {
  const { servers, history, events } = traces
  const leaders = new Map(
    events.flatMap((event) => (event.kind === 'leads' ? [[event.epoch, event] as const] : [])),
  )
  const notes = notesOf(traces, discarded, causes)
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
      const elected = Math.max(begins - prelude, electionOf(leaders.get(epoch), events))
      return { epoch, own, begins, elected, ends, moments: [] as Moment[] }
    })
  const timed = epochs.filter(({ begins }) => begins !== Infinity)
  const undated = new Set<Moment>()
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
      moments.push({
        time: Math.min(...own.map(({ firstTime }) => firstTime)),
        kind: 'writes',
        server: null,
        text,
      })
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

/** The time at which a leader began the election that it won. */
function electionOf(leads: ServerEvent | undefined, events: readonly ServerEvent[]): number {
  if (leads === undefined) return -Infinity
  const before = events.slice(0, events.indexOf(leads))
  return (
    before.findLast(({ kind, server }) => kind === 'looking' && server === leads.server)?.time ?? -Infinity
  )
}

/** A server without a quorum begins election after election. */
function withoutRepeats(moments: readonly Moment[]): Moment[] {
  const last = new Map<string | null, string>()
  return moments.filter(({ server, text }) => last.get(server) !== text && last.set(server, text))
}

function notesOf({ holes }: Traces, discarded: readonly Discarded[], causes: readonly Cause[]) {
  const note = (zxid: Zxid, kind: Moment['kind'], server: string | null, text: string) => ({
    epoch: epochOf(zxid),
    moment: { time: null, kind, server, text },
  })
  // Doubts would distract from a fault that is certain.
  const certain = causes.filter(({ doubt }) => doubt === undefined)
  const marked = certain.length > 0 ? certain : causes
  return [
    ...holes
      .filter(({ cause }) => cause === 'snapshot')
      .map((hole) =>
        note(
          hole.first,
          'note',
          hole.server.name,
          `server ${hole.server.name} got ${formatRange(hole)} in a snapshot`,
        ),
      ),
    ...discarded
      .filter((each) => !wasCommitted(each))
      .map((each) =>
        note(
          each.first,
          'note',
          null,
          `${formatRange(each)} reached only ${named(each.servers)}, and was discarded`,
        ),
      ),
    ...marked.map(({ zxid, servers, trace }) => note(zxid, 'fault', servers[0] ?? null, trace)),
  ]
}

function momentOf(event: ServerEvent): Moment {
  const { time, server } = event
  const moment = (kind: Moment['kind'], text: string): Moment => ({
    time,
    kind,
    server,
    text: `server ${server} ${text}`,
  })
  switch (event.kind) {
    case 'start':
      return moment('start', event.isStandalone === true ? 'starts standalone' : 'starts')
    case 'stop':
      return moment('stop', 'is stopped')
    case 'looking':
      return moment('looking', 'looks for a leader')
    case 'leads':
      return moment('leads', 'leads')
    case 'follows':
      return moment('follows', 'follows')
    case 'sync': {
      const zxid = (word: string, value: Zxid | undefined) =>
        value === undefined ? '' : ` ${word} ${formatHex(value)}`
      const leader = event.leader === undefined ? '' : ` with server ${event.leader}`
      return moment(
        'sync',
        `synchronizes${leader} by ${event.by}${zxid('from', event.from)}${zxid('to', event.to)}`,
      )
    }
    case 'fatal':
      return moment('note', `reports: ${event.text}`)
    case 'failed truncation':
      return moment('stop', `can't cut its log back to ${formatHex(event.to)}, and ends`)
    default:
      return moment('note', 'reports that its tree has another digest than the leader’s')
  }
}
