/** The settings that `set KEY=VALUE` changes in a scenario, by their keys in `zoo.cfg`. */
import { releaseSettings } from '../../../spec/tree/default-settings.js'
import type { Settings } from '../../../spec/tree/tree-types.js'

const setters: Readonly<Record<string, (value: string) => Partial<Settings>>> = {
  release: (value) => releaseSettings[value === '3.9' ? value : 'compatible'],
  skipACL: (value) => ({ skipAcl: value === 'yes' }),
  extendedTypesEnabled: (value) => ({ extendedTypes: value === 'true' }),
  enforceQuota: (value) => ({ enforceQuota: value === 'true' }),
  'DigestAuthenticationProvider.superDigest': (value) => ({ superDigest: value }),
  'znode.container.maxNeverUsedIntervalMs': (value) => ({ neverUsedInterval: Number(value) }),
  'enforce.auth.schemes': (value) => ({ enforcedSchemes: value.split(',') }),
  ensembleAuthName: (value) => ({ ensembleNames: value.split(',') }),
  tickTime: (value) => ({ tickTime: Number(value) }),
  minSessionTimeout: (value) => ({ minSessionTimeout: Number(value) }),
  maxSessionTimeout: (value) => ({ maxSessionTimeout: Number(value) }),
  reconfigEnabled: (value) => ({ reconfigEnabled: value === 'true' }),
  localSessionsEnabled: (value) => ({ localSessions: value === 'true' }),
  localSessionsUpgradingEnabled: (value) => ({ localSessionsUpgrading: value === 'true' }),
}

/** The settings after one more is set. Throws for a key that scenarios don't know. */
export function withSetting(settings: Settings, key: string, value: string): Settings {
  const setter = setters[key]
  if (setter === undefined) throw new Error(`set knows ${Object.keys(setters).join(', ')}, not ${key}`)
  return { ...settings, ...setter(value) }
}

/** When scenarios start, in milliseconds since 1970: at the start of a tick. */
export const scenarioStart = 1_600_000_000_000
