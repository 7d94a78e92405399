/** A request's path through the servers of `replicas-world.ts`: from the client's server to the leader, and to every tree. */
import { closeSession } from '../../tree/tree-model.js'
import type { Evaluation, Reaping, Tree } from '../../tree/tree-types.js'
import { ErrorCode, type Id, operationOf, type Request, type SessionId } from '../../vocabulary/index.js'
import { findNewTypes, knowsRequest, type Release, type Releases, type Version } from './release.js'
import { apply, isHalt, type LogEntry, propose } from './replica.js'
import { type HaltedServer, nextPlace, type ReplicasWorld } from './replicas-world.js'
import { type Effect, findEffects } from './write-effects.js'

export interface Call {
  readonly session: SessionId
  readonly request: Request | Reaping | { readonly op: 'createSession' }
}

/** The client's server, and the leader, by index. */
export interface Route {
  readonly server: number
  readonly leader: number
}

export interface Served {
  readonly world: ReplicasWorld
  /** The reply's error, or that of a multi's failed part; null if no reply comes. */
  readonly err: number | null
  /** The server that didn't know the request. */
  readonly unknownTo?: number
  readonly entry?: LogEntry
  readonly halted?: HaltedServer
  /** For a granted request: the errors of the unmixed ensembles that know it. */
  readonly unmixedErrs?: Readonly<Record<Version, number | undefined>>
  /** For a refused request: whether both unmixed ensembles would grant it, after the same earlier writes. */
  readonly isGrantedUnmixed?: boolean
}

export const isRead = (releases: Releases, { op }: Call['request']): boolean =>
  (releases.new.requests[op] ?? releases.old.requests[op] ?? operationOf(op))?.kind === 'read'

export function serve(releases: Releases, world: ReplicasWorld, call: Call, route: Route): Served {
  const { request } = call
  if (request.op === 'auth')
    return { world: { ...world, proofs: [...world.proofs, request] }, err: ErrorCode.Ok }
  const { server } = route
  const decider = isRead(releases, request) ? server : route.leader
  const releaseOf = (at: number) => releases[world.servers[at]!.version]
  const [accepting, deciding] = [releaseOf(server), releaseOf(decider)]
  const reject = (unknownTo: number, reaction: string, err: number = ErrorCode.Unimplemented): Served => ({
    world,
    unknownTo,
    err: reaction === 'ignore' ? null : err,
  })

  // WIRE-41. A follower doesn't read the parts of a multi.
  const forwardsUnread = accepting.unknown.request === 'forward' && decider !== server
  if (!knowsRequest(accepting, { op: request.op, ops: [] }) && !forwardsUnread)
    return reject(server, accepting.unknown.request)
  if (!knowsRequest(deciding, request))
    return request.op === 'multi'
      ? reject(decider, 'refuse', ErrorCode.MarshallingError) // WIRE-42
      : reject(decider, deciding.unknown.forwarded)

  // The client's server has authenticated it, and forwards the identities.
  const { tree } = world.servers[decider]!.memory
  const evaluation = evaluate(deciding, world, tree, call, authenticate(accepting, world, call))
  const err = findError(evaluation)
  const served =
    err === ErrorCode.Ok
      ? { err, ...serveUnmixed(releases, world, call) }
      : {
          world,
          err,
          isGrantedUnmixed: isGrantedUnmixed(releases, world, call, world.servers[decider]!.version),
        }
  if (isRead(releases, request)) return { ...served, world }
  const effects = findResults(world, tree, call, evaluation)
  if (err !== ErrorCode.Ok && effects.length === 0) return served
  const types = findNewTypes(deciding, request)
  if (types.length === 0) requireExistingTypes(request.op, effects)
  return { ...served, ...commit(releases, served.world, decider, { types, effects }) }
}

const address: Id = { scheme: 'ip', id: '127.0.0.1' }

/** A client whose `auth` fails connects again without it. Only the first session has proofs. */
export function authenticate(
  release: Release,
  { identities, proofs, settings }: ReplicasWorld,
  { session }: Call,
): readonly Id[] {
  if (session !== 1n) return [address]
  return proofs.reduce<readonly Id[]>(
    (known, { scheme, auth }) => release.authenticate(scheme, auth, known, settings) ?? known,
    [address, ...identities],
  )
}

function evaluate(
  release: Release,
  world: ReplicasWorld,
  tree: Tree,
  { session, request }: Call,
  identities: readonly Id[],
): Evaluation {
  if (request.op === 'createSession') return { tree, err: ErrorCode.Ok, changes: [], rule: 'SERVICE-20' }
  if (request.op === 'closeSession') return closeSession(tree, session, nextPlace(world), world.settings)
  return release.evaluate(tree, request, { sessionId: session, identities }, nextPlace(world), world.settings)
}

