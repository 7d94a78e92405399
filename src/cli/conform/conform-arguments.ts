/** The parsed command line of `zoospec conform`. Throws `UsageError`. */
import { readFileSync } from 'node:fs'
import type { Case } from '../../conform/suite/case.js'
import type { SuiteOptions } from '../../conform/suite/run-suite.js'
import { type Address, type Feature, features, serverActions } from '../../conform/suite/target/target.js'
import type { Waivers } from '../../conform/suite/verdict.js'
import { releases } from '../../conform/suite/target/releases.js'
import { commandedTarget, namesServer } from '../../conform/io/commanded-target.js'
import { addressOf } from '../arguments/address-argument.js'
import { type Flags, parseArguments, requireShell, UsageError } from '../usage.js'
import { wholeNumber } from '../arguments/whole-number.js'
import { CaseFileError, parseProgram } from '../../conform/suite/case-file.js'
import { isCore } from '../../conform/suite/core-cases.js'
import { readCases } from '../../conform/suite/io/read-cases.js'
import { decodeText } from '../../base/text/decode-text.js'
import { type Configured, configuredKeys } from '../../conform/suite/target/configured.js'
import { conformFlags, conformHelp } from './conform-help.js'
import { waiversOf } from './waivers-argument.js'

export interface ConformArguments {
  /** Several addresses are one ensemble; empty where `launch` starts the servers. */
  readonly addresses: readonly Address[]
  /** The user's command that starts a server. */
  readonly launch: string | undefined
  /** Lines of zoo.cfg for the started servers. */
  readonly lines: readonly string[]
  /** How many servers `launch` starts. */
  readonly servers: number
  /** The addresses of `--compare`. */
  readonly other: readonly Address[] | undefined
  /** Empty with `--all`, which selects among the cases of all suites. */
  readonly cases: readonly Case[]
  readonly options: SuiteOptions
  readonly waivers: Waivers
  /** Duration of random programs; 0 plays none. */
  readonly random: { readonly seed: number; readonly milliseconds: number }
  readonly flags: Flags
}

export function conformArguments(args: readonly string[]): ConformArguments {
  const { positional, flags } = parseArguments(args, conformFlags, 1, conformHelp)
  const other = flags.get('compare')
  const launch = textFlag(flags, 'launch')
  if (launch !== undefined && (positional.length > 0 || other !== undefined))
    throw new UsageError('--launch starts the server itself: omit HOST:PORT and --compare', conformHelp)
  if (launch === undefined && flags.has('all'))
    throw new UsageError(
      "--all needs --launch 'COMMAND', because it starts servers and ensembles",
      conformHelp,
    )
  for (const [flag, others] of Object.entries(excluding)) {
    const conflicting = flags.has(flag) ? others.find((name) => flags.has(name)) : undefined
    if (conflicting !== undefined)
      throw new UsageError(`--${conflicting} can't be combined with --${flag}`, conformHelp)
  }
  if (launch === undefined && flags.has('servers'))
    throw new UsageError(
      '--servers needs --launch; for a running ensemble, name all addresses instead',
      conformHelp,
    )
  if (launch === undefined && positional.length === 0)
    throw new UsageError(
      "zoospec conform needs a server: HOST:PORT, or --launch 'COMMAND' to start one",
      conformHelp,
    )
  if (launch !== undefined) requireShell('conform --launch')
  const whole = (name: string, usual: number, most = 9999) =>
    wholeNumber(flags, name, conformHelp, { usual, most })
  const seed = whole('seed', Math.floor(Math.random() * 1e6), 1e9)
  const addresses = launch === undefined ? addressesOf(positional[0]) : []
  const { configured, lines } = configuredOf(flags, conformHelp)
  return {
    addresses,
    launch,
    lines,
    servers: whole('servers', 1, mostServers),
    other: typeof other === 'string' ? addressesOf(other) : undefined,
    cases: flags.has('all') ? [] : chosenCases(flags, conformHelp),
    options: {
      without: missing(flags),
      configured,
      ...releaseOf(flags),
      ...(flags.has('destructive') ? { destructive: true } : {}),
      ...controlOf(flags, addresses),
      patience: 1000 * whole('patience', 10),
      atOnce: whole('at-once', 12),
    },
    waivers: waiversOf(flags, conformHelp),
    random: { seed, milliseconds: 60_000 * whole('minutes', 0) },
    flags,
  }
}

const excluding = {
  all: ['servers', 'case', 'level', ...serverActions.map((action) => `exec-${action}`)],
  compare: ['baseline'],
}

/** Cases name servers by one digit. */
const mostServers = 9

function releaseOf(flags: Flags): Pick<SuiteOptions, 'release'> {
  const given = textFlag(flags, 'release')
  const release = releases.find((each) => each === given)
  if (release !== undefined) return { release }
  if (given === undefined) return {}
  throw new UsageError(`--release is "${given}"; expected ${releases.join(' or ')}`, conformHelp)
}

