/** The workflow and the job of docs/examples are valid, and the script for a cluster keeps to its own Redis server. */
import { spawnSync } from 'node:child_process'
import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import test, { type ExecutionContext } from 'ava'
import { Job } from 'kubernetes-models/batch/v1'
import { parse } from 'yaml'
import { temporaryFolder } from '../support/folders.js'
import { onPosix } from '../support/skips.js'

const workflow = readFileSync('docs/examples/sharded-workflow.yml', 'utf8')

test('the workflow is one that GitHub Actions accepts', (t) => {
  const { validateWorkflow } = createRequire(import.meta.url)('@action-validator/core') as {
    validateWorkflow(text: string): { readonly errors: readonly unknown[] }
  }
  t.deepEqual(validateWorkflow(workflow).errors, [])
  t.true(validateWorkflow(workflow.replace('runs-on', 'run-on')).errors.length > 0)
})

/** Runs `slurm-cluster.sh` with stand-ins for its programs. @returns its exit code, and the folder where they ran */
function runCluster(t: ExecutionContext, programs: Readonly<Record<string, string>>) {
  const place = temporaryFolder(t)
  for (const [name, lines] of Object.entries(programs))
    writeFileSync(join(place, name), `#!/bin/sh\n${lines}\n`, { mode: 0o755 })
  const script = readFileSync('docs/examples/slurm-cluster.sh', 'utf8').replace('sleep 2', 'while [ ! -e started ]; do sleep 0.01; done; sleep 0.1')
  const env = { ...process.env, PATH: `${place}:${process.env['PATH']}` }
  return { place, code: spawnSync('sh', ['-c', script], { cwd: place, env, timeout: 20_000 }).status }
}

onPosix(test)('no job starts if the port of its Redis server is taken', (t) => {
  const taken = { 'redis-server': 'touch started; exit 1', sbatch: 'touch submitted' }
  const { place, code } = runCluster(t, taken)
  t.is(code, 1)
  t.false(existsSync(join(place, 'submitted')))
})

onPosix(test)('the script ends its own Redis server, and fails if it is ended itself', async (t) => {
  const redis = 'echo $$ > pid; touch started; exec sleep 30'
  for (const [sbatch, expected] of [
    ['exit 3', 3],
    ['kill $PPID', 1],
  ] as const) {
    const { place, code } = runCluster(t, { 'redis-server': redis, sbatch })
    t.is(code, expected)
    const pid = readFileSync(join(place, 'pid'), 'utf8').trim()
    while (isRunning(pid)) await sleep(10)
  }
})

/** A process that has ended may still be listed, as a zombie. */
function isRunning(pid: string): boolean {
  const { stdout } = spawnSync('ps', ['-o', 'stat=', '-p', pid], { encoding: 'utf8' })
  return /^[^Z\s]/.test(stdout)
}

test('the job is one that Kubernetes accepts', (t) => {
  const job = parse(readFileSync('docs/examples/sharded-job.yaml', 'utf8')) as ConstructorParameters<typeof Job>[0]
  t.notThrows(() => new Job(job).validate())
  t.throws(() => new Job({ ...job, spec: { ...job!.spec!, completions: 'all' as never } }).validate())
})
