/** The notation of `zkCli.sh` for metadata, ACLs and binary data. Tutorials show it, and scripts search for it. */
import { type Acl, Perms, type Stat } from '../../../spec/vocabulary/index.js'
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

/** Rows of 16 bytes, each with its offset and its printable characters. */
export function formatHexDump(data: Buffer): string[] {
  if (data.length === 0) return ['']
  const rule = '-'.repeat(49)
  const border = `+--------+${rule}+----------------+`
  const columns = Array.from({ length: 16 }, (_, at) => at.toString(16).padStart(3)).join('')
  const rows = Array.from({ length: Math.ceil(data.length / 16) }, (_, row) => {
    const bytes = data.subarray(16 * row, 16 * row + 16)
    const hex = bytes.toString('hex').replaceAll(/../g, ' $&').padEnd(48)
    const text = bytes
      .toString('latin1')
      .replaceAll(/[^ -~]/g, '.')
      .padEnd(16)
    return `|${(16 * row).toString(16).padStart(8, '0')}|${hex} |${text}|`
  })
  return [`         +${rule}+`, `         |${columns} |`, border, ...rows, border]
}
