/**
 * Chooses the extra zoo.cfg lines of launched servers for one conformance case. Only cases about reaping get the short reaping interval,
 * because the others expect an empty container to stay.
 */
import { type Case, hasCommand } from '../case.js'
import { hasLongLag } from '../replication/replication.js'
import {
  alwaysDiff,
  alwaysSnap,
  localSessions,
  reaping,
  reapingInterval,
  snapshotting,
} from '../storage/settings.js'
import type { TargetOptions } from '../run/options.js'
import { type StatedSettings, needsReaping } from './configured.js'

/** Whether the suite sets the reaping interval, since the case needs one and the user has stated none. */
export const setsInterval = (each: Case, { configured, control }: TargetOptions): boolean =>
  needsReaping(each) && configured?.checkInterval === undefined && control?.renewWith !== undefined

/** Further lines of zoo.cfg. */
export const linesFor = (each: Case, options: TargetOptions): readonly string[] => [
  ...(setsInterval(each, options) ? reaping : []),
  ...(hasCommand(each, 'snapshotting') ? snapshotting : []),
  ...(each.kind === 'replication' && hasLongLag(each.replication) ? [...snapshotting, ...alwaysSnap] : []),
  ...(each.combination?.route.isLocal === true ? localSessions : []),
  ...(each.combination?.origin === 'DIFF' ? alwaysDiff : []),
  ...(each.combination?.origin === 'SNAP' ? alwaysSnap : []),
  ...(each.combination?.settings.lines ?? []),
]

export const configuredFor = (each: Case, options: TargetOptions): StatedSettings => ({
  ...options.configured,
  ...(setsInterval(each, options) ? { checkInterval: reapingInterval } : {}),
})
