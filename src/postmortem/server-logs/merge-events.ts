/** Puts the logs of all servers on one clock, and joins what leader and learner say of one synchronization. */
import type { Scanned } from '../files/scan-server.js'
import type { ServerEvent } from './server-log.js'

const quarterHour = 900_000
/** Milliseconds by which the lines of leader and learner may be apart. */
const together = 5000

export function eventsOf(servers: readonly Scanned[]): ServerEvent[] {
  const begins = new Map(
    servers.flatMap(({ runs }) => runs.map(({ first, firstTime }) => [first, firstTime] as const)),
  )
  const events = servers.flatMap(({ name, log }) => {
    const lines = log?.lines ?? []
    const offset = zoneOffset(lines, begins)
    return lines.map(({ isLocal, ...line }): ServerEvent => ({
      ...line,
      time: line.time - (isLocal ? offset : 0),
      server: name,
    }))
  })
  events.sort((a, b) => a.time - b.time)
  return events.flatMap((event, at) => {
    if (event.kind === 'new log' || event.kind === 'learner') return []
    if (event.kind !== 'sync' || event.from !== undefined) return [event]
    const said = leadersLine(events, at)
    return [said === undefined ? event : { ...event, ...said }]
  })
}

/** A log file begins when its first transaction is proposed, whose time is in UTC. */
function zoneOffset(
  lines: NonNullable<Scanned['log']>['lines'],
  begins: ReadonlyMap<bigint, number>,
): number {
  const offsets = lines.flatMap((line) => {
    const time = line.kind === 'new log' ? begins.get(line.zxid) : undefined
    return time === undefined || Math.abs(line.time - time) > 60 * quarterHour
      ? []
      : [Math.round((line.time - time) / quarterHour)]
  })
  return quarterHour * (offsets.sort((a, b) => a - b)[offsets.length >> 1] ?? 0)
}

function leadersLine(
  events: readonly ServerEvent[],
  at: number,
): { leader: string; from: bigint } | undefined {
  const { server, time } = events[at]!
  const [nearest] = events
    .slice(Math.max(0, at - 50), at + 50)
    .flatMap((each) =>
      each.kind === 'learner' && each.learner === server && Math.abs(each.time - time) < together
        ? [each]
        : [],
    )
    .sort((a, b) => Math.abs(a.time - time) - Math.abs(b.time - time))
  return nearest && { leader: nearest.server, from: nearest.from }
}
