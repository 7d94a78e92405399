/** The verdicts of an overload run, and its report. */
import { amount, bytes, duration } from '../../../src/base/text/format-numbers.js'
import { alignColumns } from '../../../src/base/text/wrap-lines.js'
import type { Tallies } from './abusive-process.js'

/** What happened to one server and its well-behaved client. A count is null if the server didn't answer at the end. */
export interface ServerOutcome {
  readonly sid: number
  readonly isAlive: boolean
  /** The most bytes that were resident, which is what a container limits. */
  readonly peak: number
  /** How often it looked for a leader after the load began. */
  readonly elections: number | null
  /** Writes that any server acknowledged, and that this one lacks. */
  readonly lostWrites: number | null
  readonly polite: {
    readonly hasSession: boolean
    readonly writes: number
    readonly failed: number
    readonly longestMs: number
  }
}

export interface OverloadOutcome {
  readonly seconds: number
  readonly leader: number
  readonly servers: readonly ServerOutcome[]
  readonly tallies: Tallies
  /** The number of the servers' warnings and errors, by their text without numbers. */
  readonly warnings: Readonly<Record<string, number>>
}

const maxMemory = 512 * 2 ** 20

const verdicts: Readonly<Record<string, (server: ServerOutcome) => boolean>> = {
  'no process dies': ({ isAlive }) => isAlive,
  [`no server needs more than ${bytes(maxMemory)}`]: ({ peak }) => peak <= maxMemory,
  'no election happens': ({ elections }) => elections === 0,
  'each polite client keeps its session': ({ polite: wellBehaved }) => wellBehaved.hasSession,
  'no acknowledged write is lost': ({ lostWrites }) => lostWrites === 0,
}

export const hasHeld = ({ servers }: OverloadOutcome): boolean =>
  Object.values(verdicts).every((holds) => servers.every(holds))

export function overloadReport({ seconds, leader, servers, tallies, warnings }: OverloadOutcome): string {
  const idle = Object.keys(tallies).filter((kind) => tallies[kind]!.done === 0)
  return [
    ...formatTable(
      ['server', 'peak memory', 'elections', 'lost writes', 'polite writes', 'failed', 'longest'],
      servers.map(({ sid, peak, elections, lostWrites, polite: wellBehaved }) => [
        sid === leader ? `${sid} (leader)` : String(sid),
        bytes(peak),
        ...[elections, lostWrites, wellBehaved.writes, wellBehaved.failed].map((count) =>
          count === null ? 'unknown' : amount(count),
        ),
        duration(wellBehaved.longestMs / 1000),
      ]),
    ),
    ...formatTable(
      ['abusive clients', 'done', 'refused', 'events', 'closed', 'received'],
      Object.entries(tallies).map(([kind, tally]) => [
        kind,
        ...[tally.done, tally.refused, tally.events, tally.closed].map(amount),
        bytes(tally.bytes),
      ]),
    ),
    `refusals and other warnings in the logs:${Object.keys(warnings).length === 0 ? ' none' : ''}`,
    ...Object.entries(warnings)
      .sort(([, a], [, b]) => b - a)
      .map(([text, count]) => `${amount(count).padStart(8)}  ${text}`),
    '',
    `after ${duration(seconds)}${idle.length === 0 ? '' : `, in which these clients got nothing done (${idle.join('; ')})`}:`,
    ...Object.entries(verdicts).map(([name, holds]) => {
      const failing = servers.filter((server) => !holds(server)).map(({ sid }) => sid)
      return `${name}: ${failing.length === 0 ? 'met' : `MISSED on server ${failing.join(', ')}`}`
    }),
    '',
  ].join('\n')
}

const formatTable = (head: readonly string[], rows: readonly (readonly string[])[]): readonly string[] => [
  ...alignColumns([head, ...rows], (column) => column > 0),
  '',
]
