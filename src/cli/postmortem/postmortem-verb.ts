/** `zoospec postmortem`: of files, or of running servers. */
import { existsSync, mkdirSync, statSync } from 'node:fs'
import { basename, sep, join, resolve } from 'node:path'
import { spawnSync } from 'node:child_process'
import { saving } from '../../postmortem/advice.js'
import type { Reading } from '../../postmortem/files/server-files.js'
import { postmortem } from '../../postmortem/postmortem.js'
import { nodeCompression } from '../../server/io/disk/node-compression.js'
import { ScratchFolder } from '../../base/io/scratch-folder.js'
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
import { findServers } from './find-servers.js'
import { formatReport, printable } from './format-report.js'
import { postmortemFlags, postmortemHelp as help } from './postmortem-help.js'
import { withServerLogs } from './read-server-logs.js'
import { requireEmpty, saveLost } from './save-lost.js'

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
  const scratch: ScratchFolder[] = []
  const newScratch = () => scratch[scratch.push(new ScratchFolder('postmortem')) - 1]!.path
  // The files of a single archive are shown as they are named inside.
  const inside = positional.length === 1 ? basename(positional[0]!) + sep : ''
  const shown = (text: string) =>
    scratch.reduce((all, folder) => all.replaceAll(folder.path + sep + inside, ''), text)
  try {
    const reading = readingWith(output)
    const warn = (problem: string) => void output.aside.write(`${shown(problem)}\n`)
    const servers = findServers(positional.map((each) => unpacked(each, newScratch)))
    const found = postmortem(await withServerLogs(servers, logs, reading, warn), reading, path)
    const saved = recover === undefined ? [] : saveLost(found, recover)
    progress(output, '')
    const advice = found.report.advice.filter((step) => recover === undefined || step !== saving)
    if (scratch.length > 0 && advice.some(({ commands }) => commands.length > 0))
      advice.push({ text: 'The paths in these steps are those inside the archive.', commands: [] })
    const report = { ...found.report, advice }
    if (flags.has('json')) output.write(shown(asJson({ ...report, saved })))
    else {
      output.write(shown(formatReport(report, { paint: output.look.paint, isWhole: flags.has('all') })))
      if (saved.length > 0)
        output.write(`\n${output.look.paint.strong('Saved')}\n${saved.map((line) => `  ${line}\n`).join('')}`)
    }
    return { clean: 0, fault: 1, unknown: 3 }[report.verdict]
  } finally {
    for (const folder of scratch) folder.remove()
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

const archive = /\.(tar(\.\w+)?|tgz|txz|tbz2?|zip)$/i

/**
 * Unpacks an archive into a temporary folder, with the system's `tar` or `unzip`.
 * @returns the folder with its content; a folder itself. Throws {@link InputError}
 */
function unpacked(path: string, scratch: () => string): string {
  const found = statSync(path, { throwIfNoEntry: false })
  if (found === undefined) throw new InputError(`${path}: there is no such file or folder`)
  if (found.isDirectory()) return path
  if (!archive.test(path))
    throw new InputError(
      `${path}: expected a folder, or an archive such as .tar.gz or .zip; a server’s own log needs --log`,
    )
  const folder = join(scratch(), basename(path))
  mkdirSync(folder)
  const [program, ...args] = /\.zip$/i.test(path)
    ? ['unzip', '-q', resolve(path)]
    : ['tar', '--no-same-owner', '-xf', resolve(path)]
  const { status, stderr, error } = spawnSync(program!, args, {
    cwd: folder,
    encoding: 'utf8',
    stdio: ['ignore', 'ignore', 'pipe'],
  })
  if (status === 0) return folder
  throw new InputError(
    `${path}: ${program} can't unpack it (${error?.message ?? stderr.trim().split('\n')[0]}); unpack it yourself, and name the folder`,
  )
}
