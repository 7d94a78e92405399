/** Takes and restores snapshots through the admin server of a running server, zoospec's or Apache's. */
import { text as readText } from 'node:stream/consumers'
import type { IncomingMessage } from 'node:http'
import type { Readable, Writable } from 'node:stream'
import { pipeline } from 'node:stream/promises'
import { reasonOf } from '../../storage/errors.js'
import { type AdminAddress, AdminError, Exchange, type Transfer } from './admin-exchange.js'

export { type AdminAddress, AdminError, type Transfer }

/** Writes a new snapshot of the server. @returns its zxid as the server names it */
export async function downloadSnapshot(
  address: AdminAddress,
  into: () => Writable,
  transfer: Transfer = {},
): Promise<string | undefined> {
  const exchange = await Exchange.begin(address, 'GET', 'snapshot?streaming=true', transfer)
  const { origin } = exchange
  try {
    const answer = await exchange.answer()
    if (answer.statusCode !== 200 || /json/.test(answer.headers['content-type'] ?? ''))
      throw new AdminError(`${origin} refuses ${reasonIn(answer, await readText(answer))}`)
    await pipeline(answer, into())
    const zxid = answer.headers['last_zxid']
    return typeof zxid === 'string' ? zxid : undefined
  } catch (error) {
    if (error instanceof AdminError) throw error
    throw (
      (await exchange.unhandled(error)) ??
      new AdminError(`${origin} has not sent the entire snapshot: ${reasonOf(error)}`)
    )
  } finally {
    exchange.end()
  }
}

/** The commands that report the version, with its field. A server that doesn't serve answers only the second. */
const versionFields = [
  ['server_stats', 'version'],
  ['environment', 'zookeeper.version'],
] as const

/** The server's version without its build, such as `3.9.6-1a2b3c`. Each version of zoospec has `zoospec` in it. */
export async function readVersion(address: AdminAddress): Promise<string> {
  let refusal = ''
  for (const [command, field] of versionFields) {
    const exchange = await Exchange.begin(address, 'GET', command, {})
    const { origin } = exchange
    try {
      const answer = await exchange.answer()
      const text = await readText(answer)
      const version = fieldIn(text, field)
      if (version !== undefined) return version.split(',')[0]!
      refusal = `${origin} reports no version to the command ${command} ${reasonIn(answer, text)}`
    } catch (error) {
      throw (
        (await exchange.unhandled(error)) ?? new AdminError(`${origin} does not answer: ${reasonOf(error)}`)
      )
    } finally {
      exchange.end()
    }
  }
  throw new AdminError(refusal)
}

/** Resolves when the server reports that the snapshot is restored. */
export async function uploadSnapshot(
  address: AdminAddress,
  snapshot: Readable,
  transfer: Transfer = {},
): Promise<void> {
  const exchange = await Exchange.begin(address, 'POST', 'restore', transfer)
  const { origin } = exchange
  try {
    const answer = await exchange.answer(snapshot)
    const text = await readText(answer)
    if (answer.statusCode === 200 && errorIn(text) === undefined) return
    const reason = reasonIn(answer, text)
    // A server or a proxy that failed has perhaps done what was asked.
    const mayBeRestored = [500, 502, 504].includes(answer.statusCode!)
    throw new AdminError(
      mayBeRestored ? `${origin} failed ${reason}. ${unknown}` : `${origin} refuses ${reason}`,
    )
  } catch (error) {
    if (error instanceof AdminError) throw error
    const unhandled = await exchange.unhandled(error)
    if (unhandled !== undefined) throw unhandled
    // RESTORATION-11: a server changes nothing before it has the whole snapshot.
    throw new AdminError(
      exchange.isSent
        ? `${origin} has received the entire backup, but its response is missing (${reasonOf(error)}). ${unknown}`
        : `nothing is restored: ${origin} has not read the entire backup: ${reasonOf(error)}`,
    )
  } finally {
    exchange.end()
  }
}

const unknown =
  "It isn't known whether the backup is restored: either all servers have the restored tree, or all have the earlier one. " +
  'When a leader serves again, save its data with zoospec backup --out NEW, and compare them: zoospec snapshot diff FILE NEW'

function reasonIn({ statusCode }: IncomingMessage, text: string): string {
  const body = text.trim().slice(0, 300) || 'no reason given; its log has it'
  const reason = errorIn(text) ?? [body, keysByStatus[statusCode!] ?? []].flat().join('; ')
  return `(status ${statusCode}): ${reason}`
}

/** Apache's server answers these without a reason. */
const keysByStatus: Readonly<Record<number, string>> = {
  429: 'admin.rateLimiterIntervalInMS limits how often it accepts the command',
  503: 'it may have no quorum, or admin.snapshot.enabled or admin.restore.enabled is false',
}

/** The field `error` of Apache's JSON: its server refuses some requests with status 200. */
const errorIn = (text: string): string | undefined => fieldIn(text, 'error')

function fieldIn(json: string, name: string): string | undefined {
  try {
    const value = (JSON.parse(json) as Readonly<Record<string, unknown>>)[name]
    return typeof value === 'string' ? value : undefined
  } catch {
    return undefined
  }
}
