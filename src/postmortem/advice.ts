/**
 * The steps from servers that disagree to an ensemble that agrees. They begin with a copy of every folder, and never empty a
 * folder that has a transaction which the kept ones lack.
 */
import type { Zxid } from '../../spec/vocabulary/index.js'
import { shellWord } from '../base/text/shell-word.js'
import { formatHex } from '../core/tree/zxid.js'
import type { Compared } from './compare-servers.js'
import { type Electorate, newestCandidate } from './electorate.js'
import { hasFiles, type Scanned } from './files/scan-server.js'
import type { History } from './history.js'
import { knownBugs } from './known-bugs.js'
import { byZxid, formatRange, later } from './ranges.js'
import type { Report, Step } from './report.js'
import { named, namesOf } from './server-names.js'

type Found = Pick<Report, 'causes' | 'differences' | 'lost' | 'open' | 'orphans' | 'absent' | 'sides'>

/** The servers with a fault in their data. */
export function wrongServers({ causes, differences }: Pick<Found, 'causes' | 'differences'>): Set<string> {
  const ofOneServer = causes.filter(({ rule }) =>
    ['BROADCAST-34', 'BROADCAST-41', 'BROADCAST-43', 'BROADCAST-47', 'BROADCAST-26', 'SERVICE-71'].includes(
      rule,
    ),
  )
  const withHoles = causes.filter(
    ({ rule, warning, needsChoice }) => rule === 'PROOF-38' && warning === undefined && needsChoice !== true,
  )
  return new Set([
    ...differences.flatMap(({ wrong }) => wrong),
    ...[...ofOneServer, ...withHoles].flatMap(({ servers }) => servers),
  ])
}

const step = (text: string, ...commands: string[]): Step => ({ text, commands })

export const saving = step('Save what only some servers have: run this command again with --recover DIR.')

export const givingOneList = step('Stop all servers, and give them one list of members.')

/** The servers that were read, those whose trees are known, and their history. */
interface Folders {
  readonly servers: readonly Scanned[]
  readonly compared: readonly Compared[]
  readonly history: History
  readonly electorate: Electorate
}

const pathsOf = (servers: readonly Scanned[]): string[] =>
  servers.flatMap(({ snapshots, logs, unusedLogs = [], defects }) => {
    const newLogs = defects.filter(({ kind }) => kind === 'logs in dataDir').map(({ file }) => file)
    return [...new Set([snapshots, logs, ...unusedLogs, ...newLogs])]
  })

const choosing = step(
  'Decide which of the trees above you keep; --path shows the story of a znode. Only then repair by hand, as docs/postmortem.md describes.',
)

/** @returns also whether the steps leave a choice to a person */
export function adviceFor(found: Found, folders: Folders) {
  const steps = stepsFor(found, folders)
  return { steps, needsChoice: steps.includes(choosing) }
}

function stepsFor(found: Found, folders: Folders): Step[] {
  const { causes, differences, lost, orphans, absent, sides } = found
  if (causes.length === 0) return isHeadOnQuorum(folders) ? [] : startInOrder(folders)
  const has = (bug: unknown) => causes.some(({ bugs }) => bugs[0] === bug)
  const warnings = new Set(causes.flatMap(({ warning }) => warning ?? []))
  const steps = [
    step(
      [
        "Don't start or restart any server yet: a start can overwrite the only copy of a write.",
        ...[...warnings].slice(0, 3),
        'Save every dataDir and dataLogDir, earlier ones too. These were read:',
      ].join(' '),
      `tar -cf "folders-$(date +%s).tar" -- ${pathsOf(folders.servers.filter(hasFiles)).map(shellWord).join(' ')}`,
    ),
  ]
  if (absent.length > 0)
    steps.push(
      step(
        `Add the folders of ${named(absent)}, and run this command again: the steps below leave them out.`,
      ),
    )
  const kept = lost.filter(({ paths }) => paths.length > 0)
  const data = dataSteps(found, folders)
  const repairs = [
    ...causes.flatMap(({ repair }) => repair ?? []),
    ...(sides.length > 0 ? [givingOneList] : []),
  ]
  // Settings and files are repaired before any server starts.
  steps.push(saving, ...new Map(repairs.map((repair) => [repair.text, repair])).values())
  steps.push(...(data.length > 0 ? data : has(knownBugs.loneCheck) ? [] : startInOrder(folders)))
  if (kept.length > 0 && sides.length === 0)
    steps.push(step('Check the saved writes, and send those again that are still wanted.'))
  for (const each of lost.filter(({ paths }) => paths.length === 0).slice(0, 3))
    steps.push(
      step(
        `No file has what ${formatRange(each)} wrote. Ask the owners of your applications to check their data of that time.`,
      ),
    )
  if (has(knownBugs.logWithoutSnap))
    steps.push(step('Set snapshotSizeFactor=-1 on all servers, or the log with the gap can be sent again.'))
  if (orphans.length > 0 && differences.length === 0)
    steps.push(step('Delete the ephemeral znodes whose session has ended, with any client.'))
  if (has(knownBugs.longClose))
    steps.push(
      step(
        'Start the servers with -Djute.maxbuffer above the size of that record, and set closeSessionTxn.enabled=false.',
      ),
    )
  if (has(knownBugs.loneCheck)) steps.push(...restoreEverywhere(found, folders))
  const fixes = causes
    .filter(({ isLikely }) => isLikely)
    .flatMap(({ bugs }) => bugs.slice(0, 1))
    .filter(({ fixedIn }) => fixedIn.length > 0)
  for (const { id, fixedIn } of new Set(fixes))
    steps.push(step(`Upgrade: ${id} is fixed in ${fixedIn.join(' and ')}.`))
  return steps
}

