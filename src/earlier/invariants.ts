/** Compatibility shim for `zoospec/spec/{quorum,session,tree,watcher,wire}/invariants`: adds the old `says` and `holds`. */
import type { Invariant } from '../../spec/notation/invariant.js'
import * as quorum from '../../spec/quorum/quorum-invariants.js'
import * as session from '../../spec/session/session-invariants.js'
import * as tree from '../../spec/tree/tree-invariants.js'
import * as watcher from '../../spec/watcher/watcher-invariants.js'
import * as wire from '../../spec/wire/wire-invariants.js'

export * from '../../spec/quorum/quorum-invariants.js'
export * from '../../spec/session/session-invariants.js'
export * from '../../spec/tree/tree-invariants.js'
export * from '../../spec/watcher/watcher-invariants.js'
export * from '../../spec/wire/wire-invariants.js'

type Statement<Subject extends readonly unknown[]> = Invariant<Subject> & {
  readonly says: string
  holds(...of: Subject): boolean
}

const statements = <Subject extends readonly unknown[]>(
  invariants: readonly Invariant<Subject>[],
): readonly Statement<Subject>[] =>
  invariants.map((each) => ({
    ...each,
    says: each.name,
    holds: (...of) => each.broken(...of) === null,
  }))

export const quorumInvariants = statements(quorum.quorumInvariants)
export const sessionInvariants = statements(session.sessionInvariants)
export const sessionStepInvariants = statements(session.sessionStepInvariants)
export const treeInvariants = statements(tree.treeInvariants)
export const treeStepInvariants = statements(tree.treeStepInvariants)
export const watcherInvariants = statements(watcher.watcherInvariants)
export const firingInvariants = statements(watcher.firingInvariants)
export const wireInvariants = statements(wire.wireInvariants)
