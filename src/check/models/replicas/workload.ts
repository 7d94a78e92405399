/**
 * The requests of the model `replicas`. A run begins with a prepared tree and any request of the model `service`. Later requests
 * use the znodes that the run has written, since only those can show which version wrote them.
 */
import type { Releases, Version } from '../../../../spec/files/replicas/release.js'
import {
  findReapable,
  initialWorld,
  type ReplicasWorld,
} from '../../../../spec/files/replicas/replicas-world.js'
import { authenticate, type Call, serve } from '../../../../spec/files/replicas/serve-replicated.js'
import type { Asked } from '../../../../spec/service/service-events.js'
import { emptyTree } from '../../../../spec/tree/tree-model.js'
import type { NewRequests, Samples } from '../../../../spec/variants/new-requests.js'
import type { Operation } from '../../../../spec/variants/step-invariants.js'
import type { Variant } from '../../../../spec/variants/variant.js'
import { CreateMode, operationOf, type Request } from '../../../../spec/vocabulary/index.js'
import { isSameValue } from '../../../core/machine/same-value.js'
import { sessionOf } from '../service/plain-state.js'
import { findAdded } from '../service/scenes/added-operations.js'
import { buildValues, varyEach } from '../service/scenes/arguments.js'
import { buildCatalogue, create, onPath, rareRequests, specSamples } from '../service/scenes/catalogue.js'
import type { SceneMove } from '../service/scenes/moves.js'
import { buildScenes, type Scene } from '../service/scenes/scenes.js'
import { formatRequest } from '../tree/format-tree.js'

/** Calls by their descriptions. */
export type Calls = ReadonlyMap<string, Call>

const sessions = [sessionOf(0), sessionOf(1)] as const

export class Workload {
  readonly scenes: ReadonlyMap<string, Scene>
  private readonly added: NewRequests
  /** The requests that the variants name. */
  private readonly samples: readonly Request[]
  private readonly firstCalls = new Map<Scene, Calls>()
  private readonly laterCalls = new Map<string, Calls>()

  constructor(
    private readonly releases: Releases,
    variant: Variant | undefined,
  ) {
    const { old, new: changed } = releases
    const samples = joinSamples(variant?.from?.samples, variant?.samples)
    const machines = { ...variant?.from?.machines, ...variant?.machines }
    this.added = { ...old.requests, ...changed.requests } as NewRequests
    const extensions = findAdded(this.added)
    this.samples = [...extensions.requests, ...(samples.requests ?? [])]
    const vary = (all: readonly Request[]) =>
      all.flatMap((each) => varyEach(each, buildValues(sessions.length, samples.paths)))
    const usual = [...buildCatalogue(extensions, samples), ...vary(this.samples)]
    const catalogues = { none: [], usual, all: [...usual, ...rareRequests, ...vary(specSamples)] }
    // This model has no watches or connections, so it leaves out the scenes that differ only in those.
    const scenes = buildScenes(sessions.length, { samples, machines, requests: this.added }).filter(
      ({ name, hasPairs }) => hasPairs || !/watches|^a session/.test(name),
    )
    this.scenes = new Map(scenes.map((scene) => [scene.name, scene]))
    for (const scene of scenes) {
      const own = this.toCalls(scene.ownMoves?.[0] ?? [])
      this.firstCalls.set(
        scene,
        describe([...own, ...this.sentBy(sessions[0], catalogues[scene.catalogue ?? 'usual'])]),
      )
    }
  }

  /** The scene's tree and its log, as servers of one version have written them. */
  setUp(name: string, version: Version): ReplicasWorld {
    const { settings, identities, setup } = this.scenes.get(name)!
    const first = initialWorld(this.releases, version, { settings, identities, tree: emptyTree(), sessions })
    const route = { server: 0, leader: 0 }
    return this.toCalls(setup).reduce((world, call) => serve(this.releases, world, call, route).world, first)
  }

  /** The calls that a world can get, by their descriptions. */
  callsIn(name: string, world: ReplicasWorld): Calls {
    const { log, memory } = world.servers[0]!
    const written = log.flatMap(({ effects }) =>
      effects.flatMap((effect) => ('path' in effect ? effect.path : [])),
    )
    const ofClients =
      log.length === 0
        ? this.firstCalls.get(this.scenes.get(name)!)!
        : this.callsOn([...new Set(written)].sort())
    const ofServers = describe([
      ...findReapable(world).map((path): Call => ({ session: 0n, request: { op: 'reap', path } })),
      { session: BigInt(world.lastZxid + 1), request: { op: 'createSession' } },
    ])
    return new Map([
      ...[...ofClients].filter(([, { session }]) => memory.sessions.includes(session)),
      ...ofServers,
    ])
  }

  /** Whether the search continues a run with a call. Beyond the plain scenes, it does so only where the versions have disagreed. */
  selects(name: string, world: ReplicasWorld): (call: Call) => boolean {
    const { old, new: changed } = world.unmixed
    const isOpen =
      world.past.length === 0 ||
      this.scenes.get(name)!.hasPairs ||
      !isSameValue(old.memory.tree, changed.memory.tree)
    return (call) => {
      if (call.request.op !== 'auth') return isOpen
      // The scenes have authenticated clients already.
      const prove = (version: Version) =>
        authenticate(this.releases[version], { ...world, proofs: [call.request as never] }, call)
      return world.proofs.length === 0 && !isSameValue(prove('old'), prove('new'))
    }
  }

  private callsOn(paths: readonly string[]): Calls {
    const key = paths.join('\n')
    const known = this.laterCalls.get(key)
    if (known !== undefined) return known
    const usual = paths.flatMap(onPath)
    const further = paths.flatMap((path) => [
      create(`${path}/y`, CreateMode.ephemeral),
      { op: 'getACL', path } as const,
      ...this.samples.map((sample) => ('path' in sample ? { ...sample, path } : sample)),
    ])
    const calls = describe([
      ...this.sentBy(sessions[0], [...usual, ...further, ...this.samples, { op: 'closeSession' }]),
      ...this.sentBy(sessions[1], [...usual, { op: 'closeSession' }]),
    ])
    this.laterCalls.set(key, calls)
    return calls
  }

  private toCalls(moves: readonly SceneMove[]): readonly Call[] {
    return moves.flatMap((move) =>
      move.kind === 'request' ? this.sentBy(sessionOf(move.client), [move.request]) : [],
    )
  }

  /** Leaves out the requests that concern neither the tree nor identities. */
  private sentBy(session: bigint, requests: readonly Asked[]): readonly Call[] {
    const isModelled = ({ op }: Asked) =>
      op in this.added || op === 'auth' || op === 'closeSession' || operationOf(op)?.on === 'tree'
    return requests.filter(isModelled).map((request) => ({ session, request: request as Request }))
  }
}

function joinSamples(one: Samples = {}, other: Samples = {}): Samples {
  const names = Object.keys({ ...one, ...other }) as (keyof Samples)[]
  return Object.fromEntries(
    names.map((name) => [name, [...new Set([...(one[name] ?? []), ...(other[name] ?? [])])]]),
  )
}

/** Descriptions abbreviate data, so collisions get a trailing `'`. */
function describe(calls: readonly Call[]): Calls {
  const described = new Map<string, Call>()
  for (const call of calls) {
    let text = `${call.session ? `client ${call.session}: ` : ''}${formatRequest(call.request as Operation)}`
    while (!isSameValue(described.get(text) ?? call, call)) text += "'"
    described.set(text, call)
  }
  return described
}
