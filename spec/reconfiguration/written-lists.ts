/** What an operator may write into `zoo.cfg` in `restarting-network.ts`. The exceptions of RECONFIGURATION-56 are the only limits. */
import type { Configuration } from '../broadcast/broadcast-types.js'
import { formatZxid, type Sid, type Zxid } from '../broadcast/zxid.js'
import { formatMembers } from '../ensemble/format-ensemble.js'
import { subsets } from '../notation/subsets.js'
import { type Address, addressIn, hasSameLines, type List } from './compare-lists.js'
import { allOf } from './procedure.js'
import { type Folder, isFromReconfig, type Written } from './starting-lists.js'

/** A start's inputs. */
export interface StartInputs {
  readonly written: Written
  readonly folder: Folder
  /** Apache has run on the folder, so the stored lists are missing or old. */
  readonly wasRunByApache?: true
}

/** A stopped server, among all servers of the model. */
export interface Stopped {
  readonly sid: Sid
  readonly all: readonly Sid[]
  readonly folder: Folder & { readonly active: List }
  /** The configurations that the ensemble has committed, oldest first. */
  readonly committed: readonly Configuration[]
}

/** Every list of version 0 with this server: the others vote, observe, or are missing. */
export const listsWith = (sid: Sid, all: readonly Sid[]): readonly List[] =>
  subsets(all)
    .filter((servers) => servers.includes(sid))
    .flatMap((servers) =>
      subsets(servers)
        .filter((voters) => voters.length > 1 || servers.join() === voters.join())
        .map((participants) => ({
          version: 0,
          participants,
          observers: servers.filter((each) => !participants.includes(each)),
        })),
    )

/** A list with each of some addresses in the server's own line, and each of some in all other lines. */
const withAddresses = (
  list: List,
  sid: Sid,
  own: readonly Address[],
  others: readonly Address[],
): readonly List[] =>
  own.flatMap((mine) =>
    others.map((theirs) => ({
      ...list,
      addresses: Object.fromEntries(allOf(list).map((each) => [each, each === sid ? mine : theirs])),
    })),
  )

const withEitherKey = (listed: List): readonly Written[] =>
  [true, false].map((reconfigEnabled) => ({ listed, reconfigEnabled, isChosen: false }))

/** The `zoo.cfg` that nobody has touched: it has the active list. */
export const untouched = ({ folder }: Stopped): StartInputs => ({
  written: { listed: folder.active, reconfigEnabled: folder.wasEnabled, isChosen: false },
  folder,
})

/** After a return to a static list, only an active reconfig counts. */
const storesReconfig = ({ active, pending, overridden }: Folder): boolean =>
  isFromReconfig(active) || (isFromReconfig(pending) && overridden === 0)

/** The version under which the ensemble has committed the active list. A server that took it from `zoo.cfg` knows it only as version 0. */
const findActiveVersion = ({ folder: { active }, committed }: Stopped): Zxid =>
  active.version || (committed.find((list) => hasSameLines(list, active))?.version ?? 0)

/** Every other `zoo.cfg`. @param isCareless whether the operator ignores the first two exceptions */
export function edits(stopped: Stopped, isCareless: boolean): readonly StartInputs[] {
  const { sid, all, folder, committed } = stopped
  const { active } = folder
  const lists = listsWith(sid, all)
  const respelled = lists.flatMap((list) =>
    withAddresses(
      list,
      sid,
      ['usual', 'respelled', 'loopback', 'wildcard'],
      ['usual', 'respelled', 'foreign'],
    ),
  )
  // RECONFIGURATION-56, exception 2: a later file is one that was committed, and the active one has its addresses.
  const dynamic = committed.flatMap(({ version }) =>
    (version < active.version ? respelled : version === active.version || isCareless ? lists : []).map(
      (list) => ({ ...list, version }),
    ),
  )
  // RECONFIGURATION-56, exception 1: without the version of its active list, a server takes an outdated file for a later one.
  const files = committed.filter(
    ({ version }) => version < active.version || version >= findActiveVersion(stopped) || isCareless,
  )
  const listed = storesReconfig(folder) || isCareless ? [...respelled, ...dynamic, ...files] : []
  // The model doesn't record the server's earlier lists: it may remember any list that it gets.
  const own = listed.flatMap(withEitherKey).flatMap((written) => [
    { written, folder },
    { written, folder: { ...folder, earlier: [...folder.earlier, written.listed] } },
  ])
  return [...own, ...afterApache(stopped, isCareless)]
}

/** Apache leaves the stored lists as they were, if there were any. */
function afterApache(stopped: Stopped, isCareless: boolean): readonly StartInputs[] {
  const { sid, folder, committed } = stopped
  const { logged } = folder
  if (logged === undefined || !storesReconfig(folder)) return []
  const activeVersion = findActiveVersion(stopped)
  // RECONFIGURATION-56, exception 1
  const files = committed.filter(({ version }) => version >= activeVersion || isCareless)
  const written = [...files, ...files.map((list) => ({ ...list, version: 0 }))]
    .filter((list) => list.version > 0 || allOf(list).includes(sid))
    .flatMap(withEitherKey)
  const stale = committed
    .filter(({ version }) => version < activeVersion)
    .flatMap((list, at) => [undefined, committed[at + 1]].map((pending) => ({ active: list, pending })))
  return [undefined, ...stale].flatMap((stored) =>
    written
      // RECONFIGURATION-56, exception 1: if Apache took over during a reconfig, only its dynamic file shows the outcome.
      .filter(({ listed }) => stored?.pending === undefined || listed.version > 0 || isCareless)
      .map((each) => ({
        written: each,
        folder: { ...stored, earlier: [], overridden: 0, wasEnabled: stored !== undefined, logged },
        wasRunByApache: true,
      })),
  )
}

/**
 * The starts of a copy of the folder, or of `version-2`, in another ensemble. By exception 3 of RECONFIGURATION-56, its `zoo.cfg`
 * has no address of the original.
 */
export function copies({ sid, all, folder, committed }: Stopped): readonly StartInputs[] {
  if (!storesReconfig(folder)) return []
  const lists = listsWith(sid, all).flatMap((list) =>
    withAddresses(list, sid, ['foreign', 'loopback', 'wildcard'], ['foreign']),
  )
  const versions = [0, ...committed.map(({ version }) => version)]
  return lists.flatMap((list) =>
    versions.flatMap((version) => {
      const listed = { ...list, version }
      const empty = { earlier: [], overridden: 0, wasEnabled: false, logged: folder.logged }
      const folders = [folder, empty, { ...empty, active: listed, earlier: [list], wasEnabled: true }]
      return withEitherKey(listed).flatMap((written) => folders.map((each) => ({ written, folder: each })))
    }),
  )
}

/** For example `{1 2} of version 0x0, with 2 respelled, without reconfigEnabled`. */
export function formatStartInputs({
  written: { listed, reconfigEnabled },
  folder,
  wasRunByApache,
}: StartInputs): string {
  const odd = allOf(listed).filter((sid) => addressIn(listed, sid) !== 'usual')
  const stored = folder.active === undefined ? 'no list' : formatMembers(folder.active)
  const pending = folder.pending === undefined ? '' : ` and ${formatMembers(folder.pending)} pending`
  return [
    formatMembers(listed) + (listed.version === 0 ? '' : ` of version ${formatZxid(listed.version)}`),
    ...odd.map((sid) => `a ${addressIn(listed, sid)} address for ${sid}`),
    ...(reconfigEnabled ? [] : ['no reconfigEnabled']),
    ...(wasRunByApache ? [`on Apache’s log with ${stored} stored${pending}`] : []),
  ].join(', ')
}
