/**
 * The composition: one service from the machines of sessions, access control and watches, over the tree. The checker, the
 * scenarios, the model tests and the conformance suite all step it. A variant passes its machines to `compose`.
 */
import { accessControl, type AccessMachines } from '../tree/access-control.js'
import { authenticate } from '../acl/acl-model.js'
import type { Stepper } from '../notation/stepper.js'
import type { sessionMachine } from '../session/session-machine.js'
import { mayBeExpired, negotiate } from '../session/timeouts.js'
import { findRefusal, type Validator } from '../tree/check-order.js'
import { closeSession, emptyTree, evaluateBy, reapable } from '../tree/tree-model.js'
import {
  checkWatches,
  effectFor,
  fire,
  forget,
  mayHear,
  noWatches,
  watch,
  type Watches,
} from '../watcher/watcher-model.js'
import type { Submodels } from './submodels.js'
import { abstractService, readOnlyServiceOver } from './abstract-service.js'
import { specSession } from './step-session.js'

/** Machines that replace the spec's. */
export interface Machines extends AccessMachines {
  readonly session?: Stepper<typeof sessionMachine> | undefined
  /** The step of `watchLife` in the tables of a release. */
  readonly watches?: typeof effectFor | undefined
}

export function compose(machines: Machines = {}): Submodels<Watches> {
  const { isPermitted, withAcl } = accessControl(machines)
  const { watches: effect = effectFor } = machines
  const validate: Validator = (kind, asked) => findRefusal(kind, { isPermitted, ...asked })
  return {
    // The machine `session` decides each handshake, touch, loss of a connection and end.
    session: machines.session ?? specSession,
    negotiate,
    isOverdue: mayBeExpired,

    // The machine `permission` decides each request. It asks `acl`, which also decides identities and new ACLs.
    isPermitted,
    authenticate: (scheme, auth, known, settings) => authenticate(scheme, auth, known, withAcl(settings)),
    mayHear: (change, identities, settings) => mayHear(change, identities, withAcl(settings)),

    // The tree applies the requests that pass its checks.
    evaluate: (tree, request, by, at, settings) =>
      evaluateBy(validate, tree, request, by, at, withAcl(settings)),
    emptyTree,
    closeSession,
    reapable,

    // The machine `watchLife` decides when each watch is set, notifies and ends. The tables decide which watches coexist.
    noWatches,
    watch: (watches, id, request, err, tree, settings, mayRead) =>
      request.op === 'checkWatches'
        ? checkWatches(watches, id, request.path, request.type, settings, effect(settings))
        : watch(watches, id, request, err, (path) => tree.get(path), effect(settings), settings, mayRead),
    fire: (watches, change, settings, mayRead) => fire(watches, change, effect(settings), mayRead),
    forget: (watches, id) => forget(watches, id, effect()),
  }
}

export const standardSubmodels = compose()

/** The abstract ZooKeeper. */
export const service = abstractService(standardSubmodels as Submodels<unknown>)

/** One of its servers without a quorum, if it serves reads. */
export const readOnlyService = readOnlyServiceOver(standardSubmodels as Submodels<unknown>)

/** The abstract ZooKeeper's machine. */
export const serviceMachine = service.machine
