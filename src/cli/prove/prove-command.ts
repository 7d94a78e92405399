/** `zoospec prove`: discharges the obligations of the abstract protocol, and prints the verdict. */
import { mkdirSync, readdirSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Argument } from '../../../spec/proof/argument.js'
import { changingZab } from '../../../spec/proof/changing-proof.js'
import { changedProtocol, listChanges, type Protocol } from '../../../spec/proof/protocol.js'
import { zab } from '../../../spec/proof/zab-lemmas.js'
import { duration } from '../../base/text/format-numbers.js'
import { proveWithSolver } from '../../check/io/solver/prove-with-solver.js'
import { type SolverName, solverNames } from '../../check/io/solver/solvers.js'
import { loadVariant } from '../../check/io/variant-file.js'
import { InputError } from '../../check/model/input-error.js'
import { arguedObligations } from '../../check/proof/argued-obligations.js'
import { detailsOf, headlineOf } from '../../check/proof/format-proof.js'
import { obligationsOf } from '../../check/proof/obligations.js'
import { scriptOf } from '../../check/proof/smt-lib.js'
import * as flag from '../arguments/flag.js'
import { defineSyntax, parseArguments } from '../arguments/syntax.js'
import { untilInterrupted } from '../terminal/interrupt.js'
import { type Output, progress, terminal } from '../terminal/output.js'
import { withProgressLines } from '../terminal/progress-lines.js'
import { UsageError } from '../usage.js'

export const syntax = defineSyntax({
  usage: 'prove [--variant FILE] [--solver NAME] [--out DIR] [--json]',
  about: `Proves that an abstract version of Zab, defined in spec/proof, loses no committed write, for any number of servers, epochs and writes.
Without --variant, it also proves the protocol with changing members, for any number of configurations.
To check that the spec's state machines follow this protocol, for a limited number of servers and writes, run zoospec check --proof.
Exit codes: 0: proved; 1: refuted, or true only because a step can never happen; 2: wrong input, or no solver; 3: unknown, or interrupted.`,
  flags: {
    variant: flag.checkedFile(
      'FILE',
      'prove a changed protocol instead: FILE is a variant (a change of the spec), whose field proof changes the abstract steps or lemmas',
    ),
    solver: flag.custom(
      'NAME',
      'use this SMT solver: z3-solver (the npm package), z3 or cvc5 (default: the first of these that is installed)',
      readSolver,
    ),
    out: flag.outputFolder(
      'also write each part of the proof to DIR as SMT-LIB, so that any solver can check it',
    ),
    json: flag.toggle('print the verdict as JSON'),
  },
})

const exitCodes = { proved: 0, refuted: 1, vacuous: 1, unknown: 3 } as const

export const main = (args: readonly string[]): Promise<number> =>
  untilInterrupted((signal) => proveWith(args, terminal(), signal), ['SIGINT', 'SIGTERM'])

async function proveWith(args: readonly string[], output: Output, signal: AbortSignal): Promise<number> {
  const { flags } = parseArguments(syntax, args)
  const { variant: file, solver: name, out } = flags
  const protocol = file === undefined ? zab : await protocolOf(file)
  const changing = file === undefined ? changingZab : undefined
  if (out !== undefined)
    output.aside.write(`${writeObligations(protocol, changing, out)} obligations are in ${out}\n`)

  const began = performance.now()
  const result = await proveWithProgress(protocol, name, output, signal, changing)
  if (result === undefined) {
    output.aside.write('interrupted: nothing is proved\n')
    return 3
  }
  const { proof, solver } = result
  const seconds = (performance.now() - began) / 1000
  if (flags.json) {
    const changes = file && listChanges(zab, protocol)
    const obligation = 'obligation' in proof ? proof.obligation.name : undefined
    output.write(
      `${JSON.stringify({ ...proof, obligation, found: headlineOf(proof), variant: file, changes, solver, seconds })}\n`,
    )
  } else {
    const paint = output.look.paint[proof.verdict === 'proved' ? 'good' : 'bad']
    const lines = [
      `${paint(proof.verdict)}: ${headlineOf(proof)}`,
      ...detailsOf(proof, protocol),
      `${solver}, ${duration(seconds)}`,
    ]
    output.write(`${lines.join('\n')}\n`)
  }
  return exitCodes[proof.verdict]
}

/** Undefined if it is interrupted. */
function proveWithProgress(
  protocol: Protocol,
  name: SolverName | undefined,
  output: Output,
  signal: AbortSignal,
  changing?: Argument,
): ReturnType<typeof proveWithSolver> {
  let line = 'prove: starting the solver'
  const onProgress = (doing: string) => progress(output, (line = `prove: ${doing}`))
  const work = () => proveWithSolver(protocol, { name, changing, signal, onProgress })
  return withProgressLines(output, () => line, work, 5000).finally(() => progress(output, ''))
}

function readSolver(text: string): SolverName {
  const name = solverNames.find((each) => each === text)
  if (name !== undefined) return name
  throw new UsageError(`--solver must be one of ${solverNames.join(', ')}, found "${text}"`)
}

async function protocolOf(file: string): Promise<Protocol> {
  const { proof } = await loadVariant(file)
  // Proving the unchanged protocol would look like a proof of the variant.
  if (proof === undefined)
    throw new InputError(
      `${file} has no field proof, so there is nothing of its own to prove; run zoospec check --proof --variant ${file}`,
    )
  return changedProtocol(zab, proof)
}

/** Obligations of an earlier protocol would be solved with these, so they are removed. @returns their number */
function writeObligations(protocol: Protocol, changing: Argument | undefined, folder: string): number {
  const obligations = [
    ...obligationsOf(protocol).map((each) => [protocol, each] as const),
    ...(changing ? arguedObligations(changing).map((each) => [changing, each] as const) : []),
  ]
  mkdirSync(folder, { recursive: true })
  for (const name of readdirSync(folder))
    if (/^(changing-)?(start-has|\w+-implies|\w+-keeps(-all)?|lemmas-imply)-\w+\.smt2$/.test(name))
      rmSync(join(folder, name))
  for (const [owner, obligation] of obligations)
    writeFileSync(join(folder, `${obligation.name}.smt2`), scriptOf(owner, obligation))
  return obligations.length
}
