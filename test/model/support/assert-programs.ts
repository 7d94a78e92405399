/**
 * Runs generated programs, and shortens a failing one. The generators combine blocks of commands, and fast-check only removes
 * entire blocks. So a second pass deletes single commands for as long as the program still fails in the same way.
 */
import * as fc from 'fast-check'
import { runProperty } from '../../../src/conform/suite/run-property.js'

/** A list of commands, or a setup together with one. */
type Program = readonly unknown[] | { readonly commands: readonly unknown[] }

export class ProgramFailure<Failing> extends Error {
  override readonly name = 'ProgramFailure'

  constructor(
    readonly program: Failing,
    message: string,
    cause: unknown,
  ) {
    super(`${message}\n${fc.stringify(program)}\n\n${String(cause)}`, { cause })
  }
}

/** Rejects with a {@link ProgramFailure} if `run` throws for a program. */
export async function assertPrograms<Generated extends Program>(
  programs: fc.Arbitrary<Generated>,
  run: (program: Generated) => unknown,
  parameters: fc.Parameters<[Generated]>,
): Promise<void> {
  const property = fc.property(programs, async (program) => void (await run(program)))
  const result = await runProperty(property, parameters)
  if (!result.failed) return
  if (result.counterexample === null)
    throw new Error(`No program has failed, but ${result.numSkips} were rejected`)
  const [found] = result.counterexample
  const { program, error } = await deleteCommands(found, result.errorInstance, run)
  const origin = `seed ${result.seed}, path "${result.counterexamplePath}"`
  const sizes = `${commandsOf(program).length} commands, shortened from ${commandsOf(found).length}`
  throw new ProgramFailure(program, `This program fails with ${sizes} (${origin}):`, error)
}

async function deleteCommands<Generated extends Program>(
  program: Generated,
  error: unknown,
  run: (program: Generated) => unknown,
): Promise<{ readonly program: Generated; readonly error: unknown }> {
  let shortest = { program, error }
  for (let at = commandsOf(program).length - 1; at >= 0; at--) {
    const shorter = withoutCommand(shortest.program, at) as Generated
    try {
      await run(shorter)
    } catch (other) {
      // A deletion can leave a senseless program, such as a request without its connection, which fails somewhere else.
      if (findThrower(other) === findThrower(error)) shortest = { program: shorter, error: other }
    }
  }
  // One deletion can make a later command unnecessary too.
  return shortest.program === program ? shortest : deleteCommands(shortest.program, shortest.error, run)
}

function withoutCommand(program: Program, at: number): Program {
  const commands = commandsOf(program).toSpliced(at, 1)
  return 'commands' in program ? { ...program, commands } : commands
}

export const commandsOf = (program: Program): readonly unknown[] =>
  'commands' in program ? program.commands : program

/** The first frame of an error's stack. */
const findThrower = (error: unknown): string | undefined =>
  /^ {4}at .*:\d+:\d+\)?$/m.exec((error as Error | undefined)?.stack ?? '')?.[0]
