/** The steps from servers that disagree to an ensemble that agrees. */
import { shellWord } from '../text/shell-word.js'
import { formatHex } from '../tree/zxid.js'
import type { Scanned } from './files/scan-server.js'
import { knownBugs } from './known-bugs.js'
import { formatRange } from './ranges.js'
import type { Report, Step } from './report.js'
import { doing, named } from './server-names.js'

type Found = Pick<Report, 'causes' | 'differences' | 'lost' | 'orphans' | 'absent' | 'sides'>

/** The servers with a fault in their data. */
export function wrongServers({ causes, differences }: Pick<Found, 'causes' | 'differences'>): Set<string> {
  const ofOneServer = causes.filter(({ rule }) =>
    ['BROADCAST-41', 'BROADCAST-43', 'BROADCAST-47', 'SERVICE-71'].includes(rule),
  )
  return new Set([
    ...differences.flatMap(({ wrong }) => wrong),
    ...ofOneServer.flatMap(({ servers }) => servers),
  ])
}

const step = (text: string, ...commands: string[]): Step => ({ text, commands })

export const saving = step('Save what only some servers have: run this command again with --recover DIR.')

/** @param compared the servers whose trees are known */
export function adviceFor(found: Found, servers: readonly Scanned[], compared: readonly Scanned[]): Step[] {
  const { causes, differences, lost, orphans, absent, sides } = found
  if (causes.length === 0) return []
  const has = (bug: unknown) => causes.some(({ bugs }) => bugs[0] === bug)
  const steps: Step[] = []
  if (absent.length > 0)
    steps.push(
      step(
        `First add the folders of ${named(absent)}, and run this command again: the steps below leave them out.`,
      ),
    )
  const kept = lost.filter(({ paths }) => paths.length > 0)
  if (differences.length + kept.length + sides.length > 0) steps.push(saving)
  if (sides.length > 0)
    steps.push(
      step(
        `Stop all servers. Choose the side whose data you keep: ${sides.map(named).join(', or ')}. Each may have acknowledged writes.`,
      ),
      step('Give all servers one list of members. Move the folders version-2 of the other side away.'),
      step('Start the side that you keep, then the other servers one at a time.'),
      step('Check the saved transactions of the other side, and send those again that are still wanted.'),
    )
  else if (differences.some(({ wrong }) => wrong.length === 0))
    steps.push(
      step(
        'No log tells which servers are right. Look at the znodes with --path, and choose. Then treat the others as docs/postmortem.md describes.',
      ),
    )
  else steps.push(...replaceData(wrongServers(found), servers, compared))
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
  if (has(knownBugs.loneCheck))
    steps.push(
      step(
        'Apache starts again on a backup, which has no such record. Restore this one on every server (docs/backup.md):',
        `npx zoospec backup ${shellWord(servers[0]!.snapshots)} --out whole.backup`,
      ),
    )
  const fixes = causes
    .filter(({ isLikely }) => isLikely)
    .flatMap(({ bugs }) => bugs.slice(0, 1))
    .filter(({ fixedIn }) => fixedIn.length > 0)
  for (const { id, fixedIn } of new Set(fixes))
    steps.push(step(`Upgrade: ${id} is fixed in ${fixedIn.join(' and ')}.`))
  return steps
}

/** An empty server votes for any other, and gets its tree by SNAP. So it must only meet servers that are right. */
function replaceData(
  wrong: ReadonlySet<string>,
  servers: readonly Scanned[],
  compared: readonly Scanned[],
): Step[] {
  if (wrong.size === 0) return []
  const right = compared.filter(({ name }) => !wrong.has(name))
  if (right.length === 0)
    return [
      step(
        'No server has all data. Send the saved transactions again by a client, or restore a backup (docs/backup.md).',
      ),
    ]
  const names = right.map(({ name }) => name)
  const others = servers.filter((server) => !right.includes(server))
  const moves = others
    .filter(({ runs, snapshotFiles }) => runs.length + snapshotFiles.length > 0)
    .flatMap(({ snapshots, logs }) => [...new Set([snapshots, logs])])
    .map((folder) => `mv ${shellWord(folder)} ${shellWord(`${folder}.wrong`)}`)
  const newest = (some: readonly Scanned[]) =>
    some.reduce((most, { last }) => (last > most ? last : most), 0n)
  const behind =
    newest(right) < newest(compared)
      ? [
          step(
            `In these files ${doing(names, 'is', 'are')} behind ${formatHex(newest(compared))}. Continue only once ${right.length === 1 ? 'it has' : 'they have'} caught up; otherwise restore the saved backup instead.`,
          ),
        ]
      : []
  const emptied = others.map(({ name }) => name)
  return [
    ...behind,
    step(
      `Stop all servers. Move the data of ${named(emptied)} away. These paths are those of the folders that were read:`,
      ...moves,
    ),
    step(
      `Start ${named(names)}, which ${right.length === 1 ? 'has' : 'have'} the right data. A server serves only once a quorum runs.`,
    ),
    step(
      `Then start ${named(emptied)}${emptied.length > 1 ? ', one at a time' : ''}. The leader sends the whole tree.`,
    ),
  ]
}