export function findError({ err, result }: Evaluation): number {
  const parts = result?.op === 'multi' || result?.op === 'multiRead' ? result.results : []
  for (const part of parts) if (part.op === 'error' && part.err !== ErrorCode.Ok) return part.err
  return err
}

/** The version that has refused the request is asked first, because it nearly always refuses again. */
function isGrantedUnmixed(releases: Releases, world: ReplicasWorld, call: Call, refusing: Version): boolean {
  return [refusing, refusing === 'old' ? ('new' as const) : ('old' as const)].every((version) => {
    const [release, { memory, hasGrantedAll }] = [releases[version], world.unmixed[version]]
    if (!hasGrantedAll || !knowsRequest(release, call.request)) return false
    return (
      findError(evaluate(release, world, memory.tree, call, authenticate(release, world, call))) ===
      ErrorCode.Ok
    )
  })
}

function serveUnmixed(
  releases: Releases,
  world: ReplicasWorld,
  call: Call,
): Pick<Served, 'world' | 'unmixedErrs'> {
  function serveBy(version: Version) {
    const [release, { memory, hasGrantedAll }] = [releases[version], world.unmixed[version]]
    const refused = { memory, hasGrantedAll: false }
    if (!knowsRequest(release, call.request)) return { err: undefined, after: refused }
    const evaluation = evaluate(release, world, memory.tree, call, authenticate(release, world, call))
    const err = findError(evaluation)
    const effects = propose(release, memory, findResults(world, memory.tree, call, evaluation))
    const applied = apply(release, memory, { types: [], effects })
    return {
      err,
      after: err !== ErrorCode.Ok || isHalt(applied) ? refused : { memory: applied, hasGrantedAll },
    }
  }
  const [old, changed] = [serveBy('old'), serveBy('new')]
  return {
    world: { ...world, unmixed: { old: old.after, new: changed.after } },
    unmixedErrs: { old: old.err, new: changed.err },
  }
}

function findResults(
  world: ReplicasWorld,
  tree: Tree,
  { session, request }: Call,
  evaluation: Evaluation,
): readonly Effect[] {
  const at = nextPlace(world)
  if (request.op === 'createSession') return [{ type: 'CREATE_SESSION', session, ...at }]
  const paths = evaluation.changes.flatMap(({ type, path }) => (type === 'deleted' ? path : []))
  if (request.op === 'closeSession') return [{ type: 'CLOSE_SESSION', session, paths, ...at }]
  return evaluation.tree === tree ? [] : findEffects(tree, evaluation, at)
}

/** FILES-21: several transactions are logged as a multi, which has no `setACL`. */
function requireExistingTypes(op: string, effects: readonly Effect[]): void {
  const refuse = (change: string) =>
    new Error(`no existing transaction changes ${change} as ${op} does; remove transaction: 'existing'`)
  for (const effect of effects) {
    if (effect.type === 'UPDATE') throw refuse(`${Object.keys(effect.fields).join(', ')} of ${effect.path}`)
    if (effect.type === 'SET_ACL' && effects.length > 1) throw refuse(`the ACL of ${effect.path} and more`)
  }
}

/** @param plain the transaction with the spec's fields */
function commit(
  releases: Releases,
  world: ReplicasWorld,
  leader: number,
  plain: LogEntry,
): Pick<Served, 'world' | 'entry' | 'halted'> {
  const leading = world.servers[leader]!
  const entry = { ...plain, effects: propose(releases[leading.version], leading.memory, plain.effects) }
  const ofSpec = plain.effects.flatMap((effect) => Object.keys(effect))
  let halted: HaltedServer | undefined
  const servers = world.servers.map((replica, server) => {
    const release = releases[replica.version]
    const memory = apply(release, replica.memory, entry)
    if (isHalt(memory)) {
      halted ??= { server, ...memory }
      return replica
    }
    // Apache parses a proposal, and logs the fields that it knows.
    const isLogged = ([field]: [string, unknown]) =>
      ofSpec.includes(field) || replica.version === leading.version || release.keeps(field)
    const effects = entry.effects.map(
      (effect) => Object.fromEntries(Object.entries(effect).filter(isLogged)) as Effect,
    )
    return { ...replica, memory, log: [...replica.log, { ...entry, effects }] }
  })
  const { tree, sessions } = leading.memory
  const past = [...world.past, { tree, sessions }]
  return {
    world: { ...world, servers, past, lastZxid: world.lastZxid + 1 },
    entry,
    ...(halted && { halted }),
  }
}
