/** The notation of `zkCli.sh` for metadata, ACLs and errors. Tutorials show it, and scripts search for it. */
import { type Acl, Perms, type Stat } from '../../../spec/vocabulary/index.js'
import type { ZooKeeperError } from '../../client/zookeeper-error.js'
import { CommandError } from './command.js'

const permissions = new Map<string, number>([
  ['c', Perms.CREATE],
  ['d', Perms.DELETE],
  ['r', Perms.READ],
  ['w', Perms.WRITE],
  ['a', Perms.ADMIN],
])

/** Parses a list such as `world:anyone:r,digest:ann:HASH:cdrwa`. An id may contain colons. */
export function parseAcl(text: string): Acl[] {
  return text.split(',').map((entry) => {
    const [, scheme, id = '', letters = ''] = /^([^:]+):(.*):([cdrwa]*)$/.exec(entry) ?? []
    if (scheme === undefined)
      throw new CommandError(
        `an ACL entry is SCHEME:ID:PERMISSIONS, such as world:anyone:cdrwa, found "${entry}"`,
      )
    const perms = letters.split('').reduce((sum, letter) => sum | permissions.get(letter)!, 0)
    return { perms, id: { scheme, id } }
  })
}

export function formatAcl(acl: readonly Acl[]): string[] {
  return acl.flatMap(({ perms, id: { scheme, id } }) => {
    const letters = [...permissions].flatMap(([letter, bit]) => (perms & bit ? [letter] : []))
    return [`'${scheme},'${id}`, `: ${letters.join('')}`]
  })
}

export function formatStat(stat: Stat): string[] {
  const hex = (value: bigint) => `0x${BigInt.asUintN(64, value).toString(16)}`
  return Object.entries({
    cZxid: hex(stat.czxid),
    ctime: formatTime(stat.ctime),
    mZxid: hex(stat.mzxid),
    mtime: formatTime(stat.mtime),
    pZxid: hex(stat.pzxid),
    cversion: stat.cversion,
    dataVersion: stat.version,
    aclVersion: stat.aversion,
    ephemeralOwner: hex(stat.ephemeralOwner),
    dataLength: stat.dataLength,
    numChildren: stat.numChildren,
  }).map(([name, value]) => `${name} = ${value}`)
}

/** Local time as Java prints it: `Tue Nov 14 22:13:20 UTC 2023`. */
function formatTime(ms: bigint | number): string {
  const date = new Date(Number(ms))
  if (Number.isNaN(date.getTime())) return `${ms} ms`
  const [weekday, month, day, year, time] = date.toString().split(' ')
  const zone = date.toLocaleTimeString('en-US', { timeZoneName: 'short' }).split(/\s/).at(-1)
  return [weekday, month, day, time, zone, year].join(' ')
}

const errorPrefixes: Partial<Record<ZooKeeperError['code'], string>> = {
  NoNode: 'Node does not exist:',
  NodeExists: 'Node already exists:',
  NotEmpty: 'Node not empty:',
  NoChildrenForEphemerals: 'Ephemerals cannot have children:',
  NoAuth: 'Insufficient permission :',
  InvalidACL: 'Acl is not valid :',
  BadVersion: 'version No is not valid :',
  BadArguments: 'Arguments are not valid :',
  QuotaExceeded: 'Quota has exceeded :',
}

export function toCommandError({ code, path, message }: ZooKeeperError): CommandError {
  if (code === 'AuthFailed')
    return new CommandError('Authentication failed; the next command opens a new session', 1)
  // An error of the client itself ends with a hint, such as why it has refused the arguments.
  const hasHint = !message.endsWith(code)
  const prefix = hasHint ? undefined : errorPrefixes[code]
  const isFromServer = code !== 'ConnectionLoss' && !(code === 'BadArguments' && hasHint)
  return new CommandError(prefix === undefined ? message : `${prefix} ${path}`, isFromServer ? 1 : 2)
}
