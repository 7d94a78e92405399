/** Merges all servers' text logs into one timeline for `evidence.ts`. It corrects time zones, and pairs the two sides of each synchronization. */
import type { Zxid } from '../../../spec/vocabulary/index.js'
import { epochOf } from '../../core/tree/zxid.js'
import type { ServerScan } from '../files/scan-server.js'
import type { Line, ServerEvent } from './server-log.js'

/** In milliseconds. Time zones differ from UTC by multiples of this, and by less than 60 of them. */
const quarterHour = 900_000
/** Milliseconds by which the lines of leader and learner may be apart. */
const maxPairGap = 5000

export function eventsOf(servers: readonly ServerScan[]): ServerEvent[] {
  const times = findRunStartTimes(servers)
  const events = servers.flatMap((server) => {
    const lines = server.log?.lines ?? []
    const offset = zoneOffset(lines, times)
    const estimates = offset === undefined ? estimatedTimes(server, times) : []
    return (offset === undefined ? withVotes(lines) : lines).map(({ isLocal, ...line }, at): ServerEvent => ({
      ...line,
      ...(offset === undefined
        ? { time: estimates[at]!, isUndated: true }
        : { time: line.time - (isLocal ? offset : 0) }),
      server: server.name,
    }))
  })
  events.sort((a, b) => a.time - b.time)
  return events.flatMap((event, at) => {
    if (['new log', 'takes snapshot', 'reads snapshot', 'learner'].includes(event.kind)) return []
    if (event.kind !== 'sync' || event.from !== undefined || event.isUndated === true) return [event]
    const said = leadersLine(events, at)
    return [said === undefined ? event : { ...event, ...said }]
  })
}

/** The UTC time of the first transaction of each run (consecutive zxids in one transaction log), by its zxid. */
type RunStartTimes = ReadonlyMap<Zxid, number>

const findRunStartTimes = (servers: readonly ServerScan[]): RunStartTimes =>
  new Map(servers.flatMap(({ runs }) => runs.map(({ first, firstTime }) => [first, firstTime] as const)))

/**
 * The offset of a text log's times from UTC. A `new log` line is written at about the time of that file's first transaction,
 * which is in UTC. So the offset is the median of their differences.
 * @returns undefined if lines have no date, or an ambiguous (`short`) one that no transaction confirms
 */
function zoneOffset(lines: readonly Line[], times: RunStartTimes): number | undefined {
  if (lines.some(({ date }) => date === 'none')) return undefined
  const offsets = lines.flatMap((line) => {
    const time = line.kind === 'new log' ? times.get(line.zxid) : undefined
    return time === undefined || Math.abs(line.time - time) > 60 * quarterHour
      ? []
      : [Math.round((line.time - time) / quarterHour)]
  })
  if (offsets.length === 0) return lines.some(({ date }) => date === 'short') ? undefined : 0
  return quarterHour * offsets.sort((a, b) => a - b)[offsets.length >> 1]!
}

/** Fills in the zxid `from` which each synchronization began, by the learner's last vote. Without times, `leadersLine` can't. */
function withVotes(lines: readonly Line[]): Line[] {
  let vote: Zxid | undefined
  return lines.map((line) => {
    if (line.kind === 'looking') vote = line.zxid
    return line.kind === 'sync' && vote !== undefined && vote > 0n ? { from: vote, ...line } : line
  })
}

/**
 * Estimates times for an undated log. Going backwards, it places each line right before the next transaction or epoch that the
 * log mentions, so the times never decrease.
 */
function estimatedTimes({ log, runs }: ServerScan, runStartTimes: RunStartTimes): number[] {
  const lines = log?.lines ?? []
  const epochs = new Map<number, number>()
  for (const [zxid, time] of runStartTimes)
    epochs.set(epochOf(zxid), Math.min(time, epochs.get(epochOf(zxid)) ?? time))
  const lastActiveLine = lines.findLastIndex(
    ({ kind }) => kind === 'new log' || kind === 'follows' || kind === 'leads',
  )
  const logged = runs.reduce((latest, { lastTime }) => Math.max(latest, lastTime), 0)
  // Lines after the last activity go 1 ms after the last transaction. Not so at level WARN, which may hide later activity.
  const isComplete = lines.some(({ kind }) => kind === 'start' || kind === 'new log')
  const times = lines.map(() => logged + Number(isComplete))
  let next = logged
  const precede = (time: number | undefined) => (next = Math.min(next, (time ?? Infinity) - 1))
  for (let at = lastActiveLine; at >= 0; at--) {
    const line = lines[at]!
    if (line.kind === 'new log') precede(runStartTimes.get(line.zxid))
    if (line.kind === 'leads') precede(epochs.get(line.epoch))
    times[at] = next
    if (line.kind === 'looking' && line.zxid !== undefined) precede(epochs.get(epochOf(line.zxid)))
  }
  return times
}

/** Finds the leader's line for a learner's synchronization, among the nearby events. It adds the leader and the starting zxid. */
function leadersLine(events: readonly ServerEvent[], at: number) {
  const { server, time } = events[at]!
  const [nearest] = events
    .slice(Math.max(0, at - 50), at + 50)
    .filter((each) => each.kind === 'learner')
    .filter((each) => each.learner === server && !each.isUndated && Math.abs(each.time - time) < maxPairGap)
    .sort((a, b) => Math.abs(a.time - time) - Math.abs(b.time - time))
  return nearest && { leader: nearest.server, from: nearest.from }
}
