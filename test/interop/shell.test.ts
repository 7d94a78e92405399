/** Scripts print the same, and leave the same trees, in Apache's zkCli.sh and in `zoospec shell`, against Apache's server. */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import test, { type ExecutionContext } from 'ava'
import { freePorts } from '../../src/base/io/free-ports.js'
import { Random } from '../../src/base/random/random.js'
import { type Client, connect } from '../../src/client/io/connect.js'
import { apacheJars } from '../../tools/install/apache-releases.js'
import { cliPath } from '../support/cli.js'
import { temporaryFolder } from '../support/folders.js'
import { seed } from '../support/runs.js'
import { ifInstalled } from '../support/skips.js'
import { canRun, java, startApache } from './apache.js'
import { everyCommand, generateScript, reconfiguration } from './shell-scripts.js'
import { run } from './stock.js'

const release = '3.9.6'
const withApache = ifInstalled(canRun(release), 'zookeeper', test.serial)
/** What zkCli.sh runs. */
const zkCli = [
  ...[java, '-XX:+UseSerialGC', '-XX:TieredStopAtLevel=1', '-Dfile.encoding=UTF-8'],
  '--sun-misc-unsafe-memory-access=allow', // or Java warns about Netty
  ...['-cp', apacheJars(release).join(':'), 'org.apache.zookeeper.ZooKeeperMain'],
]
const shell = [process.execPath, cliPath, 'shell', '--timeout', '60']
const superUser = { scheme: 'digest', credentials: 'ann:secret' }
const options = [
  '-Dzookeeper.DigestAuthenticationProvider.superDigest=ann:7RJfAeIvrl4zdj6sS2fXrQHDvHM=',
  '-Dzookeeper.extendedTypesEnabled=true',
]

/** Apart from the first, these are the differences in wording that docs/shell.md lists. */
const rewordings: readonly (readonly [RegExp, string])[] = [
  [/^(Connecting to|Welcome to|JLine|WATCHER::|SLF4J|.* type:None ).*/, ''],
  [/^(WatchedEvent .*) zxid: .*/, '$1'],
  [/^(Failed to delete some node\(s\) in the subtree!).*/, '$1'],
  [
    /^((version No is not valid|Arguments are not valid|Insufficient permission) :) (\/zookeeper\/config)?$/,
    '$1',
  ],
]

/** The lines of a run, without what differs between any two runs. zkCli.sh prints events from another thread, so they are listed apart. */
async function runScript(program: readonly string[], port: number, script: readonly string[]) {
  // One pipe for both streams keeps results and errors in their order.
  const command = [...program, '-server', `127.0.0.1:${port}`, '-timeout', '40000', '-waitforconnection']
  const { output } = await run('sh', ['-c', 'exec "$@" 2>&1', 'sh', ...command], [...script, 'quit'])
  const lines = output
    .split('\n')
    .map((line) => rewordings.reduce((text, [pattern, same]) => text.replace(pattern, same), line))
    .map((line) =>
      line
        .replace(/ 0x(?!0$)\w+$/, ' ID')
        .replace(/\b1000000[\da-f]{2}\b/, 'VERSION')
        .replace(/\w{3} \w{3} \d\d [\d:]{8} \S+ \d{4}$/, 'TIME'),
    )
    .map((line) => line.replace(/(?<=^VERSION ).*/, (addresses) => addresses.split(',').sort().join()))
    .filter((line) => line !== '')
  const isEvent = (line: string) => line.startsWith('WatchedEvent')
  return { results: lines.filter((line) => !isEvent(line)), events: lines.filter(isEvent).sort() }
}

async function readTree(client: Client, path: string): Promise<object[]> {
  const [{ data, stat }, { acl }, { children }] = await Promise.all([
    client.getData(path),
    client.getACL(path),
    client.getChildren(path),
  ])
  const below = await Promise.all(
    children.map((name) => readTree(client, `${path === '/' ? '' : path}/${name}`)),
  )
  return [
    { path, data: data.toString('hex'), acl, versions: [stat.version, stat.aversion, stat.cversion] },
    ...below.flat(),
  ]
}

/** Runs a script on a new server. */
async function play(program: readonly string[], script: readonly string[]) {
  const server = await startApache(undefined, ['forceSync=no'], options, release)
  try {
    const printed = await runScript(program, server.port, script)
    await using client = await connect(`127.0.0.1:${server.port}`, { auth: [superUser] })
    return { ...printed, tree: await readTree(client, '/') }
  } finally {
    await server.stop()
  }
}

withApache('every command prints the same in both programs, and leaves the same tree', async (t) => {
  t.timeout(300_000)
  const expected = await play(zkCli, everyCommand)
  t.true(expected.results.includes('Node not empty: /s') && expected.events.length >= 5)
  t.deepEqual(await play(shell, everyCommand), expected)
})

withApache('generated scripts with failing commands leave the same trees and ACLs', async (t) => {
  t.timeout(300_000)
  const random = new Random(seed)
  const script = Array.from({ length: 100 }, (_, at) => generateScript(random, `/r${at}`)).flat()
  const [expected, actual] = [await play(zkCli, script), await play(shell, script)]
  for (const error of ['Failed to delete', 'Insufficient permission', 'version No', 'The ACL of all other'])
    t.true(
      actual.results.some((line) => line.startsWith(error)),
      error,
    )
  t.deepEqual(actual.tree, expected.tree)
})

async function startMember(t: ExecutionContext) {
  const folder = temporaryFolder(t)
  const [quorum, election, ...others] = await freePorts(5)
  writeFileSync(join(folder, 'myid'), '1')
  const own = `server.1=127.0.0.1:${quorum}:${election}`
  const server = await startApache(
    folder,
    [own, 'standaloneEnabled=false', 'reconfigEnabled=true', 'initLimit=10', 'syncLimit=5'],
    options,
    release,
  )
  t.teardown(() => server.stop())
  const [voter, file] = [`${own};127.0.0.1:${server.port}`, join(folder, 'members.cfg')]
  writeFileSync(file, `# the members\n${voter}\n`)
  const observer = `server.2=127.0.0.1:${others[0]}:${others[1]}:observer;127.0.0.1:${others[2]}`
  return { port: server.port, script: reconfiguration(voter, observer, file) }
}

withApache('config and reconfig print the same in both programs', async (t) => {
  t.timeout(300_000)
  const { port, script } = await startMember(t)
  // The first run gives the list the form in which the others find it.
  await runScript(shell, port, script)
  const expected = await runScript(zkCli, port, script)
  t.is(expected.results.filter((line) => line === 'Committed new configuration:').length, 4)
  t.deepEqual(await runScript(shell, port, script), expected)
})

withApache('the scripts use every command that zkCli.sh lists, except version', async (t) => {
  t.timeout(300_000)
  const server = await startApache(undefined, [], [], release)
  t.teardown(() => server.stop())
  const { results } = await runScript(zkCli, server.port, ['help', 'version'])
  const listed = results.flatMap((line) => /^\t(\w+)/.exec(line)?.[1] ?? [])
  const used = new Set(
    [...everyCommand, ...reconfiguration('', '', ''), 'quit'].map((line) => line.split(' ')[0]),
  )
  t.deepEqual([listed.length, listed.filter((name) => !used.has(name))], [28, ['version']])
  t.regex(results.at(-1)!, /^ZooKeeper CLI version: 3\.9\./)
  t.regex((await runScript(shell, server.port, ['version'])).results[0]!, /zkCli\.sh 3\.9$/)
})
