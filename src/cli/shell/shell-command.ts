/** `zoospec shell`: a client with the commands of `zkCli.sh`, for any ZooKeeper or for three servers whose machines it shows. */
import { InputError } from '../../check/model/input-error.js'
import { readServers } from '../../client/connection-string.js'
import { SocketHost } from '../../client/io/socket-host.js'
import * as flag from '../arguments/flag.js'
import { defineSyntax, parseArguments } from '../arguments/syntax.js'
import { terminal } from '../terminal/output.js'
import { UsageError } from '../usage.js'
import { escapeControls, Printer } from './printer.js'
import { readScript, readTerminal } from './read-lines.js'
import { type Backend, Shell } from './shell.js'
import { ShellClient } from './shell-client.js'

export const syntax = defineSyntax({
  usage: 'shell [HOST:PORT [COMMAND...]]',
  about: `Reads and writes znodes with the commands of Apache's zkCli.sh, from a terminal or a pipe. Enter help to list them.
Without an address, it starts three servers on a simulated network, and prints the transitions that their state machines take.
With an address, such as a:2181,b:2181/chroot, it is a client for any ZooKeeper. If you pass COMMAND, it runs that command and exits.
Exit code 0: success; 1: a request was refused; 2: a command was malformed, or no server responded.`,
  positional: { max: 1 },
  flags: {
    timeout: flag.whole('SECONDS', 'how long to wait for each response', { max: 3600, default: 5 }),
    verbose: flag.toggle('print every transition except pings and ticks, with its event and actions'),
  },
})

export async function main(args: readonly string[]): Promise<number> {
  const commandAt = findCommandStart(args)
  const command = args.slice(commandAt)
  const { positional, flags } = parseArguments(syntax, args.slice(0, commandAt))
  const [address] = positional
  if (address !== undefined && flags.verbose)
    throw new UsageError('--verbose shows the machines of the simulated servers, so omit it or the address')
  if (address !== undefined && command.find((word) => !word.startsWith('-'))?.startsWith('/'))
    throw new UsageError('a command needs an address before it, as in: zoospec shell 127.0.0.1:2181 ls /')

  const { stdin, stdout, stderr } = process
  const printer = new Printer({ out: stdout, err: stderr, look: terminal().look })
  const timeout = flags.timeout * 1000
  const backend =
    address === undefined
      ? await (
          await import('./playground.js')
        ).Playground.start(printer, { timeout, isVerbose: flags.verbose })
      : connectTo(address, timeout, printer)
  const shell = new Shell(backend, printer)
  try {
    if (command.length > 0) return await shell.run(command)
    if (address !== undefined) await waitForSession(backend.client())
    if (!stdin.isTTY) return await readScript(shell, stdin, /* isEchoed */ address === undefined)
    await readTerminal(shell)
    return 0
  } finally {
    await backend.close()
  }
}

/** The shell's own flags end where the command begins, which is the first word after the address. */
function findCommandStart(args: readonly string[]): number {
  const isPlain = (word: string, at: number) => !word.startsWith('-') && args[at - 1] !== '--timeout'
  const [, second = args.length] = args.flatMap((word, at) => (isPlain(word, at) ? [at] : []))
  return second
}

function connectTo(address: string, timeout: number, printer: Printer): Backend {
  const { addresses, chroot } = parseAddress(address)
  const report = (line: string) => printer.line(line)
  const client = new ShellClient(new SocketHost(addresses, undefined), {
    servers: addresses.length,
    chroot,
    timeout,
    report,
  })
  return {
    prompt: `${address}> `,
    commands: [],
    advice: '',
    client: () => client,
    perform: (work) => work(),
    peek: async (lookUp) => (client.isConnected ? lookUp(client) : undefined),
    close: () => client.close(),
  }
}

/** A wrong address is reported once, instead of by every command. */
async function waitForSession(client: ShellClient): Promise<void> {
  try {
    await client.connect(new AbortController().signal)
  } catch (cause) {
    throw new InputError(escapeControls((cause as Error).message), { cause })
  }
}

/** As in the other commands, a port alone is a port of this machine. */
function parseAddress(address: string): ReturnType<typeof readServers> {
  try {
    return readServers(/^\d+$/.test(address) ? `127.0.0.1:${address}` : address)
  } catch (error) {
    throw new UsageError((error as Error).message)
  }
}
