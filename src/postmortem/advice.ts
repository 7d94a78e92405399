/** The repair steps that `zoospec postmortem` recommends. They begin with a backup, and replace a server's tree only by one that contains it. */
import { shellWord } from '../base/text/shell-word.js'
import { epochOf } from '../core/tree/zxid.js'
import { fileName } from '../server/storage/names.js'
import { knownBugs } from './causes/known-bugs.js'
import { newestCandidate } from './electorate.js'
import { pathsChangedBy } from './files/read-writes.js'
import { hasFiles, type ServerScan } from './files/scan-server.js'
import { move } from './findings/kinds.js'
import type { DiagnosedEvidence, TreeChoice } from './kept-tree.js'
import { type Report, type Step, step } from './report.js'
import { named, namesOf, those } from './server-names.js'

export interface Advice {
  /** The steps in one short sentence. */
  readonly gist: string | undefined
  readonly steps: readonly Step[]
}

/**
 * `source` has the tree to keep, at `zxid`. The `sound` servers have that tree or an earlier state of it. `isForked`: that tree
 * is built without the others' logs. `sides` are the parts of a split brain, and `savedTo` is the folder of `--recover`.
 */
type Situation = DiagnosedEvidence &
  TreeChoice &
  Pick<Report, 'absent' | 'sides'> & { savedTo: string | undefined }

const comparing = step('If the servers run, compare them directly: zoospec postmortem HOST:PORT,HOST:PORT.')
const confirming = step('No fault is certain. Continue only if a server fails, or a new copy shows the same.')
const givingOneList = step('Stop all servers, and give them one list of members.')
const oneAtATime = 'one at a time. Once a quorum runs, wait until it serves before you start the next.'

export function adviceFor(found: Situation): Advice {
  const { findings, servers, history, electorate } = found
  const isCertain = findings.some((each) => each.isCertain)
  if (findings.length === 0) {
    const behind = namesOf(servers.filter(({ last }) => history.upTo(last) < history.head))
    const steps = behind.length === 0 ? [] : [comparing]
    if (electorate.isQuorum(behind)) steps.push(...startInOrder(found), ...ifOutvoted(behind, found))
    return { gist: undefined, steps }
  }
  const data = dataSteps(found)
  const isSplit = found.sides.length > 0
  // Omit repairs that other steps cover: the data steps cover `minority`, and `givingOneList` covers `lists`.
  const needed = findings.filter(({ kind }) => !(kind === 'minority' ? data : kind === 'lists' && isSplit))
  // Settings and files are repaired before any server starts.
  const repairs = [...(isSplit ? [givingOneList] : []), ...needed.flatMap(({ repair }) => repair ?? [])]
  const steps = [...precautions(found), ...(isCertain ? [] : [comparing, confirming]), ...repairs]
  steps.push(...(data?.steps ?? startInOrder(found)), ...aftercare(found))
  if (!isCertain && !found.isForked)
    return { gist: 'save the directories, and check the running servers', steps }
  const action = repairs.length > 0 ? 'repair as below' : 'look for backups before any restart'
  return { gist: data?.gist ?? `keep all data, and ${action}`, steps }
}

function pathsOf(server: ServerScan): string[] {
  const { snapshots, logs, unusedLogs = [], defects, epochFiles } = server
  if (!hasFiles(server) && (epochFiles.current ?? epochFiles.accepted) === undefined) return []
  const newLogs = defects.filter(({ kind }) => kind === 'logs in dataDir').map(({ file }) => file)
  return [...new Set([snapshots, logs, ...unusedLogs, ...newLogs])]
}

