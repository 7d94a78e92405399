/** Apache's default configuration, and the behaviours in which its releases differ. */
import type { Settings } from './tree-types.js'

/** The features and fixes of 3.9 over 3.8. */
const additions = {
  keepsWatchesByMode: true,
  tellsZxid: true,
  multiKeepsTypes: true,
  takesIpv6: true,
  missedNeedsRead: true,
}

/** `compatible` has the additions of 3.9, and refuses nothing that 3.8.0 allows. zoospec's server is so with `release=3.8`. */
export const releaseSettings = {
  '3.9': {
    ...additions,
    existsNeedsRead: true,
    refusesCheck: true,
    findsAnyWatch: false,
    removesHalves: false,
  },
  compatible: {
    ...additions,
    existsNeedsRead: false,
    refusesCheck: false,
    findsAnyWatch: true,
    removesHalves: true,
  },
} as const satisfies Readonly<Record<string, Partial<Settings>>>

/** The settings of a scenario or a trace that states none. Stored files rely on them, so they stay those of `release=3.8`. */
export const defaultSettings: Settings = {
  skipAcl: false,
  extendedTypes: false,
  enforceQuota: false,
  superDigest: null,
  tickTime: 2000,
  minSessionTimeout: 4000,
  maxSessionTimeout: 40_000,
  ...releaseSettings.compatible,
}

/** The settings of Apache 3.9.6, and of zoospec's server by default. */
export const apacheSettings: Settings = { ...defaultSettings, ...releaseSettings['3.9'] }
