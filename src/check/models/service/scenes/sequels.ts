/**
 * Scenes (test fixtures) for a request that depends on earlier ones: over the lifetime of a znode or a session, and within a
 * multi. Each has a short history, and its own moves that continue it.
 */
import type { Settings } from '../../../../../spec/tree/tree-types.js'
import {
  AddWatchMode,
  CreateMode,
  type MultiOp,
  Perms,
  type Request,
} from '../../../../../spec/vocabulary/index.js'
import {
  type ExtensionSamples,
  addWatch,
  alice,
  auth,
  bytes,
  check,
  create,
  forAnyone,
  multi,
  onlyFor,
  remove,
  setAcl,
  setData,
  setQuota,
  watch,
} from './catalogue.js'
import { faultsOf, handshakes, type SceneMove, sends } from './moves.js'

export interface Sequel {
  readonly name: string
  readonly settings?: Partial<Settings>
  readonly setup: readonly SceneMove[]
  /** The first moves of a run, then the second ones. */
  readonly ownMoves: readonly (readonly SceneMove[])[]
}

const [parent, path, child] = ['/a', '/a/b', '/a/b/c']

/** Milliseconds: longer than any history, and shorter than a session's timeout. */
const ttl = 1000

const container = { ...create(path, CreateMode.container), op: 'createContainer' } as const
const withTtl = { ...create(path, CreateMode.persistentWithTTL), op: 'createTTL', ttl: BigInt(ttl) } as const
const ephemeral = create(path, CreateMode.ephemeral)
const sequential = create(`${path}/s-`, CreateMode.persistentSequential)

/** @param last the client that watches */
export function buildSequels(last: number, samples: ExtensionSamples): readonly Sequel[] {
  const first = [
    ...sends(0, create(parent)),
    ...sends(
      last,
      addWatch(parent, AddWatchMode.persistentRecursive),
      addWatch(path, AddWatchMode.persistent),
    ),
  ]
  return [...ofZnodes(samples), ...ofSessions(samples), ...ofMultis(samples)].map((each) => ({
    ...each,
    setup: [...first, ...each.setup],
  }))
}

/** A sample, and the same on other paths. */
const onPaths = <Sample extends Request>(sample: Sample, ...paths: readonly string[]): readonly Sample[] =>
  'path' in sample ? [sample, ...paths.map((each) => ({ ...sample, path: each }))] : [sample]

function ofZnodes({ requests }: ExtensionSamples): readonly Sequel[] {
  const kinds = [
    ['a persistent znode', create(path), {}],
    ['an ephemeral znode', ephemeral, {}],
    ['a TTL node', withTtl, {}],
    ['a container', container, {}],
    ['a container with maxNeverUsedIntervalMs', container, { neverUsedInterval: ttl }],
  ] as const
  const ends: readonly SceneMove[] = [
    { kind: 'reap', path, age: ttl },
    { kind: 'reap', path, age: ttl + 1 },
    ...sends(0, { op: 'closeSession' }),
  ]
  const uses = sends(
    0,
    ...requests.flatMap((sample) => onPaths(sample, parent, path)),
    ...[0, 1].flatMap((version) => [
      setData(path, version),
      setAcl(path, forAnyone(Perms.READ), version),
      remove(path, version),
      multi(check(path, version)),
    ]),
    create(path),
    sequential,
    remove(child),
    watch('getData', path),
    watch('getChildren2', path),
  )
  return kinds.flatMap(([kind, creation, settings]) =>
    Object.entries({
      'is new': [],
      'was written': [setData(path)],
      'got a new ACL': [setAcl(path, [...forAnyone(Perms.ALL), ...onlyFor(alice)])],
      ...(creation !== ephemeral && {
        'has a child': [create(child, CreateMode.ephemeral)],
        'had a child': [create(child), remove(child)],
      }),
      'was replaced by a persistent one': [setData(path), remove(path), create(path)],
    }).map(([history, earlier]) => ({
      name: `${kind} that ${history}`,
      settings,
      setup: sends(0, creation, ...earlier),
      ownMoves: [[...ends, ...uses], ends],
    })),
  )
}

function ofSessions({ requests }: ExtensionSamples): readonly Sequel[] {
  const login = auth('digest', bytes('alice:secret'))
  const owning = sends(0, login, { ...ephemeral, acl: onlyFor(alice) })
  const uses = sends(0, ...requests, login, setData(path), multi(setData(path)), watch('getData', path))
  const moves = [...handshakes, ...faultsOf(0), ...uses]
  const after = (...kinds: readonly ('disconnect' | 'reconnect' | 'silence' | 'expire')[]) => [
    ...owning,
    ...kinds.map((kind) => ({ kind, client: 0 })),
  ]
  return [
    { name: 'a session that has authenticated', setup: owning },
    { name: 'a session that lost its connection', setup: after('disconnect') },
    { name: 'a session that has moved', setup: after('reconnect') },
    { name: 'a session that was given up', setup: after('silence') },
    { name: 'a session that has expired', setup: after('silence', 'expire') },
    { name: 'a session that was closed', setup: [...owning, ...sends(0, { op: 'closeSession' })] },
    {
      name: 'a session that must authenticate',
      setup: after('reconnect'),
      settings: { enforcedSchemes: ['digest'] },
    },
  ].map((each) => ({ ...each, ownMoves: [moves, uses] }))
}

function ofMultis(samples: ExtensionSamples): readonly Sequel[] {
  const writes: readonly MultiOp[] = [
    create(path),
    ephemeral,
    container,
    withTtl,
    { ...create(path), acl: forAnyone(Perms.READ) },
    create(child),
    sequential,
    remove(child),
    remove(path, 0),
    setData(path, 0),
  ]
  const addedParts = samples.parts.flatMap((sample) => onPaths(sample, path))
  const lastParts = [
    ...writes,
    remove(path, 1),
    setData(path, 1),
    check(path, 0),
    check(path, 1),
    ...addedParts,
  ]
  const continuing = (...starts: readonly (readonly MultiOp[])[]) => [
    sends(
      0,
      ...starts.flatMap((start) => lastParts.map((last) => multi(...start, last))),
      ...addedParts.map((part) => multi(part, part)),
    ),
  ]
  const creations = writes.filter((part) => 'flags' in part && part.path === path)
  const onExisting = [[create(child)], [sequential], [setData(path)], [remove(path)]]
  return [
    {
      name: 'multis on a missing znode',
      setup: [],
      ownMoves: continuing(
        ...creations.map((part) => [part]),
        ...onExisting.map((next) => [create(path), ...next]),
      ),
    },
    {
      name: 'multis on an existing znode',
      setup: sends(0, create(path), watch('getData', path), watch('getChildren', path)),
      ownMoves: continuing(
        ...onExisting,
        [create(child), remove(child)],
        ...creations.map((part) => [setData(path), remove(path), part]),
      ),
    },
    {
      name: 'multis on a container with a child',
      setup: sends(0, container, create(child)),
      ownMoves: continuing([remove(child)], [remove(child), remove(path)]),
    },
    {
      name: 'multis within a hard quota',
      settings: { enforceQuota: true },
      setup: sends(0, create(path), ...setQuota('countHardLimit=3')),
      ownMoves: continuing(...onExisting),
    },
  ]
}
