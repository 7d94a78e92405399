/** The registry of the checker's models of single subsystems (sessions, watches, …), which `built-in-models.ts` includes. */
import type { ModelStates } from '../../../spec/variants/own-invariants.js'
import type { Variant } from '../../../spec/variants/variant.js'
import type { BoundValues, ModelOption } from '../model/model-options.js'
import type { AnyModel } from '../model/space.js'
import type { Model } from '../model/model.js'
import { acl, aclBounds } from './acl-model.js'
import { client, clientBounds } from './client-model.js'
import { lease, leaseBounds } from './lease-model.js'
import { modelWithChecks } from './variant-checks.js'
import { builtInRecipes } from './recipes/built-in-recipes.js'
import { recovery, recoveryBounds, unpackWorld } from './recovery-model.js'
import { resignation, resignationBounds } from './resignation-model.js'
import { serviceBounds, service } from './service-model.js'
import { sessionBounds, session, sessionsSeen } from './session-model.js'
import { treeBounds, tree, treeSeen } from './tree-model.js'
import { watcherBounds, watcher, watchesSeen } from './watcher-model.js'
import { wireBounds, wire } from './wire-model.js'

export interface Subsystem extends ModelOption {
  /** The model, with default bounds where none are given. */
  make(bounds: BoundValues, variant?: Variant): AnyModel
}

/** Makes a model with a variant's invariants and goals. @param seen what these see of a state */
function withChecks<Name extends keyof ModelStates, State extends object, Action>(
  name: Name,
  model: (bounds: BoundValues, variant?: Variant) => Model<State, Action>,
  seen: (state: State) => ModelStates[Name],
): Pick<Subsystem, 'name' | 'make'> {
  return { name, make: (bounds, variant) => modelWithChecks(model(bounds, variant), variant, name, seen) }
}

export const subsystems: readonly Subsystem[] = [
  {
    name: 'service',
    make(bounds, variant) {
      const model = service(bounds, variant)
      return modelWithChecks(model, variant, 'service', (state) => [model.serviceIn(state)])
    },
    about: 'one abstract ZooKeeper with several sessions',
    machines: ['service', 'tree', 'permission'],
    finalPass: { sessions: 2, requests: 2 },
    checksInvariantsOf: ['tree'],
    bounds: serviceBounds,
  },
  {
    ...withChecks('session', session, sessionsSeen),
    about: 'sessions on a server',
    machines: ['session'],
    bounds: sessionBounds,
  },
  {
    ...withChecks('lease', lease, ({ world }) => [world]),
    about: "one session on three servers, with time: its expiry, and its client's lease",
    machines: ['lease', 'sessionServer'],
    bounds: leaseBounds,
    small: { timeout: 2, delay: 0, stalls: false, releases: false },
    assumes: 'no clock drifts, and the leader pings each learner twice a tick',
  },
  {
    ...withChecks('resignation', resignation, (voters) => [voters]),
    about: 'voters that resign and abstain, with any number of stalled disks and outages',
    machines: ['resignation'],
    bounds: resignationBounds,
    onlyMajorities: true,
    assumes: 'an election is one step, and a slow disk can still establish an epoch',
  },
  {
    ...withChecks('recovery', recovery, (state) => [unpackWorld(state)]),
    about: 'a snapshot of a changing tree, a crash, and the replay of the log',
    machines: ['recovery'],
    bounds: recoveryBounds,
    assumes: 'each write is logged and applied in one step',
  },
  {
    ...withChecks('watcher', watcher, watchesSeen),
    about: "watches and notifications; each client's watches are compared with the server's tables",
    machines: ['watches', 'watcher', 'watchLife'],
    bounds: watcherBounds,
  },
  {
    ...withChecks('tree', tree, treeSeen),
    about: 'requests on a small tree; the machine is compared with the plain model',
    machines: ['tree'],
    bounds: treeBounds,
  },
  {
    ...withChecks('acl', acl, ({ identities, acl }) => [identities, acl]),
    about: 'identities, ACLs and permissions',
    machines: ['acl'],
    bounds: aclBounds,
  },
  {
    ...withChecks('client', client, (world) => [world]),
    about: 'a client library: requests over lost connections and ended sessions, with lagging servers',
    machines: ['client'],
    bounds: clientBounds,
    assumes: 'no write is under way for a whole timeout, and identities precede the requests of a connection',
  },
  {
    ...withChecks('wire', wire, (state) => [state.value, state]),
    about: 'one connection: handshake, requests, close',
    machines: ['wire'],
    bounds: wireBounds,
  },
  ...builtInRecipes.map(({ machine, ...recipe }) => ({
    ...recipe,
    machines: [machine],
    ...(recipe.name === machine ? {} : { onlyByName: true as const }),
  })),
]
