/** All settings of a server, by the tables of their keys. */
import { memberSettings } from './settings/member-settings.js'
import { serverSettings } from './settings/server-settings.js'
import type { Setting, DescribedKey } from './settings/setting.js'

const settings = { ...serverSettings, ...memberSettings }

type ValuesOf<Table> = { -readonly [Name in keyof Table]: Table[Name] extends Setting<infer T> ? T : never }

/** A server's settings. Times are milliseconds and sizes bytes, unless a name says otherwise. */
export interface ServerConfig extends ValuesOf<typeof settings> {
  /** Java's system properties, to which the JAAS file may refer, and which name `krb5.conf`. */
  javaProperties: Readonly<Record<string, string>>
}

/** The default settings: Apache's, but with the loopback address and a folder of its own. */
export function defaultConfig(): ServerConfig {
  const initial = Object.entries(settings).map(([name, setting]) => [name, setting.initial])
  return { ...(Object.fromEntries(initial) as ValuesOf<typeof settings>), javaProperties: {} }
}

/** Whether clients can connect by TLS. */
export function acceptsTls({ secureClientPort, clientPortUnification }: ServerConfig): boolean {
  return secureClientPort !== null || clientPortUnification
}

/** Whether the admin server is asked for. A port asks for it, because that line has no other purpose. */
export function hasAdmin({ adminEnabled, adminPort }: ServerConfig): boolean {
  return adminEnabled ?? adminPort !== -1
}

/** The admin server's port; 0 for any free one. */
export function adminPortOf({ adminPort, clientPort }: ServerConfig): number {
  if (adminPort !== -1) return adminPort
  return clientPort === 0 ? 0 : 8080
}

/** Switches for the differences of Apache 3.8 and 3.9. Features of 3.9 are always on; `release=3.8` turns its stricter checks off. */
export function behaviourOf({ release }: Pick<ServerConfig, 'release'>) {
  const additions = {
    keepsWatchesByMode: true,
    tellsZxid: true,
    multiKeepsTypes: true,
    takesIpv6: true,
    missedNeedsRead: true,
  }
  const refuses = release === '3.9'
  return {
    ...additions,
    existsNeedsRead: refuses,
    refusesCheck: refuses,
    findsAnyWatch: !refuses,
    removesHalves: !refuses,
  }
}

/** SESSION-21: the session timeouts that a server grants, where -1 has been resolved. */
export function sessionTimeouts(config: ServerConfig): { min: number; max: number } {
  return {
    min: config.minSessionTimeout === -1 ? config.tickTime * 2 : config.minSessionTimeout,
    max: config.maxSessionTimeout === -1 ? config.tickTime * 20 : config.maxSessionTimeout,
  }
}

// The keys of `zoo.cfg`, for the parser, its errors and `docs/configuration.md`.

/** A key that zoospec offers. */
export interface OfferedKey extends DescribedKey {
  /** Sets the value; false for an invalid one. */
  readonly set: (config: ServerConfig, value: string) => boolean
}

/** A setting of any type. */
interface AnySetting {
  readonly keys: readonly (DescribedKey & { read(value: string, earlier: never): unknown })[]
}

function keysOf(settings: Readonly<Record<string, AnySetting>>): readonly OfferedKey[] {
  return Object.entries(settings).flatMap(([name, { keys }]) =>
    keys.map(({ read, ...described }) => ({
      ...described,
      set: (config, value) => {
        const found = read(value, config[name as keyof ServerConfig] as never)
        if (found !== undefined) Object.assign(config, { [name]: found })
        return found !== undefined
      },
    })),
  )
}

/** The keys for all servers, in the order of the documentation. */
export const offeredKeys = keysOf(serverSettings)

/** The keys that only members of an ensemble use. */
export const memberKeys = keysOf(memberSettings)
