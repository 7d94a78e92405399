/**
 * Generates the script of a pairwise test from one row of the covering array (a "combination"). Client `c` builds the tree at the leader, `a`
 * sends the operation, and `b` watches on the same server. Then they verify the tree, the remaining watches, and the sessions' end.
 *
 * The operation targets `/p/x`. `origin` is how its server got the tree, `route` which server that is, and `pending` an
 * uncommitted write just before it. `m` is the session of `a` after a move. An indented line is sent without waiting for the
 * previous reply, and `{1..N}` repeats a line.
 */
import { digestOf } from '../../../../spec/acl/acl-model.js'
import type { Role } from '../target/target.js'
import { type Combination, depthsOf } from './dimensions.js'
import { endsSession } from './earlier-writes.js'
import { removeWatch, restoreWatches, setWatches } from './watch-requests.js'

type Lines = readonly string[]

/** More than a byte can count, and more than the usual batch sizes of 100 and 256. */
const many = 260
const range = `{1..${many}}`

/** A server checks writes faster than it commits them, so those behind this backlog are pending together. */
const backlog = 'setData /p data={1..40}'

const chain = ['/p', '/p/x', '/p/x/c']
const ann = 'ann:secret'
const annId = `digest:${digestOf(Buffer.from(ann))}`
const openAcl = 'acl=world:anyone:cdrwa'

/** In milliseconds. It outlasts a restart, if the target allows it. */
const longTimeout = 30_000

/** The client that doesn't return after a restart. */
export const absentee = 'e'

const restarts: Partial<Record<Combination['origin'], Lines>> = {
  log: ['servers: kill', 'servers: start'],
  snapshot: ['snapshot', 'servers: kill', 'servers: start'],
  'new leader': ['leader: kill', 'servers: start'],
}

const when = (condition: boolean, ...lines: Lines): Lines => (condition ? lines : [])
const by = (client: string, requests: Lines): Lines => requests.map((request) => `${client}: ${request}`)
const pipelined = (lines: Lines): Lines => lines.map((line, at) => (at === 0 ? line : `  ${line}`))

export const writeProgram = (combination: Combination): Lines => new Program(combination).lines()

class Program {
  /** The znodes before the pending write. */
  private readonly existing: Lines
  private readonly leader: Role | undefined
  private readonly restart: Lines | undefined
  /** The ACL of all znodes during the operation. */
  private readonly acl: string

  constructor(private readonly of: Combination) {
    const depths = depthsOf(of)
    // A write that is to fail for its version must not have a child as a second reason.
    const isSmallest =
      of.operation.isWrite === true && of.failure !== 'NoNode' && of.number !== 'many children'
    const depth = depths.at(isSmallest ? 0 : -1)!
    this.existing = chain.slice(0, depth - of.pending.growth)
    this.leader = of.route.role && 'leader'
    this.restart = restarts[of.origin]
    this.acl = aclFor(of)
  }

  lines(): Lines {
    return [
      ...this.establishState(),
      ...this.authenticate(),
      ...this.addMany(),
      ...this.watch(),
      ...this.operate(),
      ...this.readBack(),
      ...this.endSessions(),
      ...this.deleteTree(),
    ]
  }

  /** Builds the tree, lets the route's server get it from the origin, and connects the clients. */
  private establishState(): Lines {
    const { origin, route, end } = this.of
    const { restart, leader } = this
    const home = route.movedFrom === 'the same server' ? undefined : (route.movedFrom ?? route.role)
    const isSynchronized = origin === 'DIFF' || origin === 'SNAP'
    const isRecovered = origin !== 'memory'
    // A session that returns gets a new timeout. Only one that doesn't shows the timeout that the server has recovered.
    const hasAbsentee = restart !== undefined && end === 'expiry'
    const owners = [
      ...when(route.isLocal !== true, 'a'),
      ...when(this.of.number === 'many sessions', `s${range}`),
    ]
    const serverOf = (client: string) => (client === 'a' ? home : route.role)
    return [
      ...when(isSynchronized, 'learners: kill'),
      this.connect('c', leader),
      ...pipelined(by('c', this.buildTree())),
      ...[...owners, ...when(hasAbsentee, absentee)].flatMap((client) => [
        this.connect(client, isSynchronized ? leader : serverOf(client)),
        `${client}: create /${client} mode=ephemeral`,
      ]),
      ...(restart ?? when(isSynchronized, 'servers: start')),
      ...when(restart !== undefined, this.connect('c', leader, 'c')),
      ...when(isRecovered, ...owners.map((client) => this.connect(client, serverOf(client), client))),
      ...when(hasAbsentee, `expire ${absentee}`),
      ...when(route.isLocal === true, this.connect('a', route.role)),
      // The written cases of SESSION-44 test that the server closes the old connection.
      ...when(route.movedFrom === 'the same server', 'a: disconnect'),
      ...when(route.movedFrom !== undefined, this.connect('a', route.role, 'a')),
      this.connect('b', route.role),
      ...when(
        isRecovered,
        ...pipelined(
          by(
            'b',
            this.existing.map((path) => `getACL ${path}`),
          ),
        ),
      ),
    ]
  }

