/** `zoospec ensemble`: runs servers as processes on this machine, and reports which of them leads. */
import { resolve } from 'node:path'
import { setTimeout as wait } from 'node:timers/promises'
import { firstOfFreePorts } from '../../base/io/free-ports.js'
import { ScratchFolder } from '../../base/io/scratch-folder.js'
import * as flag from '../arguments/flag.js'
import { defineSyntax, parseArguments, type Values } from '../arguments/syntax.js'
import { type Output, terminal } from '../terminal/output.js'
import { requireShell, UsageError, unexpected } from '../usage.js'
import { LocalEnsemble, type MemberMode } from './local-ensemble.js'

const defaultServers = 3
const maxServers = 9

export const syntax = defineSyntax({
  usage:
    'ensemble [N] [--client-port N] [--admin-port N] [--data-dir D] [--tick-time MS] [--kill-leader-every TIME]',
  about: `Runs N servers (default ${defaultServers}, at most ${maxServers}) as processes on the loopback address until SIGTERM or SIGINT, and reports the leader.`,
  positional: { max: 1 },
  flags: {
    'client-port': flag.text(
      'N',
      "the first server's port for clients; the others use the next ones (default: free ports from 2181 on)",
    ),
    'admin-port': flag.text(
      'N',
      "offer status pages by HTTP: the first server's port, such as 8080; the others use the next ones",
    ),
    'data-dir': flag.text(
      'D',
      'the directory for the servers’ data (default: a temporary one, removed at the end)',
    ),
    'tick-time': flag.whole('MS', 'the length of a tick in milliseconds', {
      min: 10,
      max: 60_000,
      default: 1000,
    }),
    'kill-leader-every': flag.custom(
      'TIME',
      'kill the leader at this interval, such as 10s, and restart it after a third of the interval',
      readInterval,
    ),
  },
})

type Flags = Values<typeof syntax.flags>

export async function main(args: readonly string[], output: Output = terminal()): Promise<number> {
  const { positional, flags } = parseArguments(syntax, args)
  const size = flag.readWhole(positional[0] ?? String(defaultServers), 'N', { max: maxServers })
  requireShell('zoospec ensemble')
  const { clientPort, adminPort } = await firstPorts(flags, size)
  const { 'tick-time': tickTime, 'kill-leader-every': killEvery, 'data-dir': given } = flags
  const temporary = given !== undefined ? undefined : new ScratchFolder('ensemble')
  const folder = temporary?.path ?? resolve(String(given))
  const servers = await LocalEnsemble.make({ size, clientPort, adminPort, tickTime, folder })
  // The process can end early, for example in `zoospec ensemble | head -1`.
  const killAll = () => servers.killAll()
  process.prependListener('exit', killAll)
  try {
    return await run(servers, adminPort, killEvery, output)
  } finally {
    await servers.stop()
    process.off('exit', killAll)
    temporary?.remove()
  }
}

/** The first of `size` consecutive ports of each kind. Without a flag, the clients get free ones, and there is no admin server. */
async function firstPorts(
  flags: Flags,
  size: number,
): Promise<{ clientPort: number; adminPort: number | undefined }> {
  // The flags are parsed here, because their maximum depends on the number of servers.
  const [client, adminPort] = (['client-port', 'admin-port'] as const).map((name) =>
    flags[name] === undefined ? undefined : flag.readWhole(flags[name], `--${name}`, { max: 65_536 - size }),
  )
  const clientPort = client ?? (await firstOfFreePorts(size, 2181))
  if (adminPort === undefined || Math.abs(clientPort - adminPort) >= size) return { clientPort, adminPort }
  if (client === undefined) return { clientPort: await firstOfFreePorts(size, adminPort + size), adminPort }
  throw new UsageError(
    `--admin-port ${adminPort} overlaps --client-port ${client}; expected ports that are at least ${size} apart`,
  )
}

async function run(
  servers: LocalEnsemble,
  adminPort: number | undefined,
  killEvery: number | undefined,
  output: Output,
): Promise<number> {
  const print = (text: string) => output.write(`${new Date().toTimeString().slice(0, 8)}  ${text}\n`)
  let isStopping = false
  const stopRequested = new Promise<void>((stop) => {
    for (const signal of ['SIGTERM', 'SIGINT'] as const)
      process.on(signal, () => {
        // A second signal kills the servers at once. None may outlive this process.
        if (isStopping) servers.killAll()
        isStopping = true
        stop()
      })
  })
  for (const { sid, clientPort, folder } of servers.members)
    print(`server ${sid} starts: client port 127.0.0.1:${clientPort}, data in ${folder}`)
  servers.startAll((sid, why) => print(`server ${sid} exited: ${why}`))
  print(`connect to ${servers.connectString}; Ctrl-C stops all servers`)
  if (adminPort !== undefined) print(`watch them at http://127.0.0.1:${adminPort}/`)
  const killing =
    killEvery === undefined ? undefined : killLeaders(servers, killEvery, print, () => isStopping)
  let printed = ''
  while (!isStopping) {
    const now = describe(await servers.modes())
    if (now !== printed) print(now)
    printed = now
    await Promise.race([stopRequested, wait(200)])
  }
  await killing
  print('stopping all servers')
  return 0
}

/** Kills the leader as a crash would, and brings it back. */
async function killLeaders(
  servers: LocalEnsemble,
  every: number,
  say: (text: string) => void,
  isOver: () => boolean,
): Promise<void> {
  for (let left = every; !isOver(); left -= 100) {
    await wait(100)
    if (left > 0) continue
    left = every
    const leader = (await servers.modes()).find(({ mode }) => mode === 'leader')
    if (leader === undefined || isOver()) continue
    say(`killing leader ${leader.sid}`)
    await servers.kill(leader.sid)
    await wait(every / 3)
    if (isOver()) return
    say(`restarting server ${leader.sid}`)
    servers.start(leader.sid)
  }
}

/** The servers' roles in one line. */
function describe(modes: readonly MemberMode[]): string {
  const of = (wanted: string) => modes.filter(({ mode }) => mode === wanted).map(({ sid }) => sid)
  const [leader] = modes.filter(({ mode }) => mode === 'leader')
  const without = modes.filter(({ mode }) => mode === undefined).map(({ sid }) => sid)
  const parts = [
    leader === undefined ? 'no leader' : `server ${leader.sid} leads, epoch ${leader.epoch}`,
    ...(of('follower').length > 0
      ? [`${of('follower').join(', ')} follow${of('follower').length > 1 ? '' : 's'}`]
      : []),
    ...(without.length > 0 && leader !== undefined ? [`${without.join(', ')} without a leader`] : []),
  ]
  return parts.join('; ')
}

/** @returns milliseconds */
function readInterval(text: string, name: string): number {
  const [, number, unit] = /^(\d+)(ms|s|m)$/.exec(text) ?? []
  const factor = unit === 'ms' ? 1 : unit === 's' ? 1000 : 60_000
  const value = Number(number) * factor
  return value >= 1000 ? value : unexpected(name, text, 'a time of 1s or more, such as 10s')
}
