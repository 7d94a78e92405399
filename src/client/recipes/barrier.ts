/**
 * The double barrier behind `Client.barrier`: a group of clients enters together, and leaves together (BARRIER-10 to BARRIER-22).
 *
 * Each client creates a sequential ephemeral, `…-member-N`. Once `size` of them wait, one creates `gate-N` with the highest
 * number of that group. A gate admits all members up to its number, and later ones form the next group. It is deleted when all
 * its members have left, which ends their `release`.
 */
import type { Call } from '../client-types.js'
import { ZooKeeperError } from '../zookeeper-error.js'
import { filterKind } from './children.js'
import { contend } from './contend.js'
import { childOf } from './contenders.js'
import { Held } from './held.js'
import type { OwnZnode } from './own-znode.js'
import type { RecipeClient } from './recipe-client.js'
import { bySequence, isUnordered } from './sequence.js'
import { tryDelete } from './try-delete.js'

/** Waits until `size` clients have entered. Releasing the result waits until all of them have left. */
export async function enterBarrier(
  client: RecipeClient,
  folder: string,
  size: number,
  newId: () => string,
  call: Call = {},
): Promise<Held> {
  if (!Number.isSafeInteger(size) || size < 1)
    throw new ZooKeeperError('BadArguments', 'barrier', {
      path: folder,
      hint: `the number of clients must be a whole number from 1, not ${String(size)}`,
    })
  const contender = { nameEnd: 'member-', data: '', newId, left: () => closeEmpty(client, folder) }
  // BARRIER-13, BARRIER-14: `contend` cleans up after an abort, and starts over after an expiry.
  return contend(client, folder, contender, call, async (own, signal) => {
    await own.create(signal)
    for (;;) {
      const view = await whenReady(client, folder, size, own, signal)
      const name = view.own
      if (name === undefined) await own.create(signal)
      else {
        const gate = view.open ?? `gate-${endOf(view.group.at(-1)!)}`
        if (view.open !== undefined || (await tryOpen(client, folder, gate, view.group, signal))) {
          const path = childOf(folder, name)
          return new Held(
            client,
            path,
            () => leave(client, folder, own, name, gate),
            await client.holdLease(signal, path),
          )
        }
      }
    }
  })
}

const endOf = (member: string): string => member.slice(member.lastIndexOf('-member-') + '-member-'.length)

interface BarrierView {
  /** The name of this client's member znode; undefined if it is gone. */
  readonly own: string | undefined
  /** The gate that is open for the client. */
  readonly open: string | undefined
  /** The members for whom the client can open a gate; none if too few have come, or others can do it. */
  readonly group: readonly string[]
}

function lookAt(children: readonly string[], size: number, znode: OwnZnode): BarrierView {
  const gates = filterKind(children, 'gate')
  const members = filterKind(children, 'entrant').sort(bySequence)
  const own = members.find((name) => znode.isAt(name))
  const isPast = (name: string): boolean => gates.some((gate) => bySequence(name, gate) <= 0)
  const group = members.filter((name) => !isPast(name) && !isUnordered(name)).slice(0, size)
  return {
    own,
    open: own === undefined ? undefined : gates.find((gate) => bySequence(own, gate) <= 0),
    group: group.length === size && own !== undefined && group.includes(own) ? group : [],
  }
}

/** BARRIER-12: watches until the client can act: its znode is gone, its gate is open, or its group is complete. */
async function whenReady(
  client: RecipeClient,
  folder: string,
  size: number,
  own: OwnZnode,
  signal: AbortSignal,
): Promise<BarrierView> {
  for await (const children of client.watchChildren(folder, { signal })) {
    const view = lookAt(children ?? [], size, own)
    if (view.own !== undefined) own.requireOrder(view.own) // BARRIER-15
    if (view.own === undefined || view.open !== undefined || view.group.length > 0) return view
  }
  throw new ZooKeeperError('SessionExpired', 'barrier', { path: folder })
}

/** BARRIER-11: creates the gate if all members still exist. False if another client was first, or a member has left. */
async function tryOpen(
  client: RecipeClient,
  folder: string,
  gate: string,
  group: readonly string[],
  signal: AbortSignal,
): Promise<boolean> {
  const checks = group.map((name) => ({ check: childOf(folder, name) }))
  for (;;) {
    try {
      const acl = await client.aclBelow(folder, { signal })
      await client.multi([...checks, { create: childOf(folder, gate), options: { acl } }], { signal })
      return true
    } catch (error) {
      if (!(error instanceof ZooKeeperError)) throw error
      if (['NodeExists', 'NoNode'].includes(error.code)) return false
      // After a lost reply, repeating is safe: a second create only fails with NodeExists.
      if (error.effect === 'none') throw error
    }
  }
}

/** A gate whose members have all left. */
function emptyGate(children: readonly string[]): string | undefined {
  const members = filterKind(children, 'entrant')
  return filterKind(children, 'gate').find((gate) => members.every((name) => bySequence(name, gate) > 0))
}

/** BARRIER-20 to BARRIER-22: deletes the own znode, and waits until the gate is gone. Losing the session counts as leaving. */
async function leave(
  client: RecipeClient,
  folder: string,
  znode: OwnZnode,
  own: string,
  gate: string,
): Promise<void> {
  const { session } = client
  const { signal } = session
  try {
    await znode.remove(childOf(folder, own))
    // Each attempt is followed by a new read, because a lost deletion may cause no change that a watch would report.
    for (;;) {
      const empty = await whenEmpty(client, folder, gate, signal)
      if (empty === undefined) return
      await tryDelete(client, childOf(folder, empty), session)
    }
  } catch (error) {
    if (!signal.aborted) throw error
  }
}

/** BARRIER-21, BARRIER-22: watches until some gate is empty, and returns it. Returns undefined once the client's own gate is gone. */
async function whenEmpty(
  client: RecipeClient,
  folder: string,
  gate: string,
  signal: AbortSignal,
): Promise<string | undefined> {
  for await (const children of client.watchChildren(folder, { signal })) {
    if (!children?.includes(gate)) break
    const empty = emptyGate(children)
    if (empty !== undefined) return empty
  }
  return undefined
}

/** BARRIER-13: a client may have opened a gate before it stopped waiting. */
async function closeEmpty(client: RecipeClient, folder: string): Promise<void> {
  const { session } = client
  for (;;) {
    const { children } = await client.getChildren(folder, { signal: session.signal })
    const empty = emptyGate(children)
    if (empty === undefined) return
    await tryDelete(client, childOf(folder, empty), session)
  }
}
