/** Parses the timestamps in servers' text logs for the post-mortem, and joins a server's log files into one log. */
import { emptyLog, type Line, type ServerLog, type Stamp } from './server-log.js'

export const noStamp: Stamp = { time: 0, isLocal: false, date: 'none' }

const months = ['Jan', 'Feb', 'Mar', 'Apr', 'May', 'Jun', 'Jul', 'Aug', 'Sep', 'Oct', 'Nov', 'Dec']
const clock = String.raw`[ T](?<time>\d\d:\d\d:\d\d)(?:[,.](?<part>\d+))?(?<zone>Z|[+-]\d\d:?\d\d)?`
/** ISO 8601, log4j's DATE, and Hadoop's yy/MM/dd. */
const formats = [
  String.raw`(?<year>\d{4})[-/](?<month>\d\d)[-/](?<day>\d\d)`,
  String.raw`(?<day>\d\d)[ -](?<month>${months.join('|')})[ -](?<year>\d{4})`,
  String.raw`\b(?<year>\d\d)[-/](?<month>\d\d)[-/](?<day>\d\d)`,
].map((date) => new RegExp(date + clock))

/** A time without a zone is parsed as UTC and marked `isLocal`. A two-digit year is marked `short`: it could be the day. */
export function stampOf(line: string): Stamp | undefined {
  // zoospec's own server logs JSON, with milliseconds since 1970.
  const own = /"time":(\d{10,15})/.exec(line)?.[1]
  if (own !== undefined) return { time: Number(own), isLocal: false }
  const found = formats.find((format) => format.test(line))?.exec(line)?.groups
  if (found === undefined) return undefined
  const { year = '', month = '', day, time, part = '0', zone } = found
  const number = String(months.indexOf(month) + 1 || month).padStart(2, '0')
  const parsed = Date.parse(
    `${year.padStart(4, '20')}-${number}-${day}T${time}.${part.padEnd(3, '0').slice(0, 3)}${zone ?? 'Z'}`,
  )
  if (Number.isNaN(parsed)) return undefined
  return { time: parsed, isLocal: zone === undefined, ...(year.length === 2 ? { date: 'short' } : {}) }
}

/** A larger step back in time means a misread date. The end of daylight saving time causes a smaller one. */
const twoHours = 7_200_000

/** Makes a file's lines uniform. If at least half have a credible date, it drops the others. Otherwise it drops all dates. */
function alike(lines: readonly Line[]): Line[] {
  const dated = lines.filter(({ date }) => date !== 'none')
  const isMisread = dated.some(
    ({ date, time }, at) => date === 'short' && time < (dated[at - 1]?.time ?? 0) - twoHours,
  )
  return 2 * dated.length >= lines.length && !isMisread
    ? dated
    : lines.map((line) => ({ ...line, ...noStamp }))
}

/**
 * The files of one server as one log. Files without dates can't be ordered, and a wrong order would look like a rollback. So only the
 * first of them counts, and only if no file has dates.
 */
export function joinLogs(files: readonly ServerLog[]): ServerLog {
  const parts = files.map(({ lines }) => alike(lines)).filter((lines) => lines.length > 0)
  const dated = parts.filter(([first]) => first!.date !== 'none').sort((a, b) => a[0]!.time - b[0]!.time)
  return {
    ...emptyLog(),
    lines: dated.length > 0 ? dated.flat() : (parts[0] ?? []),
    releases: new Set(files.flatMap(({ releases }) => [...releases])),
    addresses: new Map(files.flatMap(({ addresses }) => [...addresses])),
  }
}
