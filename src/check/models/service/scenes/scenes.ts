/** The test fixtures ("scenes") of the checker's model `service`. Requests to the machines under test set up each, so all are reachable. */
import { digestOf } from '../../../../../spec/acl/identities.js'
import { apacheSettings, defaultSettings } from '../../../../../spec/tree/default-settings.js'
import type { Settings } from '../../../../../spec/tree/tree-types.js'
import type { Samples } from '../../../../../spec/variants/new-requests.js'
import type { Variant } from '../../../../../spec/variants/variant.js'
import {
  type Acl,
  AddWatchMode,
  CreateMode,
  type Id,
  Perms,
  type Request,
} from '../../../../../spec/vocabulary/index.js'
import { withAncestors } from '../../../../../spec/watcher/watch-tables.js'
import { entry } from '../../acl/further-clients.js'
import { formatAcl } from '../../format-codes.js'
import { findAdded } from './added-operations.js'
import {
  addWatch,
  alice,
  create,
  forAnyone,
  isAbsolute,
  onlyFor,
  permissions,
  setAcl,
  setData,
  setQuota,
  superPassword,
  usualPaths,
  watch,
} from './catalogue.js'
import { type SceneMove, sends } from './moves.js'
import { buildSequels } from './sequels.js'

export interface Scene {
  readonly name: string
  readonly settings: Settings
  /** What the first client proves in its handshakes. */
  readonly identities: readonly Id[]
  readonly setup: readonly SceneMove[]
  /** The requests to try. `all` includes invalid ones. `none` leaves only reconnections, expiries and reapings. */
  readonly catalogue?: 'all' | 'usual' | 'none'
  /** Whether to try pairs of requests: any request, followed by one that reaches the user's change of the spec. */
  readonly hasPairs?: boolean
  /** Moves instead of the catalogue: the first ones of a run, then the second ones. */
  readonly ownMoves?: readonly (readonly SceneMove[])[]
}

/** A scene by what it adds to the usual tree and settings. */
type Addition = Partial<Omit<Scene, 'settings'>> & {
  readonly name: string
  readonly settings?: Partial<Settings>
}

const usualSettings: Settings = {
  ...apacheSettings,
  extendedTypes: true,
  superDigest: digestOf(superPassword),
  userSchemes: ['digest', 'sasl', 'x509'],
}

const branch = ['/a', '/a/b', '/a/b/c']

export function buildScenes(
  sessions: number,
  { samples = {}, requests, machines = {} }: Partial<Variant> = {},
): readonly Scene[] {
  const last = sessions - 1
  const connected = Array.from({ length: sessions }, (_, client): SceneMove => ({ kind: 'open', client }))
  const sampled = (samples.paths ?? []).flatMap((path) => withAncestors(path).toReversed().slice(1))
  const persistent = [...new Set([...branch, ...sampled])]
  const tree = [
    ...sends(0, ...branch.map((path) => create(path)), create('/a/d', CreateMode.ephemeral)),
    ...sends(
      0,
      { ...create('/q', CreateMode.container), op: 'createContainer' },
      create('/q/f', CreateMode.ephemeral),
    ),
    ...sends(last, create('/a/e', CreateMode.ephemeral)),
    ...sends(0, ...persistent.slice(branch.length).map((path) => create(path))),
  ]
  const extensionSamples = findAdded(requests)
  const named = extensionSamples.requests.flatMap((request) => Object.values(request).filter(isAbsolute))
  const watched = [...new Set([...usualPaths, '/q', ...sampled, ...named])]
  // The machine `watcher` describes Apache 3.8.
  const release = 'watcher' in machines && { keepsWatchesByMode: false }
  const complete = (first: readonly SceneMove[], { setup = [], settings, ...rest }: Addition): Scene => ({
    identities: [],
    ...rest,
    settings: { ...usualSettings, ...settings, ...release },
    setup: [...connected, ...first, ...setup],
  })
  const additions: readonly Addition[] = [
    ...withWatches(watched, last),
    { name: 'no watches', catalogue: 'all', hasPairs: true },
    ...withAcls(persistent, samples, last),
    ...withOtherSettings,
    // The model `acl` has many more blocks, but doesn't run a variant's machine `permission`.
    ...('permission' in machines ? [withBlocks] : []),
    { name: '/a has a soft quota', setup: sends(0, ...setQuota('count=9')) },
  ]
  const scenes = [
    ...additions.map((each) => complete(tree, each)),
    complete([], { name: 'an empty tree', hasPairs: true }),
    ...buildSequels(last, extensionSamples).map((each) => complete([], { ...each, catalogue: 'none' })),
  ]
  // A sample can repeat a value of the model.
  return [...new Map(scenes.map((scene) => [scene.name, scene])).values()]
}

