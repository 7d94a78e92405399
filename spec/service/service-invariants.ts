/** The state and step invariants of the abstract ZooKeeper (`service-machine.ts`), which `zoospec check --model service` verifies. */
import { namesEnsemble } from '../acl/identities.js'
import type { ServiceEvent, ServiceOutput } from './service-events.js'
import type { Service } from './service-state.js'

/** A broken invariant: its rule and the values. */
export interface Broken {
  readonly rule: string
  readonly found: string
}

/** Whether an `ephemeralOwner` is a session id. 0 marks a persistent znode, 0x80… a container, and a top byte 0xff a TTL node. */
function isSessionOwner(owner: bigint): boolean {
  const unsigned = BigInt.asUintN(64, owner)
  if (unsigned === 0n || unsigned === 0x8000000000000000n) return false
  return unsigned >> 56n !== 0xffn
}

/** What must hold in a state. */
export function invariants({ tree, zxid, sessions, connections }: Service): readonly Broken[] {
  const broken: Broken[] = []
  const add = (rule: string, found: string) => broken.push({ rule, found })
  for (const [path, node] of tree) {
    const owner = node.ephemeralOwner
    if (isSessionOwner(owner) && !sessions.has(BigInt.asIntN(64, owner)))
      add('SERVICE-59', `${path} belongs to session 0x${owner.toString(16)}, which is over`)
    for (const field of ['czxid', 'mzxid', 'pzxid'] as const)
      if (node[field] > zxid)
        add('SERVICE-20', `${path} has ${field} ${node[field]}, after the last write ${zxid}`)
    if (path !== '/' && !tree.has(path.slice(0, path.lastIndexOf('/')) || '/'))
      add('SERVICE-21', `${path} has no parent`)
  }
  for (const { id, seen, connection } of sessions.values()) {
    if (seen > zxid)
      add('SERVICE-24', `session 0x${id.toString(16)} saw ${seen}, and the last write is ${zxid}`)
    if (connection === null) continue
    const own = connections.get(connection)
    if (own?.life !== 'open' || own.session !== id)
      add('SERVICE-53', `session 0x${id.toString(16)} is on connection ${connection}, which is not its own`)
  }
  for (const { id, life, session } of connections.values())
    if (life === 'open' && sessions.get(session)?.connection !== id)
      add('SERVICE-53', `connection ${id} is open, and its session is not on it`)
  return broken
}

/** What must hold across a step. */
export function stepInvariants(before: Service, event: ServiceEvent, after: Service): readonly Broken[] {
  const broken: Broken[] = []
  if (after.zxid !== before.zxid && after.zxid !== before.zxid + 1n) {
    broken.push({ rule: 'SERVICE-20', found: `one step went from zxid ${before.zxid} to ${after.zxid}` })
  }
  if (after.zxid === before.zxid && after.tree !== before.tree) {
    broken.push({ rule: 'SERVICE-20', found: 'the tree changed without a write' })
  }
  if (event.type === 'serve') broken.push(...replyInvariants(before, event.connection, after.outputs))
  broken.push(...orderInvariants(after.outputs))
  const gone = after.outputs.find(
    (output) =>
      output.type !== 'connected' &&
      output.type !== 'closed' &&
      before.connections.get(output.connection)?.life !== 'open',
  )
  if (gone !== undefined) {
    broken.push({
      rule: 'SERVICE-55',
      found: `connection ${gone.connection} was told something after it was gone`,
    })
  }
  return broken
}

/** SERVICE-12: serving a request sends one reply, to its connection and with its xid. */
function replyInvariants(before: Service, asker: number, outputs: readonly ServiceOutput[]): Broken[] {
  const replies = outputs.filter((output) => output.type === 'reply')
  const connection = before.connections.get(asker)!
  const { xid, request } = connection.waiting[0]!
  // ACL-35: a client that names another ensemble is disconnected without a reply.
  const isTurnedAway =
    request.op === 'auth' &&
    namesEnsemble(request.scheme, before.settings) &&
    outputs.some((output) => output.type === 'closed' && output.connection === asker)
  const expected = connection.life === 'open' && !isTurnedAway ? 1 : 0
  if (replies.length !== expected) {
    return [{ rule: 'SERVICE-12', found: `${replies.length} replies to one request` }]
  }
  const wrong = replies.find(
    (output) => output.connection !== asker || (output.reply.xid !== xid && request.op !== 'ping'),
  )
  return wrong === undefined
    ? []
    : [{ rule: 'SERVICE-12', found: `a reply with xid ${wrong.reply.xid} to request ${xid}` }]
}

/** SERVICE-42: the notifications of a step come before its reply; nothing comes after `closed`. */
function orderInvariants(outputs: readonly ServiceOutput[]): Broken[] {
  const replied = new Set<number>()
  const closed = new Set<number>()
  const broken: Broken[] = []
  for (const { type, connection } of outputs) {
    if (closed.has(connection))
      broken.push({
        rule: 'SERVICE-57',
        found: `connection ${connection} was told something after it was closed`,
      })
    if (type === 'notification' && replied.has(connection))
      broken.push({ rule: 'SERVICE-42', found: `connection ${connection} was notified after the reply` })
    if (type === 'reply') replied.add(connection)
    if (type === 'closed') closed.add(connection)
  }
  return broken
}
