/** Checkpoints: a killed run continues, and damaged or foreign checkpoints are refused. */
// runner: alone
import test from 'ava'
import { fork } from 'node:child_process'
import * as fs from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { exploreSpace, requestOf } from '../../../src/check/io/explore-space.js'
import { temporaryFolder } from '../../support/folders.js'
import { longModel } from '../models/long-run.js'
import { sourceOf, type TestModel } from '../models/spaces.js'

const request = requestOf('long')
const model: TestModel = {
  model: 'links',
  bounds: { processes: 3, messages: 0, crashes: 2, cuts: 0, opens: 2 },
}

test('a run that continues from its checkpoint counts what an uninterrupted one does', async (t) => {
  const whole = await exploreSpace(sourceOf(model), { request })
  for (const workers of [1, 2]) {
    const directory = temporaryFolder(t)
    const controller = new AbortController()
    const cut = await exploreSpace(sourceOf(model), {
      request,
      workers,
      checkpoint: { directory, every: 0.02 },
      signal: controller.signal,
      // From depth 5 on there are ten levels to come: a look falls between two of them, however slow the machine.
      progressEvery: 0.001,
      progress: ({ depth }) => depth > 4 && controller.abort(),
    })
    t.is(cut.verdict, 'unfinished')
    t.is(cut.stopped, 'interrupted')
    t.true(cut.distinct < whole.distinct)
    const resumed = await exploreSpace(sourceOf(model), {
      request,
      workers: 3 - workers,
      resume: directory,
    })
    t.is(resumed.verdict, 'holds')
    t.deepEqual(resumed.levels, whole.levels)
    t.is(resumed.generated, whole.generated)
    t.is(resumed.distinct, whole.distinct)
  }
})

test('a run that is killed continues from its last checkpoint', async (t) => {
  const directory = temporaryFolder(t)
  const child = fork(fileURLToPath(new URL('../models/long-run.js', import.meta.url)), [directory])
  while (!fs.existsSync(join(directory, 'checkpoint.json')))
    await new Promise((resolve) => setTimeout(resolve, 10))
  child.kill('SIGKILL')
  await new Promise((resolve) => child.once('exit', resolve))
  const whole = await exploreSpace(sourceOf(longModel), { request, maxDepth: 9 })
  const resumed = await exploreSpace(sourceOf(longModel), { request, maxDepth: 9, resume: directory })
  t.deepEqual(resumed.levels, whole.levels)
})

test('a violation found after the checkpoint is shown from the start', async (t) => {
  const directory = temporaryFolder(t)
  const broken: TestModel = {
    model: 'links',
    bounds: { processes: 2, messages: 2, crashes: 0, cuts: 0, opens: 2, forbidden: 4 },
  }
  const shallow = await exploreSpace(sourceOf(broken), { request, maxDepth: 3, checkpoint: { directory } })
  t.deepEqual(shallow.bounds, ['depth 3'])
  const resumed = await exploreSpace(sourceOf(broken), { request, resume: directory })
  const whole = await exploreSpace(sourceOf(broken), { request })
  t.true(whole.violations.length === 1)
  t.deepEqual(resumed.violations, whole.violations)
})

test('a checkpoint of something else is refused', async (t) => {
  const directory = temporaryFolder(t)
  await exploreSpace(sourceOf({ model: 'bits' }), { request, checkpoint: { directory } })
  const refused = (options: Parameters<typeof exploreSpace>[1], from: TestModel = { model: 'bits' }) =>
    t.throwsAsync(exploreSpace(sourceOf(from), { ...options, resume: directory }), {
      name: 'CheckpointError',
    })
  t.regex(
    (await refused({ request: { model: 'long', bounds: { servers: 4 } } }))!.message,
    /request .*servers/,
  )
  t.regex((await refused({ request }, { model: 'commit', managers: 3 }))!.message, /has space/)
  // What another version of the spec found may not be so in this one.
  const manifest = join(directory, 'checkpoint.json')
  const written = fs.readFileSync(manifest, 'utf8')
  fs.writeFileSync(manifest, written.replace(/("zoospec itself":")\w+/, '$1another'))
  t.regex((await refused({ request }))!.message, /another version of zoospec/)
  fs.writeFileSync(manifest, written)
  // A slow run has written more than one.
  const table = fs.readdirSync(directory).find((name) => name.startsWith('table.'))!
  fs.truncateSync(join(directory, table), 100)
  t.regex((await refused({ request }))!.message, /table\.\d+ is damaged/)
  fs.writeFileSync(join(directory, 'checkpoint.json'), '{')
  t.regex((await refused({ request }))!.message, /not JSON/)
  fs.rmSync(join(directory, 'checkpoint.json'))
  t.regex((await refused({ request }))!.message, /holds no checkpoint/)
})
