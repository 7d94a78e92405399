/** The models of single subsystems, with their machines and bounds. */
import type { Variant } from '../../../spec/variants/variant.js'
import type { BoundOption } from '../model/model-options.js'
import type { AnyModel } from '../model/space.js'
import type { Model } from '../model/model.js'
import { acl, defaultAclBounds } from './acl-system.js'
import { client, defaultClientBounds } from './client-system.js'
import { modelWithChecks } from './variant-checks.js'
import { decode } from './service/decode-service.js'
import { viewOf } from './service/plain-state.js'
import { recipeSystems } from './recipes/recipe-systems.js'
import { defaultServiceBounds, service } from './service-system.js'
import { defaultSessionBounds, session, sessionsSeen } from './session-system.js'
import { defaultTreeBounds, tree, treeSeen } from './tree-system.js'
import { defaultWatcherBounds, watcher, watchesSeen } from './watcher-system.js'
import { defaultWireBounds, wire } from './wire-system.js'

/** Given bounds, by name. */
export type GivenBounds = Readonly<Record<string, number | boolean>>

export interface Subsystem {
  readonly name: string
  readonly about: string
  /** The ids of its machines, which variants can change. */
  readonly machines: readonly string[]
  readonly alsoRuns?: readonly string[]
  readonly bounds: Readonly<Record<string, BoundOption>>
  /** Whether a variant uses it only if it is named: another model runs its machine. */
  readonly onlyByName?: true
  /** The model, with default bounds where none are given. */
  make(bounds: GivenBounds, variant?: Variant): AnyModel
}

const any = <State, Action>(model: Model<State, Action>): AnyModel => model as unknown as AnyModel

const symmetry: BoundOption = {
  default: true,
  reduces: true,
  about: 'count states that differ only in the names of clients as one',
}

export const subsystems: readonly Subsystem[] = [
  {
    name: 'service',
    about: 'one abstract ZooKeeper with several sessions',
    machines: ['service', 'tree'],
    alsoRuns: ['acl', 'session', 'watcher'],
    bounds: {
      sessions: { default: defaultServiceBounds.sessions, min: 1, about: 'client sessions' },
      requests: { default: defaultServiceBounds.requests, about: 'requests from all sessions together' },
      symmetry,
    },
    make: (bounds, variant) =>
      any(modelWithChecks(service(bounds, variant), variant, 'service', (state) => [decode(viewOf(state))])),
  },
  {
    name: 'session',
    about: 'sessions on a server',
    machines: ['session'],
    bounds: {
      sessions: { default: defaultSessionBounds.sessions, min: 1, about: 'client sessions' },
      connections: { default: defaultSessionBounds.connections, min: 1, about: 'open connections' },
    },
    make: (bounds, variant) =>
      any(modelWithChecks(session(bounds, variant), variant, 'session', sessionsSeen)),
  },
  {
    name: 'watcher',
    about: 'watches and notifications; the machine is compared with the plain model',
    machines: ['watcher'],
    bounds: {
      connections: { default: defaultWatcherBounds.connections, min: 1, about: 'connections' },
      paths: {
        default: defaultWatcherBounds.paths,
        min: 1,
        max: 4,
        about: 'paths, each the child of the one before',
      },
      watches: { default: defaultWatcherBounds.watches, about: 'watches set at the same time' },
      symmetry,
    },
    make: (bounds, variant) =>
      any(modelWithChecks(watcher(bounds, variant), variant, 'watcher', watchesSeen)),
  },
  {
    name: 'tree',
    about: 'requests on a small tree; the machine is compared with the plain model',
    machines: ['tree'],
    bounds: { requests: { default: defaultTreeBounds.requests, about: 'write requests' } },
    make: (bounds, variant) => any(modelWithChecks(tree(bounds, variant), variant, 'tree', treeSeen)),
  },
  {
    name: 'acl',
    about: 'identities, ACLs and permissions',
    machines: ['acl'],
    bounds: {
      connections: { default: defaultAclBounds.connections, min: 1, about: 'connections' },
      symmetry,
    },
    make: (bounds, variant) =>
      any(modelWithChecks(acl(bounds, variant), variant, 'acl', ({ identities, acl }) => [identities, acl])),
  },
  {
    name: 'client',
    about:
      'a client library: requests over lost connections and ended sessions, with servers that are behind',
    machines: ['client'],
    bounds: { requests: { default: defaultClientBounds.requests, about: 'requests of the application' } },
    make: (bounds, variant) =>
      any(modelWithChecks(client(bounds, variant), variant, 'client', (world) => [world])),
  },
  {
    name: 'wire',
    about: 'one connection: handshake, requests, close',
    machines: ['wire'],
    bounds: {
      outstanding: {
        default: defaultWireBounds.outstanding,
        min: 1,
        about: 'requests waiting for a reply',
      },
    },
    make: (bounds, variant) =>
      any(modelWithChecks(wire(bounds, variant), variant, 'wire', (state) => [state.value, state])),
  },
  ...recipeSystems.map(({ name, about, machine, bounds, make }) => ({
    name,
    about,
    machines: [machine],
    ...(name === machine ? {} : { onlyByName: true as const }),
    bounds,
    make: (given: GivenBounds, variant?: Variant) => any(make(given, variant)),
  })),
]
