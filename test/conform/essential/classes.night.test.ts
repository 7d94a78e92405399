/** Real libraries decide the classes: a mutant that breaks a workload of Curator or kazoo must violate the class Essential. */
import { execFile } from 'node:child_process'
import { rmSync } from 'node:fs'
import test from 'ava'
import { LaunchedTarget } from '../../../src/conform/io/launched-target.js'
import { bundleMutated } from '../../../tools/mutants/import-mutated.js'
import { exactMutants, type Patches } from '../../../tools/mutants/list/exact.js'
import { clientMutants } from '../../../tools/mutants/list/index.js'
import { cliPath } from '../../support/cli.js'
import { nightlySampleOf } from '../../support/runs.js'
import { ifInstalled, rotate } from '../../support/skips.js'
import { canRunWorkloads, Workloads, workloadSettings } from './workloads.js'

let workloads: Promise<Workloads> | undefined
test.after.always(async () => (await workloads)?.stop())

async function findBrokenParts(command: string) {
  const lines = Object.entries(workloadSettings).map(([key, value]) => `${key}=${value}`)
  const libraries = await (workloads ??= Workloads.start())
  const target = await LaunchedTarget.launch(command, 1, lines)
  return libraries.run(target.addresses[0]!.port).finally(() => target.remove())
}

/** The Essential problems of a run that fails. It fails without a report if the server grants no session, or stops at the first. */
function findProblems(command: string, rules: readonly string[]): Promise<readonly string[]> {
  const only = rules.flatMap((rule) => ['--only', rule])
  const args = [cliPath, 'conform', '--launch', command, '--class', 'essential', '--json', ...only]
  return new Promise((resolve) =>
    execFile(process.execPath, args, { maxBuffer: 1 << 28 }, (error, text, remarks) => {
      if (error?.code === 2 && / creates no session: | ECONNREFUSED /.test(remarks))
        return resolve(['no session'])
      if (error?.code !== 1) return resolve([])
      const { problems } = JSON.parse(text) as {
        problems: { class: string; clause?: string; cause: string }[]
      }
      resolve(
        problems.filter((each) => each.class === 'Essential').map(({ clause, cause }) => clause ?? cause),
      )
    }),
  )
}

async function tryMutant(patches: Patches) {
  const file = await bundleMutated('dist/test/conform/serve.js', ...patches)
  try {
    const command = `"${process.execPath}" "${file}" {config}`
    const broken = await findBrokenParts(command)
    if (broken.length === 0) return { broken, problems: [] }
    // The cases of the mutant's own rules mostly suffice, in a tenth of the time.
    const first = await findProblems(command, patches[0]!.rules.slice(0, 1))
    return { broken, problems: first.length > 0 ? first : await findProblems(command, []) }
  } finally {
    rmSync(file)
  }
}

/** If these break nothing, the workloads have lost their edge. */
const harmful = ['empty-data-is-null', 'cversion-omitted', 'children-cut', 'occupied-container-reaped']

/** Mutants run four at a time, because they mostly wait. */
const lanes: Promise<unknown>[] = Array.from({ length: 4 }, () => Promise.resolve())
let started = 0

const idOf = (patches: Patches): string => patches.at(-1)!.id
const { always = [], others = [] } = Object.groupBy(
  [...exactMutants, ...clientMutants.map((each) => [each])],
  (patches) => (harmful.includes(idOf(patches)) ? 'always' : 'others'),
)

for (const [declare, patches] of [
  ...always.map((each) => [test, each] as const),
  ...rotate(test, others, 10, nightlySampleOf),
]) {
  const id = idOf(patches)
  ifInstalled(
    canRunWorkloads,
    'Curator and kazoo',
    declare,
  )(`${id} is harmless, or violates Essential`, async (t) => {
    t.timeout(2 * 60 * 60_000)
    const lane = started++ % lanes.length
    const trial = lanes[lane]!.then(() => tryMutant(patches))
    lanes[lane] = trial.catch(() => {})
    const { broken, problems } = await trial
    const parts = broken.map(({ library, part }) => `${library}'s ${part}`)
    if (parts.length > 0) t.log(`violates ${[...new Set(problems)].join(', ')}; breaks ${parts.join(', ')}`)
    if (harmful.includes(id)) t.not(parts.length, 0)
    t.deepEqual(problems.length > 0 ? [] : broken, [])
  })
}
