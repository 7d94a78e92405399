/** The diagram, the scenario's answers and the verdicts that an edit should change, in the build that contains this module. */
import { readFileSync } from 'node:fs'
import { electionMachine } from '../../../spec/election/election-machine.js'
import { stepOf } from '../../../spec/election/step-election.js'
import { service } from '../../../spec/service/standard-service.js'
import { apacheSettings } from '../../../spec/tree/default-settings.js'
import { type Variant, varied } from '../../../spec/variants/variant.js'
import { engine } from '../../../src/check/io/engine.js'
import { loadVariant } from '../../../src/check/io/variant-file.js'
import { playElection } from '../../../src/check/scenario/run-election.js'
import { runEnsembleScenario } from '../../support/scenario/played.js'
import { checkWith } from '../../../src/cli/check/check-command.js'
import { parseScenario } from '../../../src/compare/scenario/scenario-file.js'
import { VariantSpec } from '../../../src/conform/suite/oracle/variant-spec.js'
import { draw } from '../../../src/diagram/draw.js'
import { machines } from '../../../src/diagram/machines.js'
import { runConform } from '../../conform/suite/run-conform.js'
import { runCliCommand } from '../../support/output.js'
import { runScenario } from '../../support/scenario/run-scenario.js'
import { SpecWorld } from '../../support/scenario/spec-world.js'
import type { Edit } from './edits.js'

export const machineOf = (edit: Edit) =>
  machines.find(({ layer, machine }) => layer === 'spec' && machine.id === edit.machine)!

/** @param server the address of an unchanged server */
export async function observe(edit: Edit, server: string, variantFile?: string) {
  const variant = variantFile === undefined ? undefined : await loadVariant(variantFile)
  const flags = variantFile === undefined ? [] : ['--variant', variantFile]
  const check = [...((variant && edit.checkVariant) ?? edit.check).split(' '), '--workers', '1', ...flags]
  const registered = machineOf(edit)
  return {
    diagram: await draw({ ...registered, machine: varied(registered.machine, variant) }, 'mermaid'),
    answers: await answer(edit, variant),
    check: await runCliCommand((output) => checkWith(engine, check, output, new AbortController().signal)),
    conform:
      edit.conform === undefined ? undefined : await runConform(server, '--only', edit.conform, ...flags),
  }
}

async function answer({ machine, scenario: file, blocks }: Edit, variant: Variant | undefined) {
  const whole = parseScenario(readFileSync(file, 'utf8'))
  const scenario = { ...whole, blocks: whole.blocks.slice(0, blocks) }
  if (machine === 'follower') return runEnsembleScenario(scenario, file, variant)
  if (machine === 'election')
    return playElection(scenario, variant && stepOf(varied(electionMachine, variant))).blocks.map(
      ({ lines }) => lines,
    )
  return runScenario(
    scenario,
    new SpecWorld(variant ? new VariantSpec(variant).forCase() : service, apacheSettings),
  )
}
