/** Violations of a variant that the unchanged spec has too. */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import test from 'ava'
import { checkWith } from '../../../src/cli/check/check-command.js'
import { besideSpec } from '../../../src/check/run/beside-spec.js'
import type { Engine } from '../../../src/check/run/context.js'
import type { Counterexample } from '../../../src/check/model/counterexample.js'
import { newFolder, removeFolder } from '../../support/folders.js'
import { kept } from '../../support/output.js'
import { smallEngine } from '../../support/small-engine.js'

const never = new AbortController().signal
const folder = newFolder()
const variant = join(folder, 'change.ts')
writeFileSync(
  variant,
  `import { defineVariant, patch } from 'zoospec/variant'
export const variant = defineVariant({ id: 'change', title: 'a change', forbidden: [], bounds: {}, machines: { session: patch({}) } })\n`,
)
test.after.always(() => removeFolder(folder))

const options = { walk: false, seed: 1, workers: 1, resume: false, maxViolations: 1 }
const violated = { model: 'lease', bounds: { lease: true, servers: 1 }, variant }

/** The spec alone holds: its leases never end too early. */
const guilty: Engine = {
  ...smallEngine(),
  replayable: ({ bounds, variant: changed, ...request }) =>
    smallEngine().replayable({ ...request, bounds: { ...bounds, lease: changed !== undefined } }),
}

test('a variant is not blamed for what the unchanged spec does too', async (t) => {
  const output = kept()
  const args = ['--model', 'lease', '--lease', '--variant', variant]
  t.is(await checkWith(smallEngine(), args, output, never), 3)
  t.regex(output.text(), /^unfinished: lease/)
  t.regex(
    output.text().replaceAll(/\s+/g, ' '),
    /the unchanged spec does this too: .* violate LEASE-9 without/,
  )
  t.regex(output.text(), /LEASE-9 is violated after 7 steps/)
})

test('a variant is blamed for what the unchanged spec does not do', async (t) => {
  const output = kept()
  t.is(await checkWith(guilty, ['--model', 'lease', '--lease', '--variant', variant], output, never), 1)
  t.regex(output.text(), /^violated: lease/)
  t.notRegex(output.text(), /unchanged spec/)
})

test('a violation of the variant is found behind one of the spec', async (t) => {
  const small = smallEngine()
  const behind = ({ violation, ...path }: Counterexample): Counterexample => ({
    ...path,
    violation: { ...violation, rule: 'LEASE-10' },
  })
  const on = besideSpec({
    ...small,
    async runCheck(request, asked, ...others) {
      const result = await small.runCheck(request, asked, ...others)
      const [first] = result.violations
      return { ...result, violations: [first!, behind(first!)].slice(0, asked.maxViolations) }
    },
  })
  const { verdict, violations, inSpec } = await on.runCheck(violated, options, () => {}, never)
  t.is(verdict, 'violated')
  t.deepEqual(
    [violations, inSpec].map((each) => each!.map(({ violation }) => violation.rule)),
    [['LEASE-10'], ['LEASE-9']],
  )
})

test('in random walks, too, only the variant’s own violations count', async (t) => {
  const { violations } = await smallEngine().runCheck(violated, options, () => {}, never)
  const met = [{ walk: 0, walked: 9, counterexample: violations[0]! }]
  const metBeside = async (on: Engine): Promise<number> => {
    const runJob = async () => ({ met, covered: { transitions: [] }, walked: {} })
    const walking = besideSpec({ ...on, runJob: runJob as Engine['runJob'] })
    return (await walking.runJob({ request: violated, seed: 1, walks: 1, depth: 9 }, never))!.met.length
  }
  t.is(await metBeside(smallEngine()), 0)
  t.is(await metBeside(guilty), 1)
})
