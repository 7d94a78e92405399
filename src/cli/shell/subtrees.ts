/** The commands that work on a znode and all its descendants: `ls -R`, `setAcl -R` and `deleteall`. */
import { type Acl, ErrorCode, type MultiOp, type MultiResult } from '../../../spec/vocabulary/index.js'
import { parentOf } from '../../core/tree/paths.js'
import { CommandError, parseInteger } from './command.js'
import { Refusal, unless } from './refusal.js'
import type { Call } from './server-command.js'

/** The requests in flight. */
const maxRequests = 100
/** The bytes of one transaction, which is half of what servers accept by default. */
const maxBatchBytes = 512 * 1024
/** How often `deleteall` lists a subtree that other clients keep changing. */
const maxListings = 10
const impossibleVersion = 2 ** 31 - 1

/** Prints the paths in the order of `zkCli.sh`: all children of a znode, and then the descendants of each. */
export async function listSubtree(call: Call, watch: boolean): Promise<void> {
  const { path, client } = call
  await call.ask({ op: 'getData', path, watch })
  call.print([client.relative(path)])
  const unlisted = [path]
  for (let parent = unlisted.pop(); parent !== undefined; parent = unlisted.pop()) {
    const children = (await unless('NoNode', call.listChildren(parent, watch))) ?? []
    call.print(children.map((child) => client.relative(child)))
    for (const child of children.reverse()) unlisted.push(child)
  }
}

/**
 * Changes every znode that it can, and reports the others. Stopping at one would leave the rest with the ACL that is unwanted.
 * Children come before their parent, whose new ACL may hide them from a repetition of an interrupted command.
 */
export async function setSubtreeAcl(call: Call, acl: readonly Acl[]): Promise<void> {
  const { path: root, version } = call
  let failures = 0
  const report = (error: unknown, path: string, suffix = ''): void => {
    if (!(error instanceof Refusal) || error.code === 'InvalidACL') throw error
    if (error.code !== 'NoNode') {
      failures++
      call.printer.error(error.message + suffix)
    } else if (path === root) throw error
  }
  const change = async (path: string): Promise<readonly string[]> => {
    // Either ACL may be the one that permits listing. The second listing also shows what was created under the old ACL.
    const [before, changed, after] = await Promise.allSettled([
      call.listChildren(path),
      call.ask({ op: 'setACL', path, acl, version }),
      call.listChildren(path),
    ])
    if (changed.status === 'rejected') report(changed.reason, path)
    if (after.status === 'fulfilled') return after.value
    if (before.status === 'fulfilled') return before.value
    report(after.reason, path, "; its children can't be listed")
    return []
  }
  const changeLevel = async (paths: readonly string[]): Promise<void> => {
    if (paths.length === 0) return
    const listed = await mapInChunks(paths, (path) =>
      unless('NoAuth', unless('NoNode', call.listChildren(path))),
    )
    const known = new Set(listed.flatMap((children) => children ?? []))
    await changeLevel([...known])
    await changeLevel((await mapInChunks(paths, change)).flat().filter((child) => !known.has(child)))
  }
  await changeLevel([root])
  if (failures > 0) throw new CommandError('The ACL of all other znodes has been set', 'refused')
}

/** Deletes nothing unless the client may delete everything. */
export async function deleteSubtree(call: Call): Promise<void> {
  const batchSize = parseInteger('-b', call.flags.get('b') ?? '1000', 0, 2 ** 31 - 1)
  let deleted = 0
  try {
    for (let listing = 1; ; listing++) {
      const paths = await listBottomUp(call, /* mustExist */ listing === 1)
      const batches = divide(paths, batchSize)
      try {
        if (batches.length > 1) await checkDeletable(call, paths)
        for (const batch of batches) {
          await transact(
            call,
            batch.map((path) => ({ op: 'delete', path, version: -1 })),
          )
          deleted += batch.length
        }
        return
      } catch (error) {
        if (!(error instanceof Refusal)) throw error
        const hasChanged = error.code === 'NoNode' || error.code === 'NotEmpty'
        if (hasChanged && listing < maxListings) continue
        throw new CommandError(`Failed to delete some node(s) in the subtree! ${error.message}`, 'refused')
      }
    }
  } catch (error) {
    if (deleted === 0 || !(error instanceof CommandError)) throw error
    throw new CommandError(`${error.message}; ${deleted} znodes were deleted before that`, error.failure)
  }
}

async function listBottomUp(call: Call, mustExist: boolean): Promise<string[]> {
  const { path: root } = call
  const paths: string[] = []
  const visit = async (path: string): Promise<readonly string[]> => {
    const listing = call.listChildren(path)
    const children = await (mustExist && path === root ? listing : unless('NoNode', listing))
    if (children !== undefined) paths.push(path)
    return children ?? []
  }
  for (let level = [root]; level.length > 0;) level = (await mapInChunks(level, visit)).flat()
  return paths.reverse()
}

function divide(paths: readonly string[], batchSize: number): string[][] {
  const batches: string[][] = []
  let bytes = Infinity
  for (const path of paths) {
    // A deletion has a header, the path's length and a version.
    const size = Buffer.byteLength(path) + 17
    if (bytes + size > maxBatchBytes || batches.at(-1)!.length >= batchSize) {
      batches.push([])
      bytes = 0
    }
    batches.at(-1)!.push(path)
    bytes += size
  }
  return batches
}

/** Servers check the parent's ACL before the version, so one deletion with a wrong version for each parent tests all permissions. */
async function checkDeletable(call: Call, paths: readonly string[]): Promise<void> {
  const samples = new Map(paths.toReversed().map((path) => [parentOf(path), path]))
  await mapInChunks([...samples.values()], (path) =>
    unless('BadVersion', call.ask({ op: 'delete', path, version: impossibleVersion })),
  )
}

export async function transact(
  call: Call,
  ops: readonly (MultiOp & { readonly path: string })[],
): Promise<void> {
  const { results } = await call.ask<{ results: MultiResult[] }>({ op: 'multi', ops })
  for (const [at, result] of results.entries())
    if (result.op === 'error' && result.err !== ErrorCode.Ok)
      throw new Refusal(result.err, call.client.relative(ops[at]!.path))
}

async function mapInChunks<Item, Mapped>(
  items: readonly Item[],
  map: (item: Item) => Promise<Mapped>,
): Promise<Mapped[]> {
  const mapped: Mapped[] = []
  for (let at = 0; at < items.length; at += maxRequests)
    for (const outcome of await Promise.allSettled(items.slice(at, at + maxRequests).map(map))) {
      if (outcome.status === 'rejected') throw outcome.reason
      mapped.push(outcome.value)
    }
  return mapped
}
