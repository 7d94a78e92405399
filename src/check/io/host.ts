/** Gives the stages of a check their clock, their solver and their files. */
import { mkdirSync, writeFileSync } from 'node:fs'
import { availableParallelism } from 'node:os'
import { join } from 'node:path'
import { runInNewContext } from 'node:vm'
import type { Variant } from '../../../spec/variants/variant.js'
import type { CheckHost } from '../run/context.js'
import { halfQuorums } from '../variants/half-quorums.js'
import { counterexampleFiles, counterexampleName } from './counterexample-files.js'
import { loadRecipeMachine, rejectUnreadBounds } from './model-file.js'
import { findSkippedCode } from './own-code.js'
import { proveWithSolver } from './solver/prove-with-solver.js'
import { listVariants } from './variant-directory.js'
import { loadVariant } from './variant-file.js'
import { findSlips } from './variant-slips.js'
import type { PlanReport } from './write-report.js'

export interface NodeHost extends CheckHost {
  /** Writes the page of `--out`, for all checks of a command. */
  writeReport(file: string, reports: readonly PlanReport[]): Promise<void>
}

/** Checks that share a host don't overwrite each other's counterexamples. */
export function createHost(): NodeHost {
  const written = new Set<string>()
  return {
    processors: availableParallelism(),
    now: () => performance.now(),
    checkpointOf: join,
    listVariants,
    loadVariant,
    loadRecipeMachine,
    rejectUnreadBounds,
    findSlips,
    findSkippedCode,
    sampleQuorums,
    prove: proveWithSolver,
    saveCounterexample(counterexample, trace, folder) {
      const pathOf = (number: number) => join(folder, counterexampleName(counterexample, number))
      let number = 1
      while (written.has(pathOf(number))) number++
      mkdirSync(folder, { recursive: true })
      written.add(pathOf(number))
      for (const { name, text } of counterexampleFiles(counterexample, { folder, number, trace }))
        writeFileSync(join(folder, name), text)
      return `${pathOf(number)}.txt`
    },
    // Loaded on demand, because it imports every machine.
    writeReport: async (file, reports) => (await import('./write-report.js')).writeReport(file, reports),
  }
}

/** The samples call the variant's functions on this thread, where no watchdog ends one that never returns. */
function sampleQuorums(variant: Variant): ReturnType<typeof halfQuorums> {
  try {
    return runInNewContext('halfQuorums(variant)', { halfQuorums, variant }, { timeout: 10_000 })
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ERR_SCRIPT_EXECUTION_TIMEOUT') return null
    throw error
  }
}