function* precautions({ findings, servers, history, absent, savedTo }: Situation): Generator<Step> {
  const warnings = new Set(findings.flatMap(({ warning }) => warning ?? []))
  const holders = findings.flatMap((each) => (each.data === 'forked' ? those(servers, each.servers) : []))
  const apart = namesOf(holders.filter(({ currentEpoch }) => currentEpoch < epochOf(history.head)))
  if (apart.length > 0) warnings.add(`Keep ${named(apart)} away from the others until you have saved.`)
  const wait = "Don't start or restart any server yet: a start can overwrite the only copy of a write."
  const text = [wait, ...warnings, 'Save every dataDir and dataLogDir, earlier ones too:'].join(' ')
  yield step(
    text,
    `tar -cf "folders-$(date +%s).tar" -- ${servers.flatMap(pathsOf).map(shellWord).join(' ')}`,
  )
  if (absent.length > 0)
    yield step(`Add the directories of ${named(absent)}, and ask again before you continue.`)
  if (!savedTo) yield step('Save what only some servers have: run this command again with --recover DIR.')
}

/** The voter with the newest writes starts first, because any quorum that includes it elects it. */
function startInOrder(found: Situation): Step[] {
  const { servers, history, electorate } = found
  const first = newestCandidate(servers, history, electorate)
  const start = step(
    first === undefined
      ? `Server ${history.newest.name} has no vote, and its copy has the newest writes. If the others are down, start none: restore the snapshot of --recover DIR (docs/backup.md#after-an-incident).`
      : `If it is down, start server ${first.name}, which has the newest writes. Then start the others that are down, ${oneAtATime}`,
  )
  return first === undefined ? [start] : [...letEmptyVote(servers.filter(hasFiles), found), start]
}

/** ELECTION-22: the step that is needed if the servers with data are no quorum. */
function letEmptyVote(holders: readonly ServerScan[], { servers, electorate }: Situation): Step[] {
  const empty = namesOf(servers.filter((server) => !holders.includes(server)))
  if (empty.length === 0 || holders.length === 0 || electorate.isQuorum(namesOf(holders))) return []
  return [
    step(
      `Create the empty file initialize in the dataDir of ${named(empty)}, because an empty zoospec server doesn't vote without it.`,
    ),
  ]
}

/** ELECTION-13: a later currentEpoch wins over newer writes, even if its leader failed before it had a quorum. */
function ifOutvoted(behind: readonly string[], { servers, history: { newest } }: Situation): Step[] {
  const winners = namesOf(
    those(servers, behind).filter(({ currentEpoch }) => currentEpoch > newest.currentEpoch),
  )
  if (winners.length === 0) return []
  const reason = `A later epoch began on ${named(winners)}, so server ${newest.name} may drop its last proposals.`
  return [
    step(
      `${reason} Once all serve, archive its own log and its directories dropped.*, which would show that.`,
    ),
  ]
}

/**
 * The steps that empty the wrong servers; undefined if there are none. An empty server may vote for any other, so all wrong data
 * must be gone before it starts.
 */
function dataSteps(found: Situation): Advice | undefined {
  const { source, sound, servers, electorate, history, zxid, isForked, loggedAfter, reading } = found
  if (source === undefined) return leaveChoice(found)
  const others = servers.filter((server) => !sound.includes(server))
  if (others.length === 0) return undefined
  // A copy that lacks only sessions is as good as the newest.
  const hasAllWrites = (end: bigint) =>
    end >= loggedAfter && pathsChangedBy({ first: end + 1n, last: zxid }, servers, reading).length === 0
  const isCurrent = ({ last }: ServerScan) => (isForked ? last >= zxid : hasAllWrites(history.upTo(last)))
  const first = sound.find((server) => electorate.mayLead(server.name) && isCurrent(server))
  // A server whose weight is a quorum would elect itself while it is empty.
  const decisive = others.find(({ name }) => electorate.isQuorum([name]))
  if (first === undefined || decisive !== undefined) return restore(decisive, found)
  const kept = namesOf(sound)
  // Whether the sound servers can keep serving during the repair.
  const mayRun = electorate.isListed && electorate.isQuorum(kept) && (!isForked || source === history.newest)
  const more = kept.filter((name) => name !== first.name)
  const starts = [
    `${mayRun ? 'If it is down, start' : 'Start'} server ${first.name}, which has the right data.`,
    ...(more.length === 0 ? [] : [`Then start ${named(more)}${mayRun ? ', if down' : ''}.`]),
    mayRun ? 'Wait until they serve.' : 'A server serves only once a quorum runs.',
  ]
  const steps = [
    moveAway(others, mayRun),
    ...letEmptyVote(sound.filter(hasFiles), found),
    step(starts.join(' ')),
    refill(others),
  ]
  return { gist: `keep the tree of ${named(kept)}, and empty ${named(namesOf(others))}`, steps }
}

