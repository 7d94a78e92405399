/** The ensemble's configuration, and the request that changes it. */
import type { Request } from '../../spec/vocabulary/index.js'
import { checkOptions, type OptionKind, type Options, signal } from './check-options.js'
import type { Configuration, Reconfiguration } from './client-types.js'
import { withJson } from './json.js'
import { ZooKeeperError } from './zookeeper-error.js'

const lines: OptionKind = {
  text: 'a list of lines, such as ["server.4=10.0.0.4:2888:3888;2181"]',
  is: (value) => Array.isArray(value) && value.every((line) => typeof line === 'string'),
}

const reconfigurationOptions: Options = {
  join: lines,
  leave: {
    text: 'a list of server numbers, such as [4]',
    is: (value) => Array.isArray(value) && value.every((sid) => Number.isInteger(sid)),
  },
  lines,
  version: {
    text: 'a bigint, as getConfiguration() has it',
    is: (value) => typeof value === 'bigint',
  },
  signal,
}

/** RECONFIGURATION-60: reads the text of `/zookeeper/config`, which a standalone server leaves empty. */
export function readConfiguration(text: string): Configuration {
  const lines = text.split('\n').filter((line) => line !== '')
  const version = lines.find((line) => line.startsWith('version='))?.slice('version='.length) ?? '0'
  const members = lines.filter((line) => !line.startsWith('version='))
  const clients = members.map(clientAddressOf).filter((address) => address !== undefined)
  return withJson({ version: BigInt(`0x${version}`), lines: members, clients })
}

/** The client address after the `;` of a `server.N` line. A wildcard host is replaced by the host of its quorum address. */
function clientAddressOf(line: string): string | undefined {
  const [, host, any, own, port] =
    /^server\.\d+=(\[[^\]]+\]|[^:]+):[^;]*;(?:(0\.0\.0\.0|\[(?:::|0:0:0:0:0:0:0:0)\])|(\[[^\]]+\]|[^:;]+)):(\d+)/.exec(
      line,
    ) ?? []
  if (port === undefined) return undefined
  return `${any === undefined ? own : host}:${port}`
}

/** RECONFIGURATION-10. Throws a {@link ZooKeeperError} for what no server takes. */
export function reconfigOf(change: Reconfiguration): Request {
  checkOptions('reconfigure', undefined, change, reconfigurationOptions)
  const { join, leave, lines, version = -1n } = change
  const refuse = (hint: string): never => {
    throw new ZooKeeperError('BadArguments', 'reconfigure', { hint })
  }
  if (lines !== undefined && (join !== undefined || leave !== undefined))
    refuse('lines replaces the whole configuration; use it without join and leave')
  if (lines === undefined && join === undefined && leave === undefined)
    refuse('nothing to change; expected join, leave or lines')
  return {
    op: 'reconfig',
    joiningServers: join?.join(',') ?? null,
    leavingServers: leave?.join(',') ?? null,
    newMembers: lines?.join('\n') ?? null,
    curConfigId: version,
  }
}