/** None if all servers can keep their data. */
function dataSteps(found: Found, folders: Folders): Step[] {
  const { causes, differences, sides } = found
  const choices = causes.filter(({ needsChoice }) => needsChoice === true)
  if (sides.length > 0)
    return [
      step(
        `Stop all servers, and empty none: ${sides.map(named).join(', and ')} each may have acknowledged writes that the others lack. Older files can have more.`,
      ),
      choosing,
    ]
  if (choices.some(({ doubt }) => doubt === undefined) || differences.some(({ wrong }) => wrong.length === 0))
    return [step('Empty no server: the files don’t tell which data you need.'), choosing]
  const replacing = replaceData(found, folders)
  if (choices.length === 0 || replacing.length > 0) return replacing
  return [
    step(
      'Empty no server. If nobody has changed a folder, no client was told of the saved writes, and the servers may all run. Otherwise:',
    ),
    choosing,
  ]
}

/** If not, the others may be only behind, or have lost acknowledged writes: the files look the same. */
function isHeadOnQuorum({ servers, history, electorate }: Folders): boolean {
  return !electorate.isQuorum(namesOf(servers.filter(({ last }) => history.upTo(last) < history.head)))
}

/** A quorum that has the newest voter elects it. */
function startInOrder({ servers, history, electorate }: Folders): Step[] {
  const first = newestCandidate(servers, history, electorate)
  if (first === undefined) return keepUnelectable(history.newest.name)
  return [
    step(
      `If it is stopped, start server ${first.name}, which has the newest writes. Then start the others that are stopped, one at a time. Once a quorum runs, wait until it serves before you start the next.`,
    ),
  ]
}

const keepUnelectable = (name: string): Step[] => [
  step(
    `Empty no server, and start none that is stopped. Server ${name} has no vote, so nobody elects it. No server with a vote has its data, and a leader would replace that.`,
  ),
  choosing,
]

/** The steps to take instead of emptying all servers but the kept ones; none if that would lose nothing. */
function protect(kept: readonly Scanned[], found: Found, { servers, compared, history }: Folders): Step[] {
  const reached = kept.reduce((most, { last }) => later(most, history.upTo(last)), 0n)
  const isLacking = (zxid: Zxid) => zxid > reached || history.excludes(zxid)
  const own = servers
    .filter((server) => !kept.includes(server) && hasFiles(server))
    .flatMap((server) => {
      const { name, runs, dropped, snapshotFiles } = server
      // A leader has had the server drop these proposals. They matter only if a quorum had them.
      const wasOnQuorum = found.lost.some(({ servers }) => servers.includes(name))
      const [newest] = [
        ...[...runs, ...(wasOnQuorum ? dropped : [])].map(({ last }) => last),
        ...snapshotFiles.map(({ zxid }) => zxid),
        ...found.differences.flatMap(({ wrong, since }) =>
          wrong.includes(name) && since !== null ? since : [],
        ),
      ]
        .filter(isLacking)
        .sort((a, b) => byZxid(b, a))
      if (newest !== undefined) return `server ${name} has writes up to ${formatHex(newest)}`
      const comparison = compared.find((each) => each.server === server)
      if (comparison === undefined && snapshotFiles.length > 0) return `server ${name} could not be compared`
      return comparison?.unconfirmed === undefined
        ? []
        : `server ${name} has a change of ${comparison.unconfirmed}`
    })
  if (own.length === 0) return []
  const names = kept.map(({ name }) => name)
  return [
    step(
      `Empty no server, and start none that is stopped. ${named(names).replace(/^s/, 'S')} may lack acknowledged writes: ${own.join('; ')}. If the servers ran while you copied, stop them, copy again, and ask again.`,
    ),
    choosing,
  ]
}

