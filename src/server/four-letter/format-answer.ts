/** Formats the answers to four-letter words as Apache does. */
import { formatHex } from '../../core/tree/zxid.js'
import type { ConnectionView, Inspection } from './inspection.js'

/** The mode of a server without a quorum that serves reads. */
export const readOnlyMode = 'read-only'

/** Apache's answer of a server without a quorum. */
export const notServing = 'This ZooKeeper instance is not currently serving requests'

const days = ['Sun', 'Mon', 'Tue', 'Wed', 'Thu', 'Fri', 'Sat']
const months = ['Jan', 'Feb', 'Mar', 'Apr', 'May', 'Jun', 'Jul', 'Aug', 'Sep', 'Oct', 'Nov', 'Dec']

/** A time as Java's `Date` prints it, in UTC. */
export function javaDate(time: number): string {
  const date = new Date(time)
  const two = (value: number) => String(value).padStart(2, '0')
  const clock = [date.getUTCHours(), date.getUTCMinutes(), date.getUTCSeconds()].map(two).join(':')
  return `${days[date.getUTCDay()]!} ${months[date.getUTCMonth()]!} ${two(date.getUTCDate())} ${clock} UTC ${date.getUTCFullYear()}`
}

/** A number as Java prints a double of up to four decimals. */
export function javaDouble(value: number): string {
  const rounded = Math.round(value * 10_000) / 10_000
  return Number.isInteger(rounded) ? `${rounded}.0` : String(rounded)
}

/** The lines of `srvr`, and with the connections those of `stat`. */
export function* describeServer(server: Inspection, withConnections: boolean): Generator<string> {
  const stall = server.stall()
  // Probes look for the line `Mode:`.
  if (stall !== undefined) {
    yield `${notServing}: ${stall}\n`
    return
  }
  yield `Zookeeper version: ${server.version()}\n`
  if (server.mode() === readOnlyMode) yield 'READ-ONLY mode; serving only read-only clients\n'
  if (withConnections) {
    yield 'Clients:\n'
    yield* describeConnections(server, true)
  }
  const { min, mean, max } = server.latency()
  const [sizes, voters] = [server.proposalSizes(), server.otherVoters()]
  yield [
    `Latency min/avg/max: ${min}/${javaDouble(mean)}/${max}`,
    `Received: ${server.received()}`,
    `Sent: ${server.sent()}`,
    `Connections: ${server.connectionCount()}`,
    `Outstanding: ${server.outstanding()}`,
    `Zxid: ${formatHex(server.lastZxid())}`,
    `Mode: ${server.mode()}`,
    `Node count: ${server.nodeCount()}`,
    ...(sizes === undefined ? [] : [`Proposal sizes last/min/max: ${sizes.last}/${sizes.min}/${sizes.max}`]),
    ...(voters === undefined ? [] : [`Voters: ${voters}`]),
    '',
  ].join('\n')
}

/** The lines of `cons`, or in brief those of `stat`. */
export function* describeConnections(server: Inspection, brief: boolean): Generator<string> {
  for (const connection of server.connections()) yield `${describeConnection(connection, brief)}\n`
  yield '\n'
}

function describeConnection(c: ConnectionView, brief: boolean): string {
  const fields = [`queued=${c.queued}`, `recved=${c.received}`, `sent=${c.sent}`]
  if (!brief && c.sessionId !== 0n) {
    fields.push(
      `sid=${formatHex(c.sessionId)}`,
      `lop=${c.lastOperation}`,
      `est=${c.established}`,
      `to=${c.timeout}`,
    )
    if (c.lastCxid >= 0) fields.push(`lcxid=0x${c.lastCxid.toString(16)}`)
    fields.push(`lzxid=${formatHex(c.lastZxid)}`, `lresp=${c.lastResponse}`, `llat=${c.lastLatency}`)
    fields.push(`minlat=${c.minLatency}`, `avglat=${Math.trunc(c.meanLatency)}`, `maxlat=${c.maxLatency}`)
  }
  return ` ${c.address}[${c.reading ? 1 : 0}](${fields.join(',')})`
}
