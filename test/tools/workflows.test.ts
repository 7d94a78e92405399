/** The repository's workflows, as far as they can be tested without GitHub. */
// runner: computes
import { readdirSync, readFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import test from 'ava'
import { parse } from 'yaml'

interface Workflow {
  readonly jobs: Readonly<Record<string, { readonly steps: readonly { uses?: string }[] }>>
}

const folder = '.github/workflows'

for (const name of readdirSync(folder))
  test(`${name} is valid, and uses only GitHub’s own actions, each at a fixed commit`, (t) => {
    const { validateWorkflow } = createRequire(import.meta.url)('@action-validator/core') as {
      validateWorkflow(text: string): { readonly errors: readonly unknown[] }
    }
    const text = readFileSync(`${folder}/${name}`, 'utf8')
    t.deepEqual(validateWorkflow(text).errors, [])
    const steps = Object.values((parse(text) as Workflow).jobs).flatMap((job) => job.steps)
    for (const action of steps.flatMap(({ uses }) => uses ?? []))
      t.regex(action, /^actions\/[\w-]+@[0-9a-f]{40}$/)
  })
