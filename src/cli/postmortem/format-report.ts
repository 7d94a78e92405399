/** Formats the report of `zoospec postmortem` for the terminal: a short summary, then the details by section. */
import type { ZnodeState } from '../../postmortem/compare-servers.js'
import type { TreeSummary } from '../../postmortem/distinct-trees.js'
import { contains, formatRange, sizeOf } from '../../postmortem/ranges.js'
import type { Cause, Difference, Epoch, Report, StoryLine, ZnodeStory } from '../../postmortem/report.js'
import { doing, named } from '../../postmortem/server-names.js'
import type { Paint } from '../../base/text/colors.js'
import { amount, numbered } from '../../base/text/format-numbers.js'
import { utcTime } from '../../base/text/utc-time.js'
import { formatHex } from '../../core/tree/zxid.js'

interface FormatOptions {
  readonly paint: Paint
  /** `--all`: lists are not truncated. */
  readonly isWhole: boolean
}

/** Escapes control characters. Paths and addresses come from files, and must not inject terminal sequences. */
export const printable = (line: string): string =>
  line.replace(/[\p{Cc}\p{Cf}]/gu, (sign) => `\\u{${sign.codePointAt(0)!.toString(16)}}`)

export function formatReport(report: Report, options: FormatOptions): string {
  const { paint } = options
  const { verdict, sentence, summary = [sentence], story, problems } = report
  const sections = {
    ...(story
      ? { [`The story of ${story.path}`]: storyLines(story, report, options) }
      : answers(report, options)),
    'Damaged files': some(problems, 8, options, (each) => [each]),
  }
  const dye = { clean: paint.good, fault: paint.bad, unknown: paint.old }[verdict]
  const shown = Object.entries(sections)
    .filter(([, lines]) => lines.length > 0)
    .map(([title, lines]) =>
      [paint.strong(printable(title)), ...lines.map((line) => `  ${printable(line)}`.trimEnd())].join('\n'),
    )
  const head = summary.map((line, at) => (at === 0 ? dye(printable(line)) : printable(line))).join('\n')
  return `${[head, ...shown].join('\n\n')}\n`
}

const answers = (report: Report, options: FormatOptions) => ({
  'What is missing or differs': lostLines(report, options),
  'The trees': (report.trees ?? []).map(treeLine),
  'What to do': report.advice.flatMap(({ text, commands }, at) => [
    `${at + 1}. ${text}`,
    ...commands.map((each) => `     ${each}`),
  ]),
  Why: some(report.causes, 4, options, causeLines),
  'The servers': serverLines(report),
  'Irregular logs': some(report.irregular, 6, options, (each) => [
    `the log of server ${each.server} ${each.kind === 'hole' ? 'lacks' : 'repeats'} ${formatRange(each)}`,
  ]),
  'Time line': timeLines(report, options),
  'Not known': report.unknowns,
})

/** The lines of the first `max` items, and a count of the rest. */
function some<Item>(
  items: readonly Item[],
  max: number,
  { isWhole }: FormatOptions,
  linesOf: (item: Item) => readonly string[],
): string[] {
  const shown = isWhole ? items : items.slice(0, max)
  const left = items.length - shown.length
  return [...shown.flatMap(linesOf), ...(left > 0 ? [`and ${amount(left)} more (--all)`] : [])]
}

function serverLines({ servers, zxid, znodes }: Report): string[] {
  const lines = servers.map(({ name, last, currentEpoch, releases, uncompared }) => {
    const release = releases.length === 0 ? '' : `, Apache ${releases.join(' and ')}`
    return `server ${name}: epoch ${currentEpoch}, last zxid ${formatHex(last)}${release}${uncompared === null ? '' : `; not compared: ${uncompared}`}`
  })
  return znodes === 0 ? lines : [...lines, `${numbered(znodes, 'znode')} compared at ${formatHex(zxid)}`]
}

function stateLines(states: Difference['states']): string[] {
  const stateOf = ({ czxid, mzxid, version, bytes, owner }: ZnodeState) =>
    `created by ${formatHex(czxid)}, changed by ${formatHex(mzxid)}, version ${version}, ${numbered(bytes, 'byte')}${owner === 0n ? '' : `, owner ${formatHex(owner)}`}`
  return states.map(
    ({ servers, znode }) => `${named(servers)}: ${znode === null ? 'no such znode' : stateOf(znode)}`,
  )
}

function differenceLines({ path, symptom, since, isServed, states }: Difference): string[] {
  const seen = `clients see that${isServed ? '' : ' after the next start, at the latest'}`
  const about = since === null ? '' : `, since ${formatHex(since)}; ${seen}`
  return [`${path} ${symptom}${about}`, ...stateLines(states).map((line) => `  ${line}`)]
}

function treeLine(tree: TreeSummary): string {
  const { servers, isFormer, zxid, znodes, paths, morePaths, lastWrite, file } = tree
  const written = lastWrite === null ? 'no write' : `last write ${utcTime(lastWrite)}`
  const upper = paths.length === 0 ? '' : ` (${paths.join(', ')}${morePaths ? ` and ${morePaths} more` : ''})`
  return `${isFormer ? 'older files of ' : ''}${named(servers)}: ${numbered(znodes, 'znode')}${upper} at ${formatHex(zxid)}, ${written}; --recover saves it as ${file}`
}