function moveAway(servers: readonly ServerScan[], mayRun: boolean): Step {
  const who = named(namesOf(servers))
  const stop = mayRun ? who : 'all servers. If one has served since your copy, copy again and start over'
  const commands = servers.flatMap(pathsOf).map((path) => move(path, `${path}.wrong`))
  return step(`Stop ${stop}. Move the data of ${who} away. These directories were read:`, ...commands)
}

const refill = (servers: readonly ServerScan[]): Step =>
  step(`Then start ${named(namesOf(servers))}${servers.length > 1 ? `, ${oneAtATime}` : '.'} `)

/** Empties all servers, and seeds one with the recovered snapshot. @param decisive a server that is a quorum by itself */
function restore(decisive: ServerScan | undefined, found: Situation): Advice {
  const { servers, electorate, zxid, savedTo = 'DIR' } = found
  const voters = servers.filter(({ name }) => electorate.mayLead(name))
  const first = decisive ?? voters.find((each) => each.snapshotFiles.length > 0) ?? voters[0] ?? servers[0]!
  const others = servers.filter(({ name }) => name !== first.name)
  const file = fileName('snapshot', zxid)
  const folder = shellWord(first.snapshots.replace(/([/\\]version-2)?$/, '/version-2'))
  const commands = [`mkdir -p ${folder}`, `cp ${shellWord(`${savedTo}/${file}`)} ${folder}`]
  const steps = [
    step(`Keep the saved ${file}: it contains all other trees here. Writes that no tree has need a backup.`),
    moveAway(servers, false),
    step(`Put the saved snapshot into the dataDir of server ${first.name}:`, ...commands),
    ...letEmptyVote([first], found),
    step(`Start server ${first.name}.`),
    ...(others.length > 0 ? [refill(others)] : []),
  ]
  return { gist: `keep ${file}, which --recover builds, and restore it`, steps }
}

function leaveChoice({ trees }: Situation): Advice {
  const byHand = 'Only then repair by hand, as docs/backup.md describes.'
  const gist = trees.length > 1 ? 'decide which of the trees you keep' : 'look for a better backup'
  const steps = [step(`Empty no server: no tree is known to have all writes. First ${gist}. ${byHand}`)]
  return { gist: `save all, then ${gist}`, steps }
}

function* aftercare({ findings, isForked, sound }: Situation): Generator<Step> {
  if (findings.some(({ data }) => data === 'gone'))
    yield step('Look for the missing files in backups. Check your applications’ data of that time.')
  if (isForked || sound.length === 0 || findings.some(({ data }) => data === 'forked' || data === 'gone')) {
    yield step('Check the saved writes, and send those again that the ensemble lacks and still needs.')
    yield step(
      'Once all serve, archive the servers’ own logs, directories dropped.* and former dataLogDirs. They would show this incident again.',
    )
  }
  for (const bug of new Set(findings.flatMap(({ isLikely, bugs }) => (isLikely ? bugs : [])))) {
    if (bug.fixedIn.length > 0) yield step(`Upgrade: ${bug.id} is fixed in ${bug.fixedIn.join(' and ')}.`)
    if (bug === knownBugs.logWithoutSnap)
      yield step('Set snapshotSizeFactor=-1 on all servers, or the log with the gap can be sent again.')
  }
}
