/** Proves a protocol with a solver, which it starts and ends. */
import { once } from 'node:events'
import type { Argument } from '../../../../spec/proof/argument.js'
import type { Protocol } from '../../../../spec/proof/protocol.js'
import { type Proof, prove } from '../../proof/prove.js'
import { openSolver, type SolverName } from './solvers.js'

interface ProveOptions {
  /** By default, the first solver that is installed. */
  readonly name?: SolverName | undefined
  /** The proof for changing members, if the verdict is to cover it too. */
  readonly changing?: Argument | undefined
  readonly signal: AbortSignal
  readonly onProgress: (doing: string) => void
}

/** Undefined if it is interrupted. Throws an `InputError` if there is no solver. */
export async function proveWithSolver(
  protocol: Protocol,
  { name, changing, signal, onProgress }: ProveOptions,
): Promise<{ readonly proof: Proof; readonly solver: string } | undefined> {
  const solver = await openSolver(name)
  try {
    const proof = await Promise.race([
      prove(protocol, solver, (done, all) => onProgress(`${done} of ${all} obligations`), changing),
      signal.aborted ? undefined : once(signal, 'abort').then(() => undefined),
    ])
    return proof && { proof, solver: solver.name }
  } finally {
    await solver.close()
  }
}