function restoreEverywhere(found: Found, folders: Folders): Step[] {
  const { newest } = folders.history
  const instead = protect([newest], found, folders)
  const what = 'Apache starts again on a backup, which has no such record.'
  if (instead.length > 0 || found.differences.length + found.sides.length > 0)
    return [step(`${what} The servers differ, so decide first whose backup you restore (docs/backup.md).`)]
  return [
    step(
      `${what} Restore this one on every server (docs/backup.md):`,
      `npx zoospec backup ${shellWord(newest.snapshots)} --out whole.backup`,
    ),
  ]
}

/** An empty server votes for any other, and gets its tree by SNAP. So it must only meet servers that are right. */
function replaceData(found: Found, folders: Folders): Step[] {
  const wrong = wrongServers(found)
  if (wrong.size === 0) return []
  const right = folders.compared.map(({ server }) => server).filter(({ name }) => !wrong.has(name))
  if (right.length === 0)
    return [
      step(
        'No server has all data and can start. Empty none, and send the saved transactions again by a client.',
      ),
      choosing,
    ]
  const newestFirst = right.toSorted((a, b) =>
    byZxid(folders.history.upTo(b.last), folders.history.upTo(a.last)),
  )
  const electable = newestFirst.filter(({ name }) => folders.electorate.mayLead(name))
  if (electable.length === 0) return keepUnelectable(newestFirst[0]!.name)
  const instead = protect(electable, found, folders)
  if (instead.length > 0) return instead
  const [first, ...more] = namesOf([...new Set([...electable, ...newestFirst])])
  const others = folders.servers.filter((server) => !right.includes(server))
  const emptied = namesOf(others)
  const decisive = emptied.find((name) => folders.electorate.isQuorum([name]))
  if (decisive !== undefined)
    return [
      step(
        `Empty no server: server ${decisive} is a quorum by its weight, so it can elect itself while it is empty.`,
      ),
      choosing,
    ]
  const own = [...found.lost, ...(found.open ?? [])].filter(({ servers }) =>
    servers.some((name) => emptied.includes(name)),
  )
  const [written] = own.flatMap(({ paths }) => paths)
  const dropped =
    written === undefined
      ? []
      : [
          step(
            `The folders that the next step moves have writes that the others lack, such as one to ${written}. --recover saves them in transactions.ndjson.`,
          ),
        ]
  const mayRun = folders.electorate.isListed && folders.electorate.isQuorum(namesOf(right))
  const starts = [
    `${mayRun ? 'If it is stopped, start' : 'Start'} server ${first}, which has the right data.`,
    ...(more.length === 0 ? [] : [`Then start ${named(more)}${mayRun ? ', if stopped' : ''}.`]),
    mayRun ? 'Wait until they serve.' : 'A server serves only once a quorum runs.',
  ]
  return [
    ...dropped,
    step(
      `Stop ${mayRun ? named(emptied) : 'all servers'}. Move the data of ${named(emptied)} away. These paths are those of the folders that were read:`,
      ...pathsOf(others.filter(hasFiles)).map(
        (path) => `mv ${shellWord(path)} ${shellWord(`${path}.wrong`)}`,
      ),
    ),
    step(starts.join(' ')),
    step(
      `Then start ${named(emptied)}${emptied.length > 1 ? ', one at a time' : ''}. The leader sends the whole tree.${emptied.length > 1 ? ' Once a quorum runs, wait until it serves before you start the next.' : ''}`,
    ),
  ]
}