  private buildTree(): Lines {
    const { pending, origin, number } = this.of
    const { existing } = this
    const acl = origin === 'memory' ? '' : ` ${openAcl};ip:10.0.0.3:r`
    const modeOf = (path: string) =>
      endsSession(pending) && path === existing.at(-1) ? ' mode=ephemeral' : ''
    const crowded = existing.length === 3 && pending.growth === 0 ? '/p/x' : '/p'
    return [
      // SESSION-96: it makes a local session global, which then survives a restart.
      ...when(origin !== 'memory', 'create /c mode=ephemeral'),
      ...existing.map((path) => `create ${path} data=old${modeOf(path)}${acl}`),
      ...when(this.of.size.option !== '', `create /large${this.of.size.option}`),
      // The version differs from that of the ACL, and from that of a new znode.
      ...when(existing.includes('/p/x'), 'setData /p/x data=1', 'setData /p/x data=2'),
      ...when(
        number === 'many children',
        `create ${crowded}/n${range}${endsSession(pending) ? '' : ' mode=ephemeral'}`,
      ),
    ]
  }

  private authenticate(): Lines {
    const { number, watcher } = this.of
    const users = when(this.acl !== openAcl, 'a', 'c', ...when(watcher !== 'without READ', 'b'))
    return [
      ...when(number === 'many identities', `a: auth digest user${range}:secret`),
      ...pipelined(users.map((client) => `${client}: auth digest ${ann}`)),
    ]
  }

  private addMany(): Lines {
    const { number } = this.of
    return [
      ...when(number === 'many sessions', `s${range}: exists /p/x watch`),
      ...when(number === 'many watches', 'c: create /w', `  create /w/${range} mode=ephemeral`),
    ]
  }

  /** `a` and `b` set the kinds of watches in opposite orders, so that after a removal one of them still has each kind. */
  private watch(): Lines {
    const { watches, watchHistory, number } = this.of
    const [own, other] = [watches.kinds, watches.kinds.toReversed()]
    const isMany = number === 'many watches'
    const restrict = when(
      this.acl !== openAcl,
      ...pipelined(this.existing.map((path) => `c: setACL ${path} ${this.acl}`)),
    )
    if (watchHistory === 'restored' || watchHistory === 'restored late') {
      const more = Array.from({ length: isMany ? many : 0 }, (_, at) => `/w/${at + 1}`)
      const missing = chain.slice(this.existing.length)
      const late = `${restoreWatches(other, more, ['/p'])} since=-1000000`
      const ofOther = watchHistory === 'restored' ? restoreWatches(other, more, missing) : late
      return [...restrict, `a: ${restoreWatches(own, [], missing)}`, `  b: ${ofOther}`]
    }
    const removals =
      watchHistory === 'removed' ? own.map((kind, at) => `${'ab'[at]!}: ${removeWatch(kind)}`) : []
    const setting = [
      ...by('a', setWatches(own, [])),
      ...by('b', setWatches(other, when(isMany, `/w/${range}`))),
    ]
    return [...pipelined([...setting, ...removals]), ...restrict]
  }

  private operate(): Lines {
    const { operation, failure, pending, pendingFrom, route, size, closing } = this.of
    const fill = (request: string) =>
      request.replace(/\bACL\b/g, this.acl).replace('VERSION', String(this.version()))
    const parts = [
      ...when(pendingFrom === 'the multi', ...pending.requests),
      ...when(closing.pending.length > 0, backlog, ...closing.pending),
      ...operation.requests.map((request) => request + size.option),
      ...when(failure === 'a later part', 'delete /none'),
    ]
    const requests = [
      ...when(pendingFrom === 'another session', ...by('c', pending.requests)),
      ...when(pendingFrom === 'the pipeline', ...by('a', pending.requests)),
      ...by('a', operation.isInMulti ? [`multi ${parts.join('; ')}`] : parts),
      // This create runs while the operation is pending, and its sequence number depends on it.
      ...when(operation.isWrite === true, 'a: create /p/t mode=persistentSequential'),
    ]
    return [
      ...when(route.movedTo !== undefined, this.connect('m', route.movedTo, 'a')),
      ...by('a', closing.committed),
      ...pipelined(requests.map(fill)),
    ]
  }

