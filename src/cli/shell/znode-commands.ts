/** The commands that the shell shares with `zkCli.sh`. */
import {
  type Acl,
  AddWatchMode,
  type Request,
  type Result,
  type Stat,
} from '../../../spec/vocabulary/index.js'
import { deleteTree } from '../../client/delete-tree.js'
import { absolute, creationOf, relative } from '../../client/requests-of-api.js'
import { orNull } from '../../client/result-of.js'
import { type Command, CommandError, type Given, parseInteger } from './command.js'
import type { Printer } from './printer.js'
import type { ShellClient } from './shell-client.js'
import { formatAcl, formatStat, parseAcl } from './zkcli-format.js'

/** A command's arguments, and the means to carry it out. */
interface Call extends Given {
  readonly client: ShellClient
  /** The first argument, with the chroot. */
  readonly path: string
  /** @typeParam Fields those of the operation's result that the caller reads */
  ask<Fields = unknown>(request: Request): Promise<Result & Fields>
}

/** @param currentClient returns the client that sends the next command */
export function znodeCommands(currentClient: () => ShellClient, printer: Printer): Command[] {
  const print = (lines: readonly string[]): void => lines.forEach((line) => printer.line(line))
  const printStatIfAsked = ({ flags }: Given, { stat }: { readonly stat: Stat }): void =>
    print(flags.has('s') ? formatStat(stat) : [])

  const onPath = (usage: string, about: string, run: (call: Call) => Promise<unknown>): Command => ({
    usage,
    about,
    async run(given) {
      const client = currentClient()
      const [name] = usage.split(' ') as [string]
      const path = resolvePath(given.words[0], client.chroot, name, name === 'create' && given.flags.has('s'))
      const ask = ((request) => client.ask(request, given.signal)) as Call['ask']
      await run({ ...given, client, path, ask })
    },
  })

  return [
    onPath('ls [-s] [-w] [-R] PATH', 'list the children; -R lists all descendants', async (call) => {
      const { path, flags, client } = call
      const watch = flags.has('w')
      if (flags.has('R'))
        return visitSubtree(call, watch, (each) => printer.line(relative(each, client.chroot)))
      const result = await call.ask<{ children: string[]; stat: Stat }>({ op: 'getChildren2', path, watch })
      printer.line(`[${result.children.toSorted().join(', ')}]`)
      printStatIfAsked(call, result)
    }),
    onPath(
      'create [-e] [-s] [-c] [-t TTL] PATH [DATA] [ACL]',
      'create; -e ephemeral, -s sequential, -c container',
      async ({ words: [path, data, acl], flags, client, ask }) => {
        const ttl = flags.get('t')
        const options = {
          ephemeral: flags.has('e'),
          sequential: flags.has('s'),
          container: flags.has('c'),
          ...(ttl !== undefined && { ttl: parseInteger('-t', ttl, 1, 2 ** 40 - 1) }),
          ...(acl !== undefined && { acl: parseAcl(acl) }),
        }
        const request = creationOf(path, data ?? '', options, client.chroot)
        const created = await ask<{ path: string }>(data === undefined ? { ...request, data: null } : request)
        printer.line(`Created ${relative(created.path, client.chroot)}`)
      },
    ),
    onPath('get [-s] [-w] PATH', 'print the data', async (call) => {
      const request = { op: 'getData', path: call.path, watch: call.flags.has('w') } as const
      const result = await call.ask<{ data: Uint8Array | null; stat: Stat }>(request)
      printer.data(result.data ?? Buffer.from('null'))
      printStatIfAsked(call, result)
    }),
    onPath('set [-s] [-v VERSION] PATH DATA', 'replace the data', async (call) => {
      const [data, version] = [Buffer.from(call.words[1]), parseVersion(call)]
      printStatIfAsked(
        call,
        await call.ask<{ stat: Stat }>({ op: 'setData', path: call.path, data, version }),
      )
    }),
    onPath('stat [-w] PATH', 'print the metadata', async ({ path, flags, ask }) =>
      print(formatStat((await ask<{ stat: Stat }>({ op: 'exists', path, watch: flags.has('w') })).stat)),
    ),
    onPath('delete [-v VERSION] PATH', 'delete a znode without children', (call) =>
      call.ask({ op: 'delete', path: call.path, version: parseVersion(call) }),
    ),
    onPath('deleteall PATH', 'delete a znode and its descendants', ({ path, words, ask }) =>
      deleteTree(ask, path, words[0]),
    ),
    onPath('getAcl [-s] PATH', 'print the ACL', async (call) => {
      const result = await call.ask<{ acl: Acl[]; stat: Stat }>({ op: 'getACL', path: call.path })
      print(formatAcl(result.acl))
      printStatIfAsked(call, result)
    }),
    onPath(
      'setAcl [-s] [-v VERSION] [-R] PATH ACL',
      'replace the ACL, as with world:anyone:r',
      async (call) => {
        const [acl, version] = [parseAcl(call.words[1]), parseVersion(call)]
        const set = (path: string) => call.ask<{ stat: Stat }>({ op: 'setACL', path, acl, version })
        if (!call.flags.has('R')) return printStatIfAsked(call, await set(call.path))
        // The new ACL may forbid listing, so all paths are collected first.
        const paths: string[] = []
        await visitSubtree(call, false, (path) => paths.push(path))
        for (const path of paths) await set(path)
      },
    ),
    {
      usage: 'addauth SCHEME CREDENTIALS',
      about: 'authenticate, as with digest ann:secret',
      run: ({ words: [scheme, credentials], signal }) =>
        currentClient().addIdentity({ scheme, credentials: Buffer.from(credentials) }, signal),
    },
    onPath('sync PATH', 'wait until the server has caught up with the leader', async ({ path, ask }) => {
      await ask({ op: 'sync', path })
      printer.line('Sync is OK')
    }),
    onPath('addWatch [-m MODE] PATH', 'set a PERSISTENT or PERSISTENT_RECURSIVE watch', (call) =>
      call.ask({ op: 'addWatch', path: call.path, mode: parseMode(call.flags.get('m')) }),
    ),
  ]
}

