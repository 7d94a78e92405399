/** Selects the cases of `conform --quick`: the written ones that put little load on a server. */
import { type Case, hasCommand } from './case.js'

/** For the report. */
export const leftOutByQuick =
  'sizes, generated programs, combinations, and the cases under load: races, crashes during writes, replication and files'

export const isQuick = (each: Case): boolean =>
  (each.kind === 'steps' || each.kind === 'bytes') &&
  !each.file.startsWith('src/conform/suite/generated/') &&
  !hasCommand(each, 'racing', 'refilling', 'replacing', 'readingSlowly', 'snapshotting')
