/**
 * The server's settings as the user declares them with `zoospec conform --configured`. Without them, some bugs look like configuration: a
 * server that ignores quotas may have them turned off.
 */
import { digestOf } from '../../../../spec/acl/acl-model.js'
import type { Settings } from '../../../../spec/tree/tree-types.js'
import { type Case, hasCommand } from '../case.js'
import { featuresOf } from './features-of.js'
import type { Skip } from '../skip.js'

export interface StatedSettings {
  /** SESSION-20: both bounds are milliseconds. */
  readonly minSessionTimeout?: number
  readonly maxSessionTimeout?: number
  /** TREE-92: whether writes beyond a hard quota are rejected. */
  readonly enforceQuota?: boolean
  /** ACL-22: the super user, as `user:digest`. */
  readonly superDigest?: string
  /** ACL-34: the only name of its ensemble. The scheme `ensemble` is offered. */
  readonly ensembleAuthName?: string
  /** SERVICE-60: how often it looks for znodes to delete, in milliseconds. */
  readonly checkInterval?: number
  /** WIRE-18: the maximum number of connections from one address; 0: unlimited. */
  readonly maxClientCnxns?: number
  /** WIRE-16: the maximum length of a frame, in bytes. */
  readonly maxBuffer?: number
}

/** The super user that cases are about, with the password that they know. */
export const superUser = 'super:secret'
export const superDigest = digestOf(Buffer.from(superUser))

/** The ensemble that cases name. */
export const ensembleAuthName = 'zoospec'

/** Longest interval at which cases can wait for a server to delete containers, in milliseconds. */
const maxInterval = 1000

/** The keys of zoo.cfg for these settings. */
export const configuredKeys: Readonly<Record<string, keyof StatedSettings>> = {
  minSessionTimeout: 'minSessionTimeout',
  maxSessionTimeout: 'maxSessionTimeout',
  enforceQuota: 'enforceQuota',
  'DigestAuthenticationProvider.superDigest': 'superDigest',
  ensembleAuthName: 'ensembleAuthName',
  'znode.container.checkIntervalMs': 'checkInterval',
  maxClientCnxns: 'maxClientCnxns',
  'jute.maxbuffer': 'maxBuffer',
}

/** The setting that a case needs and that is not stated; undefined if there is none. */
export function unconfigured(
  each: Case,
  settings: Settings,
  { checkInterval }: StatedSettings,
): Skip | undefined {
  const { steps } = each
  if (settings.reconfigEnabled === true && featuresOf(each).has('reconfig'))
    return { kind: 'setup', text: 'reconfigEnabled is set, and the suite changes no ensemble' }
  const mentions = (words: string) =>
    steps.some(({ text }) => text.some((line) => line.includes(` ${words}`)))
  if (mentions('auth ensemble') && settings.ensembleNames?.join() !== ensembleAuthName)
    return lacksSetting('the scheme ensemble is needed', `ensembleAuthName=${ensembleAuthName}`)
  if (mentions(superUser) && settings.superDigest !== superDigest)
    return lacksSetting('a super user is needed', `DigestAuthenticationProvider.superDigest=${superDigest}`)
  if (needsReaping(each) && (checkInterval === undefined || checkInterval > maxInterval))
    return lacksSetting(
      'the server has to reap every second',
      `znode.container.checkIntervalMs=N, at most ${maxInterval}`,
    )
  return undefined
}

export const needsReaping = (each: Case): boolean => hasCommand(each, 'reaping', 'refilling', 'replacing')

const lacksSetting = (text: string, setting: string): Skip => ({
  kind: 'unconfigured',
  text,
  remedy: `use --configured ${setting}`,
})