function lostLines({ subtrees = [], differences, lost, open = [], orphans }: Report, options: FormatOptions) {
  return [
    ...some(subtrees, 8, options, (each) => [each]),
    ...some([...lost, ...open], 6, options, (each) => [
      `${formatRange(each)}: ${numbered(sizeOf(each), 'transaction')} of ${named(each.servers)}; ${each.isOnQuorum ? 'a quorum had them' : (each.sign ?? 'no file shows a commit')}`,
    ]),
    ...some(differences, 3, options, differenceLines),
    ...some(orphans, 4, options, ({ path, session, servers }) => [
      `${doing(servers, 'has', 'have')} ${path}, whose session ${formatHex(session)} has ended`,
    ]),
  ]
}

/** The timeline of the first epoch with a fault and the one after it. Without a fault, that of the last epoch. */
function timeLines({ epochs }: Report, options: FormatOptions): string[] {
  const faulty = epochs.findIndex(({ moments }) => moments.some(({ kind }) => kind === 'fault'))
  const shown = options.isWhole ? epochs : faulty === -1 ? epochs.slice(-1) : epochs.slice(faulty, faulty + 2)
  const left = epochs.length - shown.length
  return [
    ...shown.flatMap((epoch) => epochLines(epoch, options)),
    ...(left > 0 ? [`and ${numbered(left, 'other epoch')} (--all)`] : []),
  ]
}

function epochLines({ epoch, leader, moments }: Epoch, { isWhole }: FormatOptions): string[] {
  const telling = moments.filter(({ kind }) => kind !== 'looking' && kind !== 'follows')
  const shown = isWhole ? moments : telling.filter(({ kind }, at) => at < 10 || kind === 'fault')
  return [
    `epoch ${epoch} (0x${epoch.toString(16)})${leader === null ? '' : `, led by server ${leader}`}`,
    ...shown.map(
      ({ time, kind, text }) =>
        `  ${time === null ? (kind === 'fault' ? 'FAULT' : '').padStart(23) : utcTime(time)}  ${text}`,
    ),
    ...(shown.length < telling.length ? [`  and ${telling.length - shown.length} more (--all)`] : []),
  ]
}

function causeLines({ trace, rule, bugs, isLikely, doubt, wanted, act, candidates = [] }: Cause): string[] {
  return [
    `certain:  ${trace}. That ${doubt === undefined ? 'breaks' : 'may break'} ${rule} (zoospec explain ${rule})`,
    ...(act === undefined ? [] : [`likely:   ${act}`]),
    ...candidates.map((each) => `possible: ${each}`),
    ...bugs.map(({ id, what, fixedIn }, at) => {
      const fix = fixedIn.length === 0 ? 'no release fixes it' : `fixed in ${fixedIn.join(' and ')}`
      return `${isLikely && at === 0 ? 'likely:  ' : 'possible:'} ${id}: ${what}; ${fix}`
    }),
    ...(doubt === undefined ? [] : [`but:      ${doubt}`]),
    ...(wanted === undefined ? [] : [`to know more: ${wanted}`]),
  ]
}

/** The audit trail of one znode: its logged changes, its state on each server, and how to undo its deletion. */
function storyLines(
  { changes, omitted, logsBegin, states, path, undo }: ZnodeStory,
  { lost, servers, zxid, sides }: Report,
  { isWhole }: FormatOptions,
): string[] {
  const shown = isWhole ? changes : changes.slice(-12)
  const left = omitted + changes.length - shown.length
  const logs = logsBegin === null ? 'There are no logs' : `The logs begin at ${formatHex(logsBegin)}`
  // A lagging server's state was computed with the others' logs, which needs a caveat. Not so in a split brain (`sides`).
  const isSplit = states.length > 1 && sides.length > 0
  const behind = servers
    .filter(({ last, uncompared }) => !isSplit && uncompared === null && last !== zxid)
    .map(({ name }) => name)
  const isCreated = changes[0]?.op === 'create' || left > 0
  return [
    ...(isCreated
      ? []
      : [`${logs}, and have ${changes.length === 0 ? 'no change of it' : 'not its creation'}.`]),
    ...(left > 0
      ? [`${numbered(left, 'earlier change')}${isWhole ? ' left out: zoospec log show has all' : ' (--all)'}`]
      : []),
    ...shown.flatMap(changeLines),
    ...lost
      .filter((each) => each.paths.includes(path) && !changes.some((change) => contains(each, change.zxid)))
      .map((each) => `a snapshot has a version of ${formatRange(each)}, which is lost; --recover saves it`),
    ...stateLines(states).map((line) => `now on ${line}`),
    ...(behind.length === 0
      ? []
      : [`for ${named(behind)} that holds once synchronized with a leader at ${formatHex(zxid)}`]),
    ...(undo === undefined ? [] : ['', undo.text, ...undo.commands.map((each) => `  ${each}`)]),
  ]
}

function changeLines(line: StoryLine): string[] {
  const { time, zxid, op, by, bytes, isEphemeral, session, address, servers, remark } = line
  const size = numbered(bytes ?? 0, 'byte')
  const what = {
    create: `created${isEphemeral === true ? ' as an ephemeral' : ''} with ${size}`,
    setData: `set to ${size}`,
    setACL: 'given another ACL',
    delete: 'deleted',
  }[op]
  const who = `session ${formatHex(session)}${address === null ? '' : ` from ${address}`}`
  const agent = {
    cleanup: 'by the servers’ cleanup',
    'session closed': `when ${who} was closed`,
    'session expired': `when ${who} expired`,
    client: `by ${who}`,
  }[by ?? 'client']
  return [
    `${utcTime(time)}  ${formatHex(zxid)}  ${what} ${agent}`,
    `${' '.repeat(25)}in the logs of ${named(servers)}${remark === null ? '' : `; ${remark}`}`,
  ]
}
