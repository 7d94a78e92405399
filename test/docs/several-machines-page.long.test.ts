/** The Slurm scripts of docs/examples run as they stand, but for fewer parts and less work. */
// runner: alone
import { execFileSync } from 'node:child_process'
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join, resolve } from 'node:path'
import test, { type ExecutionContext } from 'ava'
import { freePort } from '../../src/base/io/free-ports.js'
import { temporaryFolder } from '../support/folders.js'
import { hasRedis } from '../support/redis.js'
import { allJobsEnded, hasSlurm, startSlurm } from '../support/slurm.js'
import { ifInstalled } from '../support/skips.js'

/** Runs a script beside an installed zoospec, with some words replaced. @returns what its jobs printed */
async function run(t: ExecutionContext, name: string, replaced: readonly (readonly [string, string])[]) {
  t.timeout(300_000)
  const folder = temporaryFolder(t)
  mkdirSync(join(folder, 'cluster'))
  const env = await startSlurm(t, join(folder, 'cluster'))
  mkdirSync(join(folder, 'node_modules/.bin'), { recursive: true })
  const command = `#!/bin/sh\nexec '${process.execPath}' '${resolve('dist/src/cli/main.js')}' "$@"\n`
  writeFileSync(join(folder, 'node_modules/.bin/zoospec'), command, { mode: 0o755 })
  let script = readFileSync(`docs/examples/${name}`, 'utf8')
  for (const [old, smaller] of replaced) {
    t.true(script.includes(old), old)
    script = script.replace(old, smaller)
  }
  writeFileSync(join(folder, name), script)
  execFileSync('sh', [name], { cwd: folder, env })
  await allJobsEnded(env)
  const printed = readdirSync(folder).filter((file) => file.startsWith('slurm-'))
  return printed.map((file) => readFileSync(join(folder, file), 'utf8')).join('')
}

const onSlurm = ifInstalled(hasSlurm, 'slurm-wlm, munge', test.serial)

onSlurm('a job array simulates, and a job after it makes one verdict', async (t) => {
  const printed = await run(t, 'slurm-shards.sh', [
    ['1-20', '1-2'],
    ['--seeds 1000', '--seeds 2'],
    ['--minutes 10', '--minutes 1'],
  ])
  t.regex(printed, /found nothing: 2 seeds in 2 of 2 parts/)
})

const onBoth = ifInstalled(hasSlurm && hasRedis, 'redis-server, slurm-wlm, munge', test.serial)

onBoth('a job array explores one model (Debian: slurm-wlm, redis-server)', async (t) => {
  const printed = await run(t, 'slurm-cluster.sh', [
    ['1-4', '1-2'],
    ['--crashes 2', '--crashes 0'],
    ['port=$((10000 + $$ % 20000))', `port=${await freePort()}`],
  ])
  t.regex(printed, /part 2\/2: holds; part 1 has the result/)
  t.regex(printed, /2 processes; [\d,]+ states travelled, \d+ bytes each; \d+ % of the time waiting/)
  t.regex(printed, /states +6,832 generated, 2,679 distinct/)
})