/** Each kind of watch has scenes of its own, since one notification stands for all watches of a client (WATCHER-35). */
function withWatches(paths: readonly string[], last: number): readonly Addition[] {
  const onPath: Readonly<Record<string, (path: string) => Request>> = {
    data: (path) => watch('exists', path),
    child: (path) => watch('getChildren', path),
    persistent: (path) => addWatch(path, AddWatchMode.persistent),
    recursive: (path) => addWatch(path, AddWatchMode.persistentRecursive),
  }
  const away: SceneMove = { kind: 'disconnect', client: last }
  const allKinds = Object.values(onPath).map((request) => request('/a/b'))
  const missed = sends(0, setData('/a/b'), create('/a/b/y'))
  return [
    ...Object.entries(onPath).flatMap(([kind, request]): Addition[] => {
      const watching = sends(last, ...(kind === 'recursive' ? ['/'] : paths).map(request))
      return [
        { name: `${kind} watches`, setup: [...watching, ...sends(0, request('/a/b'))] },
        { name: `${kind} watches of a disconnected client`, setup: [...watching, away] },
        {
          name: `${kind} watches that missed unreadable changes`,
          catalogue: 'none',
          setup: [...watching, away, ...missed, ...sends(0, setAcl('/a/b', onlyFor(alice)))],
        },
      ]
    }),
    {
      name: 'watches of all kinds',
      setup: [...sends(0, setData('/a/b'), ...allKinds), ...sends(last, ...allKinds)],
    },
  ]
}

function withAcls(
  paths: readonly string[],
  { acls = [], identities = [] }: Samples,
  last: number,
): readonly Addition[] {
  const watching = sends(
    last,
    addWatch('/', AddWatchMode.persistentRecursive),
    addWatch('/a/b', AddWatchMode.persistent),
  )
  const scene = (path: string, acl: readonly Acl[], identity?: Id): Addition => ({
    name: `${path} has ${formatAcl(acl)}${identity ? `, and client 1 is ${identity.scheme}:${identity.id}` : ''}`,
    identities: identity ? [identity] : [],
    setup: [...sends(0, setAcl(path, acl)), ...watching],
  })
  const lacking = permissions.map((perm) => forAnyone(Perms.ALL & ~perm))
  const byAddress = [
    { perms: Perms.READ, id: { scheme: 'ip', id: '127.0.0.0/8' } },
    ...onlyFor({ scheme: 'ip', id: '10.0.0.1' }),
    ...onlyFor(alice),
  ]
  return [
    ...paths.flatMap((path) => [...lacking, onlyFor(alice), ...acls].map((acl) => scene(path, acl))),
    scene('/', forAnyone(Perms.READ)),
    scene('/a/b', byAddress),
    scene('/a/b', onlyFor(alice), { scheme: 'super', id: '' }),
    ...[alice, ...identities].flatMap((identity) =>
      [onlyFor(alice), onlyFor(identity), ...acls].map((acl) => scene('/a/b', acl, identity)),
    ),
  ]
}

const withBlocks: Addition = {
  name: '/a/b has address blocks that end within a byte',
  identities: [{ scheme: 'ip', id: '2001:db8:0:0:0:0:0:1' }],
  setup: sends(
    0,
    setAcl('/a/b', [
      entry('ip', '127.8.0.0/12', Perms.READ),
      entry('ip', '127.16.0.0/12', Perms.WRITE),
      entry('ip', '2001:db8:4000::/33', Perms.CREATE),
      entry('ip', '2001:db8:8000::/33', Perms.DELETE),
    ]),
  ),
}

const withOtherSettings: readonly Addition[] = [
  {
    name: "the default settings of zoospec's server",
    settings: defaultSettings,
    setup: sends(0, addWatch('/a/b', AddWatchMode.persistent), setAcl('/a', onlyFor(alice))),
    catalogue: 'all',
  },
  { name: 'skipACL', settings: { skipAcl: true }, setup: sends(0, setAcl('/a/b', onlyFor(alice))) },
  {
    name: '/a has used up its hard quota',
    settings: { enforceQuota: true },
    setup: sends(0, ...setQuota('countHardLimit=5,byteHardLimit=10')),
  },
  { name: 'enforced authentication', settings: { enforcedSchemes: ['digest'] }, identities: [alice] },
]
