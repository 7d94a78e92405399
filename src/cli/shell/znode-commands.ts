/** The commands of `zkCli.sh` that read and write znodes. */
import type { Acl, Request, Stat } from '../../../spec/vocabulary/index.js'
import { creationOf } from '../../client/requests-of-api.js'
import { chooseFlag, CommandError, parseInteger } from './command.js'
import type { Call, ServerCommand } from './server-command.js'
import { deleteSubtree, listSubtree, setSubtreeAcl } from './subtrees.js'
import { formatAcl, formatHexDump, formatStat, parseAcl } from './zkcli-format.js'

export const znodeCommands: readonly ServerCommand[] = [
  {
    usage: 'ls [-s] [-w] [-R] PATH',
    about: 'list the children; -R lists all descendants',
    async run(call) {
      const watch = call.flags.has('w')
      if (call.flags.has('R')) return listSubtree(call, watch)
      const result = await call.ask<{ children: string[]; stat: Stat }>({
        op: 'getChildren2',
        path: call.path,
        watch,
      })
      call.print([`[${result.children.toSorted().join(', ')}]`])
      call.printStatIfAsked(result)
    },
  },
  {
    usage: 'create [-e] [-s] [-c] [-t TTL] PATH [DATA] [ACL]',
    about: 'create; -e ephemeral, -s sequential, -c container',
    async run(call) {
      const { path } = await call.ask<{ path: string }>(buildCreation(call))
      call.print([`Created ${call.client.relative(path)}`])
    },
  },
  {
    usage: 'get [-s] [-w] [-b] [-x] PATH',
    about: 'print the data; -b in base64, -x as a hex dump',
    async run(call) {
      const format = chooseFlag(call, ['b', 'x'])
      const request = { op: 'getData', path: call.path, watch: call.flags.has('w') } as const
      const result = await call.ask<{ data: Uint8Array | null; stat: Stat }>(request)
      const data = result.data === null ? Buffer.from('null') : Buffer.from(result.data)
      if (format === undefined) call.printer.data(data)
      else call.print(format === 'b' ? [data.toString('base64')] : formatHexDump(data))
      call.printStatIfAsked(result)
    },
  },
  {
    usage: 'set [-s] [-v VERSION] [-b] PATH DATA',
    about: 'replace the data; -b decodes it from base64',
    async run(call) {
      const { path, version, flags, words } = call
      const data = flags.has('b') ? parseBase64(words[1]) : Buffer.from(words[1])
      call.printStatIfAsked(await call.ask<{ stat: Stat }>({ op: 'setData', path, data, version }))
    },
  },
  {
    usage: 'stat [-w] PATH',
    about: 'print the metadata',
    async run(call) {
      const { stat } = await call.ask<{ stat: Stat }>({
        op: 'exists',
        path: call.path,
        watch: call.flags.has('w'),
      })
      call.print(formatStat(stat))
    },
  },
  {
    usage: 'delete [-v VERSION] PATH',
    about: 'delete a znode without children',
    run: (call) => call.ask({ op: 'delete', path: call.path, version: call.version }),
  },
  { usage: 'deleteall [-b BATCH] PATH', about: 'delete a znode and its descendants', run: deleteSubtree },
  { usage: 'rmr PATH', about: 'the same, by its name before 3.6', run: deleteSubtree },
  {
    usage: 'getAcl [-s] PATH',
    about: 'print the ACL',
    async run(call) {
      const result = await call.ask<{ acl: Acl[]; stat: Stat }>({ op: 'getACL', path: call.path })
      call.print(formatAcl(result.acl))
      call.printStatIfAsked(result)
    },
  },
  {
    usage: 'setAcl [-s] [-v VERSION] [-R] PATH ACL',
    about: 'replace the ACL, as with world:anyone:r',
    async run(call) {
      const { path, version } = call
      const acl = parseAcl(call.words[1])
      if (call.flags.has('R')) return setSubtreeAcl(call, acl)
      call.printStatIfAsked(await call.ask<{ stat: Stat }>({ op: 'setACL', path, acl, version }))
    },
  },
  {
    usage: 'getAllChildrenNumber PATH',
    about: 'count the descendants',
    async run(call) {
      const { totalNumber } = await call.ask<{ totalNumber: number }>({
        op: 'getAllChildrenNumber',
        path: call.path,
      })
      call.print([String(totalNumber)])
    },
  },
  {
    usage: 'getEphemerals [PATH]',
    about: "list this session's ephemerals that begin with a path",
    async run(call) {
      const request = { op: 'getEphemerals', prefixPath: call.resolve(call.words.at(0) ?? '/') } as const
      const { ephemerals } = await call.ask<{ ephemerals: string[] }>(request)
      call.print([`[${ephemerals.map((path) => call.client.relative(path)).join(', ')}]`])
    },
  },
  {
    usage: 'sync PATH',
    about: 'wait until the server has caught up with the leader',
    async run(call) {
      await call.ask({ op: 'sync', path: call.path })
      call.print(['Sync is OK'])
    },
  },
]

function buildCreation(call: Call): Request {
  const { flags, words } = call
  const [ttl, data, acl] = [flags.get('t'), words.at(1), words.at(2)]
  const options = {
    ephemeral: flags.has('e'),
    sequential: flags.has('s'),
    container: flags.has('c'),
    ...(ttl !== undefined && { ttl: parseInteger('-t', ttl, 1, 2 ** 40 - 1) }),
    ...(acl !== undefined && { acl: parseAcl(acl) }),
  }
  const path = call.resolve(words[0], options.sequential)
  const request = {
    ...creationOf(path, '', options, ''),
    data: data === undefined ? null : Buffer.from(data),
  }
  // Apache 3.4 has no `create2`, and the Stat that it adds isn't printed.
  return request.op === 'create2' ? { ...request, op: 'create' } : request
}

/** `Buffer.from` skips what isn't base64, so only an exact round trip shows that nothing is lost. */
function parseBase64(text: string): Buffer {
  const bytes = Buffer.from(text, 'base64')
  const unpadded = (encoded: string) => encoded.replace(/={1,2}$/, '')
  if (unpadded(bytes.toString('base64')) === unpadded(text)) return bytes
  throw new CommandError('with -b, the data must be base64, such as b25l for "one"')
}
