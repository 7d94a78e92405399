/** The workflows that publish the site and run the quick tests, as far as they can be tested without GitHub. */
// runner: computes
import { readFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import test from 'ava'
import { parse } from 'yaml'

interface Workflow {
  readonly jobs: {
    readonly publish: {
      readonly steps: readonly { uses?: string; run?: string; with?: { readonly path?: string } }[]
    }
  }
}

const text = readFileSync('.github/workflows/publish-site.yml', 'utf8')

const testing = readFileSync('.github/workflows/test.yml', 'utf8')

test('GitHub accepts the workflows that publish the site and run the quick tests', (t) => {
  const { validateWorkflow } = createRequire(import.meta.url)('@action-validator/core') as {
    validateWorkflow(text: string): { readonly errors: readonly unknown[] }
  }
  for (const each of [text, testing]) t.deepEqual(validateWorkflow(each).errors, [])
})

test('the quick tests run on three systems', (t) => {
  for (const part of ['ubuntu-', 'macos-', 'windows-', 'run: npm test -- --gate\n'])
    t.true(testing.includes(part), part)
})

test('the workflow uses GitHub’s own actions, each at a fixed commit, and publishes what npm run site writes', (t) => {
  const { steps } = (parse(text) as Workflow).jobs.publish
  const used = steps.flatMap(({ uses }) => uses ?? [])
  t.true(used.length > 3)
  for (const each of used) t.regex(each, /^actions\/[\w-]+@[0-9a-f]{40}$/)
  t.true(steps.some(({ run }) => run === 'npm run site'))
  t.true(steps.some((step) => step.with?.path === 'site'))
})
