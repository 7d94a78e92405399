/** `zoospec postmortem`: diagnoses lost or divergent data, from an ensemble's files or by querying its running servers. */
import { existsSync } from 'node:fs'
import { bytes } from '../../base/text/format-numbers.js'
import { InputError } from '../../check/model/input-error.js'
import { formatHex } from '../../core/tree/zxid.js'
import type { ReadOptions } from '../../postmortem/files/server-files.js'
import { postmortem } from '../../postmortem/postmortem.js'
import { nodeCompression } from '../../server/io/disk/node-compression.js'
import { addressOf } from '../arguments/address-argument.js'
import * as flag from '../arguments/flag.js'
import { pathOf } from '../arguments/stored-values.js'
import { defineSyntax, parseArguments, type Values } from '../arguments/syntax.js'
import { type Output, progress, terminal } from '../terminal/output.js'
import { UsageError } from '../usage.js'
import { askEnsemble } from './ask-ensemble.js'
import { DataSearch } from './data-folders.js'
import { findServers } from './find-servers.js'
import { formatReport, printable } from './format-report.js'
import { withServerLogs } from './read-server-logs.js'
import { requireEmpty, saveLost } from './save-lost.js'
import { Unpacker } from './unpack-archives.js'

export const syntax = defineSyntax({
  usage: 'postmortem DIR... | ARCHIVE | HOST:PORT,HOST:PORT,...',
  about: `Reports whether the servers of an ensemble have the same data, which writes were lost, what caused it, and how to repair the ensemble.
It reads the data directories of the servers, or copies of them, or an archive or directory that contains one for each server. It changes nothing.
With addresses it queries running servers instead, and prints a line for each finding.
Exit codes: 0: no fault; 1: a fault; 2: nothing could be read; 3: inconclusive, for example because a member is missing, or some znodes weren't compared.`,
  positional: {
    min: 1,
    max: Infinity,
    missing: 'zoospec postmortem needs the servers’ directories, an archive, or their addresses',
  },
  flags: {
    path: flag.text(
      'PATH',
      'print the history of one znode instead: who changed it, when, and which servers have it',
    ),
    log: flag.repeated(
      '[ID=]FILE',
      'also read this text log or audit log of the server ID, if it isn’t stored alongside that server’s data; repeatable',
    ),
    recover: flag.outputFolder(
      'write a list of the lost transactions, and a backup of the correct tree, to DIR',
    ),
    all: flag.toggle('list all differences, changes and epochs, not only one screen of each'),
    reads: flag.whole('N', 'with addresses: the number of znodes to read on each server', {
      max: 10_000_000,
      default: 1000,
    }),
    json: flag.toggle('print everything as JSON; zoospec explore plays that output as an animation'),
  },
})

type Flags = Values<typeof syntax.flags>

export async function main(args: readonly string[], output: Output = terminal()): Promise<number> {
  const { positional, flags } = parseArguments(syntax, args)
  const isLive = positional.every((each) => !existsSync(each) && /^([^/\\]+:)?\d+$/.test(each.split(',')[0]!))
  const misplaced = (isLive ? ['path', 'log', 'recover', 'all'] : ['reads']).find((name) =>
    flags.given.has(name),
  )
  if (misplaced !== undefined)
    throw new UsageError(
      `--${misplaced} is for ${isLive ? 'directories, not for addresses' : 'addresses, not for directories'}`,
    )
  return isLive ? ofRunning(positional, flags, output) : ofFiles(positional, flags, output)
}

/** @param shown changes each string before JSON escapes it, which doubles the backslashes of a Windows path */
function asJson(value: unknown, shown = (text: string) => text): string {
  const replace = (_: string, each: unknown) =>
    typeof each === 'bigint' ? formatHex(each) : typeof each === 'string' ? shown(each) : each
  return `${JSON.stringify(value, replace, 2)}\n`
}

async function ofRunning(positional: readonly string[], flags: Flags, output: Output): Promise<number> {
  const addresses = [...new Set(positional.flatMap((each) => each.split(',')))].map((name) => ({
    name,
    ...addressOf(name),
  }))
  const found = await askEnsemble(addresses, flags.reads)
  const lines = found.findings.length > 0 ? found.findings : [found.summary]
  output.write(flags.json ? asJson(found) : lines.map((line) => `${printable(line)}\n`).join(''))
  return found.findings.length > 0 ? 1 : found.isComplete ? 0 : 3
}

async function ofFiles(positional: readonly string[], flags: Flags, output: Output): Promise<number> {
  const { path, recover, log: logs } = flags
  pathOf(path)
  if (recover !== undefined) requireEmpty(recover)
  const [unpacker, search] = [new Unpacker(), new DataSearch()]
  // Replaces the temporary paths of unpacked files by their paths in the archive.
  const shown = (text: string) => unpacker.shown(text)
  try {
    const options = readOptionsFor(output)
    const warn = (problem: string) => void output.aside.write(`${shown(problem)}\n`)
    const servers = findServers(unpacker.folders(positional), search)
    const found = postmortem(await withServerLogs(servers, logs, options, warn), options, path, recover)
    const saved = recover === undefined ? [] : saveLost(found, recover)
    progress(output, '')
    const advice = [...found.report.advice]
    const hasCommands = advice.some(({ commands }) => commands.length > 0)
    if (unpacker.hasUnpacked && hasCommands)
      advice.push({ text: 'The paths in these steps are those inside the archive.', commands: [] })
    if (process.platform === 'win32' && hasCommands)
      advice.push({ text: 'The commands in these steps need a POSIX shell, such as Git Bash.', commands: [] })
    const unknowns = [
      ...found.report.unknowns,
      ...search.setAside.map(
        (folder) => `${folder} was left out, because no server reads it. To examine it, name it alone`,
      ),
      ...unpacker.skipped.map((file) => `${file} was not unpacked. If it has another server, name it too`),
    ]
    const { story } = found.report
    const undo = unpacker.hasUnpacked &&
      story?.undo && { ...story.undo, text: `Unpack the archive. ${story.undo.text}` }
    const report = { ...found.report, advice, unknowns, ...(undo && { story: { ...story, undo } }) }
    if (flags.json) output.write(asJson({ ...report, saved }, shown))
    else {
      output.write(shown(formatReport(report, { paint: output.look.paint, isWhole: flags.all })))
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

/**
 * Reports progress from the readers' callback, at limited intervals. The analysis is synchronous, so a timer would never fire.
 */
function readOptionsFor(output: Output): ReadOptions {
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
