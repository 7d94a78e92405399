/** A command of the admin server, and the JSON around its result. */
import { joinToChunks } from '../../base/collections/lazily.js'
import type { Inspection } from '../four-letter/inspection.js'
import type { AdministeredServer } from './administered.js'
import type { AdminRequest, AdminResponse } from './admin-message.js'
import type { TreeAccess } from './authorize.js'
import { formatJson, type Json } from './format-json.js'

/** The parameters of a command, by name. */
export type Parameters = ReadonlyMap<string, string>

/** The fields of a result. `error` is there if the command failed. */
export type Fields = Readonly<Record<string, Json>>

interface CommandHeading {
  /** Apache's name, then its aliases. */
  readonly names: readonly [string, ...string[]]
  /** Whether it changes something, which browsers may not do. */
  readonly changes?: true
}

/** A command that works only while the server serves clients. */
export interface ServedCommand extends CommandHeading {
  readonly kind: 'served'
  /** Whether its result grows with connections, sessions or watches. */
  readonly isLong?: true
  /** Whether the files are measured first. */
  readonly showsFiles?: true
  run(served: Inspection, server: AdministeredServer, parameters: Parameters): Fields
}

/** A command that also works without a leader. */
export interface AnyTimeCommand extends CommandHeading {
  readonly kind: 'anyTime'
  run(server: AdministeredServer): Fields
}

/** A command that reads or replaces the entire tree, and so needs authorization. */
export interface GuardedCommand extends CommandHeading {
  readonly kind: 'guarded'
  readonly method: 'GET' | 'POST'
  readonly access: TreeAccess
  /** @param authorizeAgain throws if ACLs that were set since the command began forbid it */
  run(
    server: AdministeredServer,
    parameters: Parameters,
    body: AdminRequest['body'],
    authorizeAgain: () => void,
  ): Promise<AdminResponse>
}

export type Command = ServedCommand | AnyTimeCommand | GuardedCommand

/** The JSON of a result. */
export function result(
  command: string,
  fields: Fields,
  status = 200,
  headers: Readonly<Record<string, string>> = {},
): AdminResponse {
  return {
    status,
    type: 'application/json',
    headers,
    body: [...formatResult(command, () => fields)].join(''),
  }
}

/** WIRE-84: the command runs when the first chunk is asked for, so a response that waits holds nothing. */
export function longResult(command: string, run: () => Fields): AdminResponse {
  return { status: 200, type: 'application/json', body: { chunks: joinToChunks(formatResult(command, run)) } }
}

/** Apache names the command and the error last, unless the command itself sets the error. */
function* formatResult(command: string, run: () => Fields): Generator<string> {
  const body = new Map<string, Json>(Object.entries({ ...run(), command }))
  if (!body.has('error')) body.set('error', null)
  yield* formatJson(body)
}
