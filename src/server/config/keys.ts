/** The keys of `zoo.cfg`, for the parser, its errors and `docs/configuration.md`. */
import type { ServerConfig } from './config.js'
import { memberSettings } from './settings/member-settings.js'
import { serverSettings } from './settings/server-settings.js'
import type { DescribedKey } from './settings/setting.js'

/** A key that zoospec offers. */
export interface OfferedKey extends DescribedKey {
  /** Sets the value; false for an invalid one. */
  readonly set: (config: ServerConfig, value: string) => boolean
}

/** A setting of any type. */
interface WithKeys {
  readonly keys: readonly (DescribedKey & { read(value: string, earlier: never): unknown })[]
}

function keysOf(settings: Readonly<Record<string, WithKeys>>): readonly OfferedKey[] {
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

/** Those for members of an ensemble only. */
export const memberKeys = keysOf(memberSettings)