  /** The version that the operation names. A wrong one is the committed version, if a pending write changes that. */
  private version(): number {
    const { operation, failure, pending } = this.of
    // The permission `a` (ADMIN) means setACL, which names the ACL's version. `buildTree` has set the data twice.
    const [write, committed] =
      operation.permission === 'a' ? ['setACL', this.acl === openAcl ? 0 : 1] : ['setData', 2]
    const has = (op: string) => pending.requests.some((request) => request.startsWith(`${op} /p/x `))
    const right = has('create') ? 0 : committed + Number(has(write))
    if (failure !== 'BadVersion') return right
    return right === committed ? right + 1 : committed
  }

  /** The writes show which watches are left. Those below the znode come first, because they must not use up its data watch. */
  private readBack(): Lines {
    const { operation, pending, number, route } = this.of
    const hasSetAcl = operation.permission === 'a' || pending.permissions.includes('a')
    const isRestricted = this.acl !== openAcl
    const isConnected = operation.name !== 'closeSession' && route.movedTo === undefined
    const reads = [
      ...when(route.role !== undefined, 'sync /'),
      ...when(isRestricted || hasSetAcl, 'getACL /p', 'getACL /p/x'),
      ...when(isRestricted, ...chain.map((path) => `setACL ${path}`)),
    ]
    const writes = [
      'create /p',
      'create /p/x',
      'create /p/x/c',
      'setData /p/x/c',
      'setData /p/x',
      'setData /p',
    ]
    return [
      ...when(number === 'many identities' && isConnected, 'a: whoAmI'),
      ...pipelined(by('b', reads)),
      'survey /',
      ...pipelined(by('b', writes)),
    ]
  }

  /** While `a` expires, only pings keep the sessions of the other watchers, whose timeouts are shorter. */
  private endSessions(): Lines {
    const { operation, route, number, pending, watches } = this.of
    const actor = route.movedTo === undefined ? 'a' : 'm'
    const end = (client: string) => (this.isExpiring() ? `expire ${client}` : `${client}: closeSession`)
    return [
      // A server may close an idle connection before the expiry fires its watches.
      ...when(
        this.isExpiring() && (watches.kinds.length > 0 || operation.isWrite !== true),
        `${actor}: disconnect`,
      ),
      ...when(operation.name !== 'closeSession', end(actor)),
      this.connect('a', route.role, 'a'),
      ...when(number === 'many sessions', end(`s${range}`)),
      ...when(
        (number === 'many children' || number === 'many watches') && !endsSession(pending),
        'c: closeSession',
      ),
    ]
  }

  private deleteTree(): Lines {
    const deletions = ['delete /p/x/c', 'delete /p/x']
    // TREE-86: the server could reap a container between two deletions.
    const isContainer = this.of.operation.name.endsWith('createContainer')
    const last = isContainer ? [`multi ${deletions.join('; ')}`] : deletions
    return pipelined(by('b', [...last, 'getChildren /p', 'getChildren /']))
  }

  private isExpiring(): boolean {
    return this.of.end === 'expiry' && this.restart === undefined
  }

  private connect(client: string, role: Role | undefined, session?: string): string {
    const words = [
      ...when(role !== undefined, `server=${role!}`),
      ...when(session !== undefined, `session=${session!}`),
    ]
    return [`${client}: connect timeout=${this.timeoutOf(client)}`, ...words].join(' ')
  }

  /** Programs with a restart all wait at the same time, so they can afford a timeout whose double exceeds the tolerance. */
  private timeoutOf(client: string): number {
    const { origin, number } = this.of
    const timeout = origin === 'memory' && number !== 'many sessions' ? 5000 : 10_000
    if (client === absentee) return timeout
    if (client === 'c' || !this.isExpiring()) return longTimeout
    return client === 'a' || client === 'm' ? timeout : timeout - 2000
  }
}

/** Withholds READ from everybody but Ann, and the operation's permission from everybody or from everybody but Ann. */
function aclFor({ operation: { permission }, failure, number, watcher }: Combination): string {
  const denied = failure === 'NoAuth' ? permission : undefined
  // Everybody keeps ADMIN or READ, so that the suite can clean up.
  const reserved = [
    watcher === 'without READ' && 'r',
    number === 'many identities' && permission !== 'a' && permission,
  ]
  const ofAnn = 'cdrwa'.split('').filter((each) => each !== denied)
  const ofWorld = ofAnn.filter((each) => !reserved.includes(each))
  const entries = [
    `world:anyone:${ofWorld.join('')}`,
    ...when(ofWorld.length < ofAnn.length, `${annId}:${ofAnn.join('')}`),
  ]
  return `acl=${entries.join(';')}`
}
