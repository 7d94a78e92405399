/** The sample report in `docs/testing-a-server.md` is what the suite prints, and its workflow is valid. */
import { readFileSync, writeFileSync } from 'node:fs'
import { spawnSync } from 'node:child_process'
import { createRequire } from 'node:module'
import { join } from 'node:path'
import test from 'ava'
import { parse } from 'yaml'
import { conformArguments } from '../support/conform-cases.js'
import { temporaryFolder } from '../support/folders.js'
import { onPosix } from '../support/skips.js'
import { ErrorCode } from '../../spec/vocabulary/index.js'
import { runConform } from '../conform/suite/run-conform.js'
import { startFaultyServer } from '../support/faulty-server.js'

/** Removes what differs in each run: addresses, zxids, sessions, seconds. The untested cases change with the spec. */
const steady = (text: string): string =>
  text
    .replaceAll(/127\.0\.0\.1:\d+/g, 'HOST:PORT')
    .replace(/edition \d+/, 'edition N')
    .replaceAll(/0x[0-9a-f]+/g, '0x…')
    .replaceAll(/ +\d+(?= {2}[A-Za-z])|(?<=\()\d+ cases?/g, ' N')
    .replaceAll(/[\d.]+ s$/gm, 'N s')

test('the sample report is real output', async (t) => {
  const page = readFileSync('docs/testing-a-server.md', 'utf8')
  const [, shown] = /```text\n(not conformant: delete returns .*?)```/s.exec(page)!
  const server = await startFaultyServer({
    alter: (frame, op) => {
      if (op === 'delete' && frame.readInt32BE(12) === ErrorCode.BadVersion)
        frame.writeInt32BE(ErrorCode.NoNode, 12)
    },
  })
  t.teardown(() => server.stop())
  const { text } = await runConform(String(server.port), '--only', 'TREE-49')
  t.is(steady(text), steady(shown!))
})

const workflow = readFileSync('docs/examples/apache-zookeeper.yml', 'utf8')

test('GitHub Actions accepts the guide’s job and the workflow for Apache’s repository, which run the command of a clone', (t) => {
  const { validateWorkflow } = createRequire(import.meta.url)('@action-validator/core') as {
    validateWorkflow(text: string): { readonly errors: readonly unknown[] }
  }
  const [, job] = /```yaml\n(.*?)```/s.exec(readFileSync('docs/testing-a-server.md', 'utf8'))!
  const { bin } = JSON.parse(readFileSync('package.json', 'utf8')) as { bin: { zoospec: string } }
  for (const text of [job!, workflow]) {
    t.deepEqual(validateWorkflow(text).errors, [])
    t.true(text.includes(`node zoospec/${bin.zoospec} conform`))
  }
})

onPosix(test)('the workflow takes a baseline of the base, and tests the change against it', (t) => {
  const { jobs } = parse(workflow) as { jobs: { conformance: { steps: { run?: string }[] } } }
  const cwd = temporaryFolder(t)
  for (const name of ['mvn', 'npm']) writeFileSync(join(cwd, name), '#!/bin/sh\n', { mode: 0o755 })
  writeFileSync(join(cwd, 'node'), '#!/bin/sh\nshift 2; printf "%s\\n" "$@"; exit 1\n', { mode: 0o755 })
  const env = { ...process.env, PATH: `${cwd}:${process.env['PATH']}` }
  const scripts = jobs.conformance.steps.flatMap(({ run }) => run ?? [])
  const ran = scripts.map((script) => spawnSync('sh', ['-ec', script], { cwd, env, encoding: 'utf8' }))
  t.deepEqual(ran.map(({ status }) => status), [0, 0, 1, 1])
  const printed = ran.slice(-2).map(({ stdout }) => stdout)
  const [base, change] = printed.map((text) => conformArguments(text.trimEnd().split('\n')))
  t.regex(base!.flags.launch!, /\/base\/zookeeper-server\/target\/classes:/)
  t.regex(change!.flags.launch!, /\/change\/zookeeper-server\/target\/classes:/)
  t.like(base!.flags, { update: true, baseline: ['baseline.txt'] })
  t.deepEqual(change!.flags.baseline, ['baseline.txt'])
})

test('the workflow waives no bug that 3.9.6 has fixed', (t) => {
  t.notRegex(readFileSync(/--waive (\S+)/.exec(workflow)![1]!, 'utf8'), /ZOOKEEPER-(2332|4394|4643|4646)|^include/m)
})

onPosix(test)('the wrapper of docs/conform.md passes the settings of {config} to a server', (t) => {
  const place = temporaryFolder(t)
  const [, wrapper] = /```sh\n(#!\/bin\/sh\n.*?)```/s.exec(readFileSync('docs/conform.md', 'utf8'))!
  const members = ['server.1=127.0.0.1:3001:3002', 'server.2=127.0.0.1:3003:3004']
  writeFileSync(join(place, 'zoo.cfg'), [`dataDir=${place}`, 'clientPort=2181', 'tickTime=200', ...members].join('\n'))
  writeFileSync(join(place, 'myid'), '2\n')
  writeFileSync(join(place, 'my-raft-server'), '#!/bin/sh\necho "$@"\n', { mode: 0o755 })
  const env = { ...process.env, PATH: `${place}:${process.env['PATH']}` }
  const { stdout } = spawnSync('sh', ['-c', wrapper!, 'my-server', join(place, 'zoo.cfg')], { env, encoding: 'utf8' })
  t.is(stdout, `--dir ${place} --port 2181 --tick 200 --id 2 --peers 1=127.0.0.1:3001:3002,2=127.0.0.1:3003:3004\n`)
})