/** Adds the chroot. The two commonest typos get the messages of `zkCli.sh`, and the client explains the others. */
function resolvePath(path: string, chroot: string, command: string, isPrefix: boolean): string {
  if (!path.startsWith('/')) throw new CommandError('Path must start with / character')
  if (path !== '/' && path.endsWith('/') && !isPrefix)
    throw new CommandError('Path must not end with / character')
  return absolute(path, chroot, command, isPrefix)
}

const parseVersion = ({ flags }: Given): number => parseInteger('-v', flags.get('v') ?? '-1', -1, 2 ** 31 - 1)

function parseMode(text = 'PERSISTENT_RECURSIVE'): number {
  if (text.toUpperCase() === 'PERSISTENT') return AddWatchMode.persistent
  if (text.toUpperCase() === 'PERSISTENT_RECURSIVE') return AddWatchMode.persistentRecursive
  throw new CommandError(`-m must be PERSISTENT or PERSISTENT_RECURSIVE, found "${text}"`)
}

/** Visits a subtree in the order of `zkCli.sh`: all children of a znode, and then the descendants of each. */
async function visitSubtree(
  { path, ask }: Call,
  watch: boolean,
  visit: (path: string) => void,
): Promise<void> {
  await ask({ op: 'getData', path, watch })
  visit(path)
  const unlisted = [path]
  for (let parent = unlisted.pop(); parent !== undefined; parent = unlisted.pop()) {
    // Another client may have deleted the znode meanwhile.
    const result = await orNull(ask<{ children: string[] }>({ op: 'getChildren', path: parent, watch }))
    const prefix = parent === '/' ? parent : `${parent}/`
    const children = (result?.children ?? []).map((name) => prefix + name).sort()
    for (const child of children) visit(child)
    for (const child of children.reverse()) unlisted.push(child)
  }
}
