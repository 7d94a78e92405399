/** Checks a mutant of the spec as a variant that replaces an unrelated rule, and tests by random programs whether clients notice it. */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { serviceMachine } from '../../../spec/service/standard-service.js'
import type { Variant } from '../../../spec/variants/variant.js'
import { Random } from '../../../src/base/random/random.js'
import { MachineFailure } from '../../../src/check/coverage/pure-steps.js'
import { mutantsOf, type SpecMutant } from '../../../src/check/mutate/mutants.js'
import { variedService } from '../../../src/check/models/varied/varied-service.js'
import { specMachines } from '../../../src/check/variants/spec-machines.js'
import { steady } from '../../../src/core/machine/compile-steady.js'
import { isSameValue } from '../../../src/core/machine/same-value.js'
import { checkFile, type Outcome } from './check-file.js'
import { generatePrograms, type Program, runProgram, type ServiceStep } from './client-programs.js'

/** The machines of each subsystem. */
export const subsystems: Readonly<Record<string, readonly string[]>> = {
  tree: ['tree'],
  acl: ['acl', 'permission'],
  session: ['session'],
  watcher: ['watches'],
}

export interface Trial {
  readonly mutant: SpecMutant
  readonly replaced: string
  readonly outcome: Outcome
  /** A program whose clients can tell the mutant from the spec. */
  readonly program: Program
}

const allMutants = specMachines
  .filter(({ id }) => Object.values(subsystems).flat().includes(id))
  .flatMap(mutantsOf)

/** Draws from each subsystem in turn, while it has mutants left. */
export function shuffleMutants(seed: number): readonly SpecMutant[] {
  const random = new Random(seed)
  const pools = Object.values(subsystems).map((ids) =>
    allMutants.filter(({ machine }) => ids.includes(machine)),
  )
  const chosen: SpecMutant[] = []
  while (pools.some((pool) => pool.length > 0))
    for (const pool of pools) chosen.push(...pool.splice(random.below(pool.length), 1))
  return chosen
}

/** The generated files of variants call this. */
export function mutantVariant(id: string, replaced: string): Variant {
  return { ...allMutants.find((each) => each.id === id)!.variant, replaces: [replaced] }
}

const programs = 300

export class MutantTrials {
  private constructor(
    private readonly folder: string,
    private readonly seed: number,
    private readonly expected: ReadonlyMap<Program, ReturnType<typeof runProgram>>,
  ) {}

  /** @param folder gets the variants' files */
  static async create(folder: string, seed: number): Promise<MutantTrials> {
    const spec = steady(serviceMachine)
    const generated = await generatePrograms(programs, seed)
    return new MutantTrials(folder, seed, new Map(generated.map((each) => [each, runProgram(spec, each)])))
  }

  /** Null if no program notices the mutant. Then no verdict is provably false, and a check that holds takes long. */
  async run(mutant: SpecMutant): Promise<Trial | null> {
    const related = new Set(mutant.rules)
    const { machine } = variedService(mutant.variant, {
      onDifference({ difference }) {
        const { spec, variant, changes } = difference!
        for (const rule of [...spec.rules, ...variant.rules, ...changes]) related.add(rule)
      },
    })
    const step = steady(machine)
    const program = [...this.expected.keys()].find((each) => this.isNoticed(step, each))
    if (program === undefined) return null
    const replaced = this.chooseUnrelated(mutant, related)
    const file = join(this.folder, `${mutant.variant.id}.mjs`)
    writeFileSync(
      file,
      `import { mutantVariant } from ${JSON.stringify(import.meta.url)}\nexport const variant = mutantVariant('${mutant.id}', '${replaced}')\n`,
    )
    return { mutant, replaced, program, outcome: await checkFile(file) }
  }

  private isNoticed(step: ServiceStep, program: Program): boolean {
    try {
      return !isSameValue(runProgram(step, program), this.expected.get(program))
    } catch (error) {
      // The spec answers every request, and the mutant has no answer, or one that the effects can't apply.
      if (error instanceof MachineFailure || error instanceof TypeError) return true
      throw error
    }
  }

  /** A rule of the mutant's subsystem that is neither at its place, nor has decided a difference in the programs. */
  private chooseUnrelated(mutant: SpecMutant, related: ReadonlySet<string>): string {
    const machines = Object.values(subsystems).find((ids) => ids.includes(mutant.machine))!
    const rules = new Set(allMutants.flatMap((each) => (machines.includes(each.machine) ? each.rules : [])))
    return new Random(this.seed, allMutants.indexOf(mutant)).pick(
      [...rules].filter((rule) => !related.has(rule)),
    )
  }
}
