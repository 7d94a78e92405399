/** `zoospec postmortem`: of files, or of running servers. */
import { existsSync } from 'node:fs'
import { saving } from '../../postmortem/advice.js'
import type { Reading } from '../../postmortem/files/server-files.js'
import { postmortem } from '../../postmortem/postmortem.js'
import { undatedLogs } from '../../postmortem/server-logs/merge-events.js'
import { nodeCompression } from '../../server/io/disk/node-compression.js'
import { bytes } from '../../base/text/format-numbers.js'
import { formatHex } from '../../core/tree/zxid.js'
import { addressOf } from '../arguments/address-argument.js'
import { checkWritableFolder } from '../arguments/output-files.js'
import { pathOf } from '../arguments/stored-values.js'
import { wholeNumber } from '../arguments/whole-number.js'
import { type Output, progress, terminal } from '../terminal/output.js'
import { type Flags, parseArguments, UsageError } from '../usage.js'
import { InputError } from '../../check/model/input-error.js'
import { askEnsemble } from './ask-ensemble.js'
import { DataSearch } from './data-folders.js'
import { findServers } from './find-servers.js'
import { formatReport, printable } from './format-report.js'
import { postmortemFlags, postmortemHelp as help } from './postmortem-help.js'
import { withServerLogs } from './read-server-logs.js'
import { requireEmpty, saveLost } from './save-lost.js'
import { Unpacker } from './unpack-archives.js'

export async function postmortemVerb(args: readonly string[], output: Output = terminal()): Promise<number> {
  const { positional, flags } = parseArguments(args, postmortemFlags, Infinity, help)
  if (positional.length === 0)
    throw new UsageError(
      'zoospec postmortem needs the servers’ folders, an archive, or their addresses',
      help,
    )
  const isLive = positional.every((each) => !existsSync(each) && /^([^/\\]+:)?\d+$/.test(each.split(',')[0]!))
  const misplaced = (isLive ? ['path', 'log', 'recover', 'all'] : ['reads']).find((name) => flags.has(name))
  if (misplaced !== undefined)
    throw new UsageError(
      `--${misplaced} is for ${isLive ? 'folders, not for addresses' : 'addresses, not for folders'}`,
      help,
    )
  return isLive ? ofRunning(positional, flags, output) : ofFiles(positional, flags, logsIn(args), output)
}

/** The parser keeps only the last value of a flag. */
function logsIn(args: readonly string[]): string[] {
  return args.flatMap((each, at) =>
    /^--?log$/.test(each) ? [args[at + 1]!] : (/^--?log=(.*)$/.exec(each)?.slice(1) ?? []),
  )
}

const asJson = (value: unknown): string =>
  `${JSON.stringify(value, (_, each: unknown) => (typeof each === 'bigint' ? formatHex(each) : each), 2)}\n`

async function ofRunning(positional: readonly string[], flags: Flags, output: Output): Promise<number> {
  const addresses = [...new Set(positional.flatMap((each) => each.split(',')))].map((name) => ({
    name,
    ...addressOf(name, help),
  }))
  const found = await askEnsemble(
    addresses,
    wholeNumber(flags, 'reads', help, { usual: 1000, most: 10_000_000 }),
  )
  const lines = found.findings.length > 0 ? found.findings : [found.summary]
  output.write(flags.has('json') ? asJson(found) : lines.map((line) => `${printable(line)}\n`).join(''))
  return found.findings.length > 0 ? 1 : 0
}

async function ofFiles(
  positional: readonly string[],
  flags: Flags,
  logs: readonly string[],
  output: Output,
): Promise<number> {
  const [path, recover] = [flags.get('path'), flags.get('recover')] as (string | undefined)[]
  pathOf(path, help)
  checkWritableFolder(flags, 'recover', help)
  if (recover !== undefined) requireEmpty(recover)
  const [unpacker, search] = [new Unpacker(), new DataSearch()]
  const shown = (text: string) => unpacker.shown(text)
  try {
    const reading = readingWith(output)
    const warn = (problem: string) => void output.aside.write(`${shown(problem)}\n`)
    const servers = findServers(unpacker.folders(positional), search)
    const found = postmortem(await withServerLogs(servers, logs, reading, warn), reading, path)
    const saved = recover === undefined ? [] : saveLost(found, recover)
    progress(output, '')
    const advice = found.report.advice.filter((step) => recover === undefined || step !== saving)
    if (unpacker.hasUnpacked && advice.some(({ commands }) => commands.length > 0))
      advice.push({ text: 'The paths in these steps are those inside the archive.', commands: [] })
    const unknowns = [
      ...found.report.unknowns,
      ...undatedLogs(found.servers),
      ...search.setAside.map(
        (folder) => `${folder} was left out, because no server reads it. To examine it, name it alone`,
      ),
      ...unpacker.skipped.map((file) => `${file} was not unpacked. If it has another server, name it too`),
    ]
    const { story } = found.report
    const undo = unpacker.hasUnpacked &&
      story?.undo && { ...story.undo, text: `Unpack the archive. ${story.undo.text}` }
    const report = { ...found.report, advice, unknowns, ...(undo && { story: { ...story, undo } }) }
    if (flags.has('json')) output.write(shown(asJson({ ...report, saved })))
    else {
      output.write(shown(formatReport(report, { paint: output.look.paint, isWhole: flags.has('all') })))
      if (saved.length > 0)
        output.write(`\n${output.look.paint.strong('Saved')}\n${saved.map((line) => `  ${line}\n`).join('')}`)
    }
    return { clean: 0, fault: 1, unknown: 3 }[report.verdict]
  } catch (error) {
    throw error instanceof InputError ? new InputError(shown(error.message)) : error
  } finally {
    unpacker.remove()
  }
}

/** The work never yields, so no timer could show its progress. */
function readingWith(output: Output): Reading {
  const interval = output.aside.isTTY === true ? 200 : 15_000
  let [read, shownAt] = [0, performance.now()]
  return {
    compression: nodeCompression,
    progress(work, more) {
      read += more
      if (performance.now() - shownAt < interval) return
      shownAt = performance.now()
      const line = `${bytes(read)} read; ${printable(work)}`
      if (output.aside.isTTY === true) progress(output, line.slice(0, output.look.width - 1))
      else output.aside.write(`${line}\n`)
    },
  }
}
