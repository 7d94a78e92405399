/** Parses the lines of a `zoo.cfg` that define an ensemble, or a single server. */
import { ConfigError } from './config-error.js'
import { type EnsembleConfig, problemOf } from './ensemble-config.js'
import { type Member, memberShape, parseMember } from './members.js'
import type { Property } from './properties.js'

/** A line `server.N`. */
export interface MemberLine {
  readonly property: Property
  readonly member: Member
}

/** The parsed lines: at most one of the two. */
interface NamedMembers {
  readonly alone?: MemberLine
  readonly ensemble?: EnsembleConfig
}

const keyOf = /^(server|group|weight)\.(\d+)$/
/** The greatest sid: the next number stands for an observer without one (ELECTION-71). */
export const greatestSid = 2n ** 63n - 2n

/** Whether a line defines the members of an ensemble or their weights. */
export function isOfMembers({ key }: Property): boolean {
  return keyOf.test(key.trim()) || key.trim() === 'dynamicConfigFile'
}

/** How the lines are read. */
interface ReadMembersOptions {
  readonly standaloneEnabled: boolean
  /** The configuration's version, where the lines are in a file of their own. */
  readonly version?: bigint
}

/** Throws {@link ConfigError}. */
export function readMembers(
  lines: readonly Property[],
  file: string,
  warnings: string[],
  { standaloneEnabled, version = 0n }: ReadMembersOptions,
): NamedMembers {
  const { servers, groups, weights } = collect(lines, file)
  const [first] = servers.values()
  if (first === undefined && !standaloneEnabled)
    throw new ConfigError(
      `${file}: standaloneEnabled is false, but there is no server; expected a line server.N, or no standaloneEnabled`,
    )
  const isAlone = standaloneEnabled && servers.size === 1 && first?.member.role === 'participant'
  if (first === undefined || isAlone) {
    for (const { key, line } of lines.filter(({ key }) => !key.trim().startsWith('server.')))
      warnings.push(`${file}:${line}: ${key} is ignored: the server is standalone`)
    return first === undefined ? {} : { alone: first }
  }
  return { ensemble: ensembleOf({ servers, groups, weights }, file, version) }
}

/** The ensemble that lines describe, of one server too. Throws {@link ConfigError}. */
export function readEnsemble(lines: readonly Property[], file: string, version: bigint): EnsembleConfig {
  return ensembleOf(collect(lines, file), file, version)
}

/** The list that has only this server. */
export function listOf({ property, member }: MemberLine): EnsembleConfig {
  const sid = BigInt(keyOf.exec(property.key.trim())![2]!)
  return { members: new Map([[sid, member]]), groups: new Map(), weights: new Map() }
}

interface MemberSettings extends Pick<EnsembleConfig, 'groups' | 'weights'> {
  readonly servers: ReadonlyMap<bigint, MemberLine>
}

function collect(lines: readonly Property[], file: string): MemberSettings {
  const servers = new Map<bigint, MemberLine>()
  const groups = new Map<bigint, readonly bigint[]>()
  const weights = new Map<bigint, bigint>()
  for (const property of lines) {
    const [, kind, number] = keyOf.exec(property.key.trim()) ?? []
    if (number === undefined)
      throw new ConfigError(
        `${file}:${property.line}: dynamicConfigFile names another file, which is not read here; expected its server.N lines in ${file}`,
      )
    if (kind === 'server') servers.set(sidOf(number, property, file), serverOf(property, file))
    else if (kind === 'group') groups.set(BigInt(number), groupOf(property, file))
    else weights.set(BigInt(number), weightOf(property, file))
  }
  return { servers, groups, weights }
}

function ensembleOf({ servers, ...rules }: MemberSettings, file: string, version: bigint): EnsembleConfig {
  const sids = [...servers.keys()].sort((a, b) => (a < b ? -1 : 1))
  const members = new Map(sids.map((sid) => [sid, servers.get(sid)!.member]))
  const ensemble = { members, ...rules, ...(version === 0n ? {} : { version }) }
  const problem = problemOf(ensemble)
  const [first] = servers.values()
  if (problem !== undefined) throw new ConfigError(`${file}:${first?.property.line ?? 1}: ${problem}`)
  return ensemble
}

function sidOf(number: string, { key, line }: Property, file: string): bigint {
  const sid = BigInt(number)
  if (sid <= greatestSid) return sid
  throw new ConfigError(`${file}:${line}: ${key} has the number ${sid}; expected 0 to ${greatestSid}`)
}

function serverOf(property: Property, file: string): MemberLine {
  const { key, value, line } = property
  const member = parseMember(value.trim())
  if (member !== undefined) return { property, member }
  throw new ConfigError(`${file}:${line}: ${key} is "${value.trim()}"; expected ${memberShape}`)
}

function groupOf({ key, value, line }: Property, file: string): readonly bigint[] {
  const parts = value.trim().split(':')
  if (parts.every((part) => /^\d+$/.test(part))) return parts.map(BigInt)
  throw new ConfigError(
    `${file}:${line}: ${key} is "${value.trim()}"; expected server numbers, such as 1:2:3`,
  )
}

function weightOf({ key, value, line }: Property, file: string): bigint {
  if (/^-?\d+$/.test(value.trim())) return BigInt(value.trim())
  throw new ConfigError(`${file}:${line}: ${key} is "${value.trim()}"; expected a whole number of 0 or more`)
}
