/** The commands for a session's identities and watches. */
import { AddWatchMode, WatcherType } from '../../../spec/vocabulary/index.js'
import { chooseFlag, CommandError } from './command.js'
import type { ServerCommand } from './server-command.js'

const { children: c, data: d, persistent: p, persistentRecursive: r, any: a } = WatcherType
const watcherTypes = { c, d, p, r, a }

export const sessionCommands: readonly ServerCommand[] = [
  {
    usage: 'addWatch [-m MODE] PATH',
    about: 'set a PERSISTENT or PERSISTENT_RECURSIVE watch',
    run: (call) => call.ask({ op: 'addWatch', path: call.path, mode: parseMode(call.flags.get('m')) }),
  },
  {
    usage: 'removewatches [-c] [-d] [-p] [-r] [-a] [-l] PATH',
    about: 'remove child, data, persistent, recursive or all watches',
    async run(call) {
      const { client, path, flags } = call
      const type = watcherTypes[chooseFlag(call, ['c', 'd', 'p', 'r', 'a']) ?? 'a']
      // A server forgets the watches of a lost connection.
      if (!flags.has('l') || client.isConnected) await call.ask({ op: 'removeWatches', path, type })
      client.watches.remove(path, type)
    },
  },
  {
    usage: 'addauth SCHEME [CREDENTIALS]',
    about: 'authenticate, as with digest ann:secret',
    run: ({ client, words, signal }) =>
      client.addIdentity({ scheme: words[0], credentials: Buffer.from(words.at(1) ?? '') }, signal),
  },
  {
    usage: 'whoami',
    about: "list this session's identities",
    async run(call) {
      const result = await call.ask({ op: 'whoAmI' })
      const identities = result.op === 'whoAmI' ? result.clientInfo : []
      call.print(['Auth scheme: User', ...identities.map(({ authScheme, user }) => `${authScheme}: ${user}`)])
    },
  },
  {
    usage: 'close',
    about: 'end the session; connect opens another one',
    run: ({ client }) => client.close(),
  },
]

function parseMode(text = 'PERSISTENT_RECURSIVE'): number {
  if (text.toUpperCase() === 'PERSISTENT') return AddWatchMode.persistent
  if (text.toUpperCase() === 'PERSISTENT_RECURSIVE') return AddWatchMode.persistentRecursive
  throw new CommandError(`-m must be PERSISTENT or PERSISTENT_RECURSIVE, found "${text}"`)
}
