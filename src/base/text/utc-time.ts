/** A time for people: `2026-12-22 07:26:01.123`, in UTC. */
export function utcTime(ms: number): string {
  const time = new Date(ms)
  return Number.isNaN(time.getTime()) ? `${ms} ms` : time.toISOString().replace('T', ' ').replace('Z', '')
}
