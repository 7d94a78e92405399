/** The errors with which a server refuses a request, worded as in `zkCli.sh`, because scripts search for those words. */
import { type ErrorName, errorName } from '../../../spec/vocabulary/index.js'
import { CommandError } from './command.js'

const messages: Partial<Record<ErrorName, string>> = {
  NoNode: 'Node does not exist: PATH',
  NodeExists: 'Node already exists: PATH',
  NotEmpty: 'Node not empty: PATH',
  NoChildrenForEphemerals: 'Ephemerals cannot have children: PATH',
  NotReadOnly: 'Not a read-only call: PATH',
  NoAuth: 'Insufficient permission : PATH',
  InvalidACL: 'Acl is not valid : PATH',
  BadVersion: 'version No is not valid : PATH',
  BadArguments: 'Arguments are not valid : PATH',
  QuotaExceeded: 'Quota has exceeded : PATH',
  NoWatcher: 'KeeperErrorCode = No such watcher for PATH',
  ReconfigDisabled: 'KeeperErrorCode = Reconfig is disabled',
  NewConfigNoQuorum:
    'NewConfigNoQuorum: no quorum of the new servers is in sync with the leader; try again when they are',
  SessionClosedRequireSaslAuth:
    'The server requires authentication; enter addauth first, or pass --sasl-user or --kerberos',
}

export class Refusal extends CommandError {
  readonly code: ErrorName | undefined

  constructor(err: number, path: string) {
    const code = errorName(err)
    const message = (code && messages[code]) ?? `KeeperErrorCode = ${code ?? err} for PATH`
    super(
      message.replace('PATH', () => path),
      'refused',
    )
    this.code = code
  }
}

/** Resolves to undefined if the server refuses the request with this code. */
export async function unless<Value>(code: ErrorName, request: Promise<Value>): Promise<Value | undefined> {
  try {
    return await request
  } catch (error) {
    if (error instanceof Refusal && error.code === code) return undefined
    throw error
  }
}
