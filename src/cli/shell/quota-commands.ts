/** The commands for quotas. The protocol has no requests for them: a quota is two znodes below `/zookeeper/quota` (TREE-95). */
import { CreateMode, openAcl } from '../../../spec/vocabulary/index.js'
import { nameOf, parentOf } from '../../core/tree/paths.js'
import {
  formatCounts,
  limitName,
  limitPath,
  parseQuota,
  quotaOwner,
  statPath,
} from '../../core/tree/quota.js'
import { chooseFlag, CommandError, parseInteger } from './command.js'
import { unless } from './refusal.js'
import type { Call, ServerCommand } from './server-command.js'
import { transact } from './subtrees.js'

const root = '/zookeeper/quota'
const limits = { n: 'count', b: 'bytes', N: 'countHardLimit', B: 'byteHardLimit' } as const
const letters = ['n', 'b', 'N', 'B'] as const
const noLimits = Buffer.from('count=-1,bytes=-1=;byteHardLimit=-1;countHardLimit=-1')

export const quotaCommands: readonly ServerCommand[] = [
  {
    usage: 'setquota [-n COUNT] [-b BYTES] [-N COUNT] [-B BYTES] PATH',
    about: 'set one limit of a subtree; -N and -B are hard limits',
    async run(call) {
      const letter = chooseFlag(call, letters)
      if (letter === undefined) throw new CommandError('setquota needs one of -n, -b, -N and -B')
      const [min, max] = 'nN'.includes(letter) ? [1, 2 ** 31 - 1] : [0, Number.MAX_SAFE_INTEGER]
      const value = parseInteger(`-${letter}`, call.flags.get(letter)!, min, max)
      const path = quotaPathOf(call)
      await requireRoom(call, path)
      const [before, usage] = await readQuota(call, path)
      const data = withLimit(before ?? noLimits, limits[letter], value)
      if (before !== undefined && usage !== undefined)
        await call.ask({ op: 'setData', path: limitPath(path), data, version: -1 })
      else {
        for (const each of [...ancestorsOf(path), path])
          await unless('NodeExists', call.ask(creation(root + each, null)))
        // Servers enforce a quota only if both znodes exist. An interrupted `zkCli.sh` may have left one.
        await transact(call, [
          ...deletions(path, before, usage),
          creation(limitPath(path), data),
          creation(statPath(path), formatCounts(0, 0, null)),
        ])
      }
      warnIfExceeded(call, data, (await read(call, statPath(path))) ?? null)
    },
  },
  {
    usage: 'listquota PATH',
    about: 'print the limits and the usage',
    async run(call) {
      const [path, [shown]] = [quotaPathOf(call), call.words]
      call.printer.error(`absolute path is ${limitPath(path)}`)
      const [limit, usage] = await readQuota(call, path)
      if (limit === undefined || usage === undefined)
        throw new CommandError(`quota for ${shown} does not exist.`, 'refused')
      call.print([
        `Output quota for ${shown} ${limit.toString()}`,
        `Output stat for ${shown} ${usage.toString()}`,
      ])
    },
  },
  {
    usage: 'delquota [-n] [-b] [-N] [-B] PATH',
    about: 'remove one limit, or the entire quota',
    async run(call) {
      const [letter, path] = [chooseFlag(call, letters), quotaPathOf(call)]
      const [before, usage] = await readQuota(call, path)
      if (before === undefined) throw new CommandError(`Quota does not exist for ${call.words[0]}`, 'refused')
      if (letter !== undefined) {
        const data = withLimit(before, limits[letter], -1)
        return call.ask({ op: 'setData', path: limitPath(path), data, version: -1 })
      }
      await transact(call, deletions(path, before, usage))
      const folders = [path, ...ancestorsOf(path).reverse()].map((each) => root + each)
      // A folder that other quotas use stays.
      for (const each of [...(await call.listChildren(root + path)), ...folders])
        await unless('NotEmpty', call.ask({ op: 'delete', path: each, version: -1 }))
      return undefined
    },
  },
]

function quotaPathOf({ path }: Call): string {
  if (path === '/' || `${path}/`.startsWith(`${root}/`)) throw new CommandError(`${path} can't have a quota`)
  return path
}

/** From the top down, without the root. */
function ancestorsOf(path: string): string[] {
  const parent = parentOf(path)
  return parent && parent !== '/' ? [...ancestorsOf(parent), parent] : []
}

/** Servers count a znode for one quota only, so quotas must not be nested. */
async function requireRoom(call: Call, path: string): Promise<void> {
  const refuse = (problem: string) => new CommandError(`${call.words[0]} ${problem}`, 'refused')
  if ((await unless('NoNode', call.ask({ op: 'exists', path, watch: false }))) === undefined)
    throw refuse('does not exist.')
  const unlisted = [root + path]
  for (let folder = unlisted.pop(); folder !== undefined; folder = unlisted.pop()) {
    const children = (await unless('NoNode', call.listChildren(folder))) ?? []
    if (folder !== root + path && children.some((child) => nameOf(child) === limitName))
      throw refuse(`has a child ${quotaOwner(folder)} which has a quota`)
    unlisted.push(...children)
  }
  for (const above of ancestorsOf(path))
    if ((await read(call, limitPath(above))) !== undefined)
      throw refuse(`has a parent ${above} which has a quota`)
}

async function read(call: Call, path: string): Promise<Buffer | undefined> {
  const result = await unless(
    'NoNode',
    call.ask<{ data: Uint8Array | null }>({ op: 'getData', path, watch: false }),
  )
  return result && Buffer.from(result.data ?? [])
}

/** The limits and the usage. */
const readQuota = (call: Call, path: string) =>
  Promise.all([read(call, limitPath(path)), read(call, statPath(path))])

const creation = (path: string, data: Uint8Array | null) =>
  ({ op: 'create', path, data, acl: openAcl, flags: CreateMode.persistent }) as const

/** Those for the znodes of a quota that exist. */
const deletions = (path: string, limit: Buffer | undefined, usage: Buffer | undefined) =>
  [limit && limitPath(path), usage && statPath(path)].flatMap((each) =>
    each === undefined ? [] : [{ op: 'delete', path: each, version: -1 } as const],
  )

/** Of two equal keys, the later one counts. */
function withLimit(before: Buffer, key: string, value: number): Uint8Array {
  const changed = Buffer.concat([before, Buffer.from(`;${key}=${value}`)])
  const { count, bytes } = parseQuota(changed)
  return formatCounts(count, bytes, changed)
}

function warnIfExceeded(call: Call, limitText: Uint8Array, usageText: Uint8Array | null): void {
  const [limit, usage] = [parseQuota(limitText), parseQuota(usageText)]
  for (const [key, hard] of [
    ['count', 'countHardLimit'],
    ['bytes', 'byteHardLimit'],
  ] as const)
    if ([limit[key], limit[hard]].some((each) => each >= 0 && each < usage[key]))
      call.print([`[Warning]: the ${key} quota you create is less than the existing ${key}:${usage[key]}`])
}
