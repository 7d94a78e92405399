/** Formats sizes, durations, roles and health as text, for the admin server's status page. */
import type { Overview, ServerRow } from '../../../server/admin/overview.js'

const units = ['B', 'kB', 'MB', 'GB', 'TB']

export function bytes(count: number): string {
  const power = Math.min(Math.floor(Math.log10(Math.max(count, 1)) / 3), units.length - 1)
  const value = count / 1000 ** power
  return `${power === 0 || value >= 100 ? Math.round(value) : value.toFixed(1)} ${units[power]}`
}

/** With a thin space between thousands. */
export const whole = (count: number): string =>
  String(Math.round(count)).replace(/\B(?=(\d{3})+$)/g, '\u2009')

export function milliseconds(ms: number): string {
  if (ms >= 10_000) return `${(ms / 1000).toFixed(0)} s`
  if (ms >= 1000) return `${(ms / 1000).toFixed(1)} s`
  return `${ms >= 10 || Number.isInteger(ms) ? Math.round(ms) : ms.toFixed(1)} ms`
}

export function duration(ms: number): string {
  const minutes = Math.floor(ms / 60_000)
  if (minutes < 1) return `${Math.floor(ms / 1000)} s`
  if (minutes < 60) return `${minutes} min`
  const hours = Math.floor(minutes / 60)
  return hours < 48 ? `${hours} h ${minutes % 60} min` : `${Math.floor(hours / 24)} days`
}

export const clock = (at: number): string => new Date(at).toTimeString().slice(0, 8)

interface Verdict {
  readonly kind: 'good' | 'warning' | 'bad'
  readonly text: string
}

/**
 * The health of the ensemble, or of a standalone server, for which `servers` is empty. `figures` is null unless this server
 * serves.
 */
export function verdictOf({ servers, mode, figures }: Overview): Verdict {
  if (servers.length === 0)
    return figures === null
      ? { kind: 'bad', text: 'The server does not serve clients' }
      : { kind: 'good', text: 'The server works' }
  const leader = servers.find((server) => server.mode === 'leader')
  const away = servers.filter((server) => !isServing(server))
  if (leader === undefined && figures === null)
    return { kind: 'bad', text: 'No leader: clients are not served' }
  if (mode === 'read-only') return { kind: 'bad', text: 'No leader: only reads are served' }
  if (away.length === 0)
    return { kind: 'good', text: `All ${servers.length} servers work; server ${leader?.sid} leads` }
  const names = away.map(({ sid }) => sid).join(', ')
  // A server without a known client address can't be asked, so its silence is no warning.
  const unknown = away.every((server) => server.mode === null && server.address === null)
  if (unknown) return { kind: 'good', text: 'This server works' }
  const subject = away.length === 1 ? `Server ${names} does` : `Servers ${names} do`
  return { kind: 'warning', text: `${subject} not serve clients; server ${leader?.sid ?? '?'} leads` }
}

const serving: readonly (string | null)[] = ['leader', 'follower', 'observer']

export const isServing = ({ mode }: ServerRow): boolean => serving.includes(mode)

/** A server's role, or why there is none. */
export function roleOf({ mode, address }: ServerRow): string {
  if (mode !== null) return mode
  return address === null ? 'unknown: its configuration has no client port' : 'no answer'
}

/** How many transactions a server lacks. */
export function lag({ behind, mode, zxid }: ServerRow): string {
  if (behind === null) return zxid === null || mode === null ? '' : 'an epoch'
  return behind === 0 ? 'up to date' : `${whole(behind)} ${behind === 1 ? 'write' : 'writes'}`
}
