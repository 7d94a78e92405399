/** The files for deployment that docs/running.md offers work. */
// runner: large
import { type ChildProcess, spawn, spawnSync } from 'node:child_process'
import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import test, { type ExecutionContext } from 'ava'
import { Pod } from 'kubernetes-models/v1'
import type { IPodSpec } from 'kubernetes-models/v1/PodSpec'
import { parse } from 'yaml'
import { freePort, freePorts } from '../../src/base/io/free-ports.js'
import { temporaryFolder } from '../support/folders.js'
import { ifInstalled, onPosix } from '../support/skips.js'

const example = (name: string): string => readFileSync(`docs/examples/${name}`, 'utf8')

/** Runs a program of this repository with the words that follow `node`. */
const node = (args: readonly string[]) => spawnSync(process.execPath, args, { encoding: 'utf8' })

const analyze = '/usr/bin/systemd-analyze'
const unitTest = ifInstalled(existsSync(analyze), 'systemd', test)

unitTest('systemd accepts the unit', (t) => {
  const file = join(temporaryFolder(t), 'zoospec.service')
  const program = /ExecStart=(\S+) (\S+)/.exec(example('zoospec.service'))!
  t.true(existsSync(program[2]!.replace('/opt/zoospec', '.')))
  writeFileSync(file, example('zoospec.service').replace(program[1]!, process.execPath))
  const { status, stderr } = spawnSync(analyze, ['verify', '--man=no', file], { encoding: 'utf8' })
  t.is(stderr.split('\n').filter((line) => line.includes('zoospec')).join('\n'), '')
  t.is(status, 0)
  // From 0, without any exposure, to 10. The threshold is in tenths.
  const security = ['security', '--offline=true', '--threshold=45', file]
  const validated = spawnSync(analyze, security, { encoding: 'utf8' })
  t.is(validated.status, 0, validated.stdout.split('\n').at(-2))
})

test('Kubernetes accepts the probes, which ask whether the server is alive, and for readiness whether it serves', (t) => {
  const pod = { spec: parse(example('kubernetes-probes.yaml')) as IPodSpec }
  for (const container of pod.spec.containers) container.image = 'zoospec'
  t.notThrows(() => new Pod(pod).validate())
  t.throws(() => new Pod({ spec: { ...pod.spec, terminationGracePeriodSeconds: 'long' as never } }).validate())
  const [{ startupProbe, livenessProbe, readinessProbe } = {} as never] = pod.spec.containers
  const [, ...healthcheck] = instruction('HEALTHCHECK')
  t.deepEqual(startupProbe!.exec!.command, ['node', ...healthcheck])
  t.deepEqual(livenessProbe!.exec!.command, ['node', ...healthcheck])
  t.deepEqual(readinessProbe!.exec!.command, ['node', ...healthcheck.slice(0, -1)])
})

/** The words of an instruction in the Dockerfile. */
const instruction = (name: string) =>
  JSON.parse(new RegExp(`^${name} (?:--start-period=\\S+ )?(?:CMD )?(\\[.*\\])$`, 'm').exec(example('zoospec.Dockerfile'))![1]!) as string[]

async function exitCode(args: readonly string[], wanted: number): Promise<number | null> {
  for (let tries = 0; ; tries++) {
    const { status } = node(args)
    if (status === wanted || tries === 50) return status
    await sleep(50)
  }
}

function serve(t: ExecutionContext, variables: Readonly<Record<string, string>>): ChildProcess {
  const [, ...words] = instruction('ENTRYPOINT')
  const env = { PATH: process.env['PATH'], ZOO_ADMINSERVER_ENABLED: 'false', ...variables }
  const server = spawn(process.execPath, words, { stdio: 'ignore', env })
  t.teardown(() => server.kill('SIGKILL'))
  return server
}

onPosix(test)('the commands of the Dockerfile start a server and find it healthy', async (t) => {
  const folder = temporaryFolder(t)
  const port = await freePort()
  const variables = [...example('zoospec.Dockerfile').matchAll(/(ZOO_\w+)=(\S+)/g)]
  const server = serve(t, {
    ...Object.fromEntries(variables.map(([, name, path]) => [name!, join(folder, path!)])),
    ZOO_CFG_EXTRA: `clientPort=${port} clientPortAddress=127.0.0.1`,
  })
  const [, ...healthcheck] = instruction('HEALTHCHECK')
  t.is(await exitCode([...healthcheck, String(port)], 0), 0)
  t.true(existsSync(join(folder, 'data/version-2')))
  t.true(existsSync(join(folder, 'datalog/version-2')))
  const ended = new Promise((done) => server.once('exit', done))
  server.kill('SIGTERM')
  t.is(await ended, 0, 'the exit code of the page')
  t.is(node([...healthcheck, String(port)]).status, 2)
})

test('a member without a quorum is alive and not ready', async (t) => {
  const [client, ...ports] = await freePorts(5)
  const [quorum, election, otherQuorum, otherElection] = ports
  serve(t, {
    // The variable becomes a value of zoo.cfg, where a backslash is an escape.
    ZOO_DATA_DIR: temporaryFolder(t).replaceAll('\\', '/'),
    ZOO_MY_ID: '1',
    ZOO_SERVERS: `server.1=127.0.0.1:${quorum}:${election};127.0.0.1:${client} server.2=127.0.0.1:${otherQuorum}:${otherElection};1`,
  })
  const status = [resolve('dist/src/cli/main.js'), 'status', String(client)]
  t.is(await exitCode([...status, '--alive'], 0), 0)
  const { status: code, stdout } = node(status)
  t.is(code, 1)
  t.is(stdout, 'no quorum\n')
})
