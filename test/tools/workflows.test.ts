/** The repository's workflows, as far as they can be tested without GitHub. */
// runner: computes
import { readdirSync, readFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import test from 'ava'
import { parse } from 'yaml'

interface Workflow {
  readonly on: object
  readonly permissions: Readonly<Record<string, string>>
  readonly jobs: Readonly<
    Record<string, { readonly steps: readonly { uses?: string; run?: string; with?: { path?: string } }[] }>
  >
}

const folder = '.github/workflows'

function readWorkflow(name: string) {
  const text = readFileSync(`${folder}/${name}`, 'utf8')
  const workflow = parse(text) as Workflow
  const steps = Object.values(workflow.jobs).flatMap((job) => job.steps)
  return { ...workflow, text, steps, commands: steps.flatMap(({ run }) => run ?? []) }
}

for (const name of readdirSync(folder))
  test(`${name} is valid, and uses only GitHub’s own actions, each at a fixed commit`, (t) => {
    const { validateWorkflow } = createRequire(import.meta.url)('@action-validator/core') as {
      validateWorkflow(text: string): { readonly errors: readonly unknown[] }
    }
    const { text, steps } = readWorkflow(name)
    t.deepEqual(validateWorkflow(text).errors, [])
    for (const action of steps.flatMap(({ uses }) => uses ?? []))
      t.regex(action, /^actions\/[\w-]+@[0-9a-f]{40}$/)
  })

test('each pull request is checked, and runs the quick tests on three systems', (t) => {
  const { on, text, commands } = readWorkflow('test.yml')
  t.true('pull_request' in on)
  for (const system of ['ubuntu-', 'macos-', 'windows-']) t.true(text.includes(system), system)
  for (const command of ['npm run check', 'npm test -- --gate']) t.true(commands.includes(command), command)
})

test('packages are checked, and published without a stored token', (t) => {
  for (const { text, permissions, commands } of ['publish.yml', 'publish-client.yml'].map(readWorkflow)) {
    t.true(commands.includes('npm run check'))
    t.is(permissions['id-token'], 'write')
    t.notRegex(text, /secrets\./)
  }
})

test('the client is published only on request', (t) => {
  t.deepEqual(Object.keys(readWorkflow('publish-client.yml').on), ['workflow_dispatch'])
})

test('the site’s workflow publishes what npm run site writes', (t) => {
  const { steps, commands } = readWorkflow('publish-site.yml')
  t.true(commands.includes('npm run site'))
  t.true(steps.some((step) => step.with?.path === 'site'))
})
