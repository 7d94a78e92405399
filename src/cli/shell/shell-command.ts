/** `zoospec shell`: a client with the commands of `zkCli.sh`, for any ZooKeeper or for three servers whose machines it shows. */
import { InputError } from '../../check/model/input-error.js'
import * as flag from '../arguments/flag.js'
import { defineSyntax, type FlagTable, parseArguments, type Values } from '../arguments/syntax.js'
import { terminal } from '../terminal/output.js'
import { UsageError } from '../usage.js'
import { CommandError } from './command.js'
import { connectionFlags, readConnectionFlags } from './connection-flags.js'
import { escapeControls, Printer } from './printer.js'
import { readScript, readTerminal } from './read-lines.js'
import { RemoteBackend } from './remote-backend.js'
import { type Backend, exitCodeOf, Shell } from './shell.js'

export const syntax = defineSyntax({
  usage: 'shell [HOST:PORT [COMMAND...]]',
  about: `Reads and writes znodes with the commands of Apache's zkCli.sh, from a terminal or a pipe. Enter help to list them.
Without an address, it starts three servers on a simulated network, and prints the transitions that their state machines take.
With an address, such as a:2181,b:2181/chroot, it is a client for any ZooKeeper. If you pass COMMAND, it runs that command and exits.
It also accepts zkCli.sh's flags: -server HOST:PORT, -timeout MS (of the session), -r, -client-configuration FILE and -waitforconnection.
Exit code 0: success; 1: a request was refused; 2: a command was malformed, which ends a script, or no server responded.`,
  positional: { max: 1 },
  flags: {
    timeout: flag.whole('SECONDS', 'how long to wait for each response', { max: 3600, default: 5 }),
    verbose: flag.toggle('print every transition except pings and ticks, with its event and actions'),
    ...connectionFlags,
  },
  constraints: [
    { flag: ['key', 'pass'], needs: ['cert', 'cacert'] },
    { flag: 'key', needs: 'cert' },
    { flag: 'client-configuration', excludes: ['tls', 'cacert', 'cert'] },
    { flag: 'kerberos', excludes: ['sasl-user'] },
  ],
})

type Flags = Values<typeof syntax.flags>

export async function main(args: readonly string[]): Promise<number> {
  const { own, command } = splitCommandLine(args)
  const { positional, flags } = parseArguments(syntax, own)
  const [address] = positional
  if (command.find((word) => !word.startsWith('-'))?.startsWith('/'))
    throw new UsageError('a command needs an address before it, as in: zoospec shell 127.0.0.1:2181 ls /')

  const { stdin, stdout, stderr } = process
  const printer = new Printer({ out: stdout, err: stderr, look: terminal().look })
  const backend = await (address === undefined ? simulate(flags, printer) : prepare(address, flags, printer))
  const shell = new Shell(backend, printer)
  try {
    if (command.length > 0) return exitCodeOf(await shell.run(command))
    if (address !== undefined) await waitForSession(backend)
    if (!stdin.isTTY) return await readScript(shell, stdin, /* isEchoed */ address === undefined)
    await readTerminal(shell)
    return 0
  } finally {
    await backend.close()
  }
}

/** The shell always waits for its connection, and its address needs no flag. */
const zkCliFlags: ReadonlyMap<string, readonly string[]> = new Map([
  ['-server', []],
  ['-waitforconnection', []],
  ['-timeout', ['--session-timeout']],
  ['-r', ['--read-only']],
  ['-client-configuration', ['--client-configuration']],
])

/** The shell's own arguments end where the command begins, which is the first plain word after the address. */
function splitCommandLine(args: readonly string[]): { own: string[]; command: readonly string[] } {
  const flags: FlagTable = syntax.flags
  const own: string[] = []
  let hasAddress = false
  for (const [at, word] of args.entries()) {
    const previous = own.at(-1) ?? ''
    const isValue = previous.startsWith('--') && flags[previous.slice(2)]?.label !== undefined
    if (word === '-server' && (hasAddress || (args[at + 1] ?? '-').startsWith('-')))
      throw new UsageError('-server needs one address, such as a:2181,b:2181')
    if (!isValue && !word.startsWith('-')) {
      if (hasAddress) return { own, command: args.slice(at) }
      hasAddress = true
    }
    own.push(...((!isValue && zkCliFlags.get(word)) || [word]))
  }
  return { own, command: [] }
}

async function simulate({ timeout, verbose, given }: Flags, printer: Printer): Promise<Backend> {
  const misplaced = Object.keys(connectionFlags).find((name) => given.has(name))
  if (misplaced !== undefined)
    throw new UsageError(`--${misplaced} needs an address; without one, the servers are simulated`)
  const { Playground } = await import('./playground.js')
  return Playground.start(printer, { timeout: 1000 * timeout, isVerbose: verbose })
}

async function prepare(address: string, flags: Flags, printer: Printer): Promise<Backend> {
  if (flags.verbose)
    throw new UsageError('--verbose shows the machines of the simulated servers, so omit it or the address')
  const settings = await readConnectionFlags(flags)
  try {
    return new RemoteBackend(address, {
      ...settings,
      timeout: 1000 * flags.timeout,
      report: (line) => printer.event(line),
    })
  } catch (error) {
    throw error instanceof CommandError ? new UsageError(error.message) : error
  }
}

/** A wrong address is reported once, instead of by every command. */
async function waitForSession(backend: Backend): Promise<void> {
  try {
    await backend.client().connect(new AbortController().signal)
  } catch (cause) {
    throw new InputError(escapeControls((cause as Error).message), { cause })
  }
}