/** The `--exec-...` commands. */
function controlOf(flags: Flags, addresses: readonly Address[]): Pick<SuiteOptions, 'control'> {
  const [kill, start, pause, resume] = serverActions.map((action) => textFlag(flags, `exec-${action}`))
  if ((kill === undefined) !== (start === undefined) || (pause === undefined) !== (resume === undefined))
    throw new UsageError('--exec-kill needs --exec-start, and --exec-pause needs --exec-resume', conformHelp)
  if (kill === undefined || start === undefined) {
    if (pause === undefined) return {}
    throw new UsageError('--exec-pause also needs --exec-kill and --exec-start', conformHelp)
  }
  const commands = { kill, start, ...(pause && resume ? { pause, resume } : {}) }
  const vague = Object.entries(commands).find(([, command]) => !namesServer(command))
  if (addresses.length > 1 && vague !== undefined)
    throw new UsageError(
      `--exec-${vague[0]} has to name the server: expected {server}, {host} or {port} in "${vague[1]}"`,
      conformHelp,
    )
  requireShell('conform --exec-kill')
  return { control: commandedTarget(commands, addresses) }
}

const addressesOf = (text: string | undefined): readonly Address[] =>
  (text ?? '').split(',').map((each) => addressOf(each, conformHelp))

function missing(flags: Flags): readonly Feature[] {
  const given = flags.get('without')
  if (typeof given !== 'string') return []
  const names = given.split(',')
  const wrong = names.find((name) => !Object.hasOwn(features, name))
  if (wrong === undefined) return names as Feature[]
  throw new UsageError(
    `--without has "${wrong}"; expected one or more of ${Object.keys(features).join(', ')}`,
    conformHelp,
  )
}

/** The cases that `--case`, `--level`, `--only` and `--except` select. Throws `UsageError`. */
export function chosenCases(flags: Flags, help: string): readonly Case[] {
  const [file, level] = ['case', 'level'].map((name) => textFlag(flags, name))
  if (level !== undefined && level !== 'core')
    throw new UsageError(`--level is "${level}"; expected core, or no --level for all cases`, help)
  const all = file === undefined ? readCases() : ownCases(file, help)
  return selected(level === undefined ? all : all.filter(isCore), flags, help)
}

type Named = Pick<Case, 'name' | 'rules'>

/** Applies `--only` and `--except`. Throws `UsageError`. */
export function selected<Each extends Named>(
  all: readonly Each[],
  flags: Flags,
  help: string,
): readonly Each[] {
  const [only, except] = ['only', 'except'].map((name) => textFlag(flags, name))
  const named = all.filter(({ name }) => only === undefined || name.includes(only))
  if (named.length === 0) throw new UsageError(`no case has "${String(only)}" in its name`, help)
  if (except === undefined) return named
  const remaining = named.filter((each) => !isNamed(each, except))
  if (remaining.length === named.length) throw new UsageError(`--except "${except}" matches no case`, help)
  if (remaining.length === 0) throw new UsageError(`--except "${except}" excludes all cases`, help)
  return remaining
}

/** A rule's id has to match completely, other text only a part of the name. */
function isNamed({ name, rules }: Named, text: string): boolean {
  return /^[A-Z]+-\d+$/.test(text) ? rules.includes(text) : name.includes(text)
}

function ownCases(file: string, help: string): readonly Case[] {
  try {
    const cases = parseProgram(decodeText(readFileSync(file)), file)
    if (cases.length > 0) return cases
  } catch (error) {
    if (error instanceof CaseFileError) throw new UsageError(error.message, help)
    throw new UsageError(`--case: ${(error as Error).message}`, help)
  }
  throw new UsageError(`--case: ${file} has no case; expected lines such as "a: create /x"`, help)
}

interface ConfiguredArgument {
  readonly configured: Configured
  /** Lines of zoo.cfg with the same content. */
  readonly lines: readonly string[]
}

/** Reads `--configured KEY=VALUE,...`, the server's configuration. Throws `UsageError`. */
function configuredOf(flags: Flags, help: string): ConfiguredArgument {
  const given = flags.get('configured')
  const lines = typeof given === 'string' ? given.split(',') : []
  const configured = Object.fromEntries(
    lines.map((line) => {
      const [, key = '', text = ''] = /^([^=]*)=?(.*)$/.exec(line)!
      const name = Object.hasOwn(configuredKeys, key) ? configuredKeys[key] : undefined
      const value = name === undefined ? undefined : valueOf(name, text)
      if (name !== undefined && value !== undefined) return [name, value]
      const keys = Object.keys(configuredKeys).join(', ')
      throw new UsageError(
        `--configured has "${line}"; expected KEY=VALUE, where KEY is one of ${keys}`,
        help,
      )
    }),
  )
  return { configured, lines }
}

function valueOf(name: keyof Configured, text: string): string | number | boolean | undefined {
  if (name === 'enforceQuota') return ['true', 'false'].includes(text) ? text === 'true' : undefined
  if (name === 'superDigest') return text.includes(':') ? text : undefined
  return (numbers[name] ?? /^[1-9]\d{0,9}$/).test(text) ? Number(text) : undefined
}

/** Numbers that may be 0 or hexadecimal. */
const numbers: Partial<Record<keyof Configured, RegExp>> = {
  maxClientCnxns: /^\d{1,9}$/,
  maxBuffer: /^([1-9]\d{1,8}|0x[\da-f]{2,7})$/i,
}

/**
 * Reads a flag with a value.
 * Undefined without the flag.
 */
function textFlag(flags: Flags, name: string): string | undefined {
  const value = flags.get(name)
  return typeof value === 'string' ? value : undefined
}
