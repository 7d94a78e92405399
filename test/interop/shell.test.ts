/** One script prints the same in Apache's zkCli.sh and in `zoospec shell`, against Apache's server. */
import test from 'ava'
import { cliPath } from '../support/cli.js'
import { ifInstalled } from '../support/skips.js'
import { isApacheInstalled, startApache } from './apache.js'
import { run, zkCli } from './stock.js'

/** It removes its znodes at the end, so that both programs can use one server. */
const script = `
create /s one
create /s again
create /s/empty
create /missing/child x
create -e /s/e "two words"
create /s/e/child x
create -s /s/job- a
create -e -s /s/job- b
create -c /s/box
create /s/box/1 'single quotes'
ls /s
ls -s /s/box
ls -R /s
ls /missing
ls relative
get /s/
get /s/empty
get -s /s/e
get /missing
get -w /s
set /s two
set -s -v 1 /s three
set -v 7 /s four
stat /s
stat -w /s/later
ls -w /s
create /s/later x
addWatch /s/box
set /s/box/1 changed
addWatch -m PERSISTENT /s/empty
create /s/empty/1 x
delete /s
delete -v 3 /s/later
delete -v 0 /s/later
delete /s/later
getAcl /s
create /s/private x digest:ann:7RJfAeIvrl4zdj6sS2fXrQHDvHM=:cdrwa
get /s/private
addauth digest ann:secret
get /s/private
setAcl /s/private auth::cdra,ip:10.0.0.0/8:r
getAcl -s /s/private
set /s/private y
setAcl -v 5 /s/private world:anyone:r
setAcl /s/private nonsense:x:r
setAcl -R /s/box world:anyone:cdr
getAcl /s/box/1
sync /s
deleteall /missing
deleteall /s
ls /
`
  .trim()
  .split('\n')

/** The lines of a run, without what differs between any two runs. zkCli.sh prints events from another thread, so they are listed apart. */
async function runScript(command: readonly string[]) {
  // One pipe for both streams keeps results and errors in their order.
  const { output } = await run('sh', ['-c', 'exec "$@" 2>&1', 'sh', ...command], [...script, 'quit'])
  const lines = output
    .split('\n')
    .filter((line) => !/^($|Connecting to|Welcome to|JLine|WATCHER::|SLF4J|.* type:None )/.test(line))
    .map((line) =>
      line.replace(/ 0x(?!0$)\w+$/, ' ID').replace(/\w{3} \w{3} \d\d [\d:]{8} \S+ \d{4}$/, 'TIME'),
    )
  const isEvent = (line: string) => line.startsWith('WatchedEvent')
  return { results: lines.filter((line) => !isEvent(line)), events: lines.filter(isEvent).sort() }
}

const withApache = ifInstalled(zkCli !== undefined && isApacheInstalled, 'zookeeper', test)

withApache('a script with errors and watches prints the same in zkCli.sh and in zoospec shell', async (t) => {
  t.timeout(180_000)
  const server = await startApache()
  t.teardown(() => server.stop())
  const address = `127.0.0.1:${server.port}`
  const expected = await runScript([zkCli!, '-server', address])
  t.true(expected.results.includes('Node not empty: /s') && expected.events.length >= 5)
  t.deepEqual(await runScript([process.execPath, cliPath, 'shell', address]), expected)
})
