/** The page on simulations shows a replay on servers as it is printed, but for what it leaves out. */
// runner: alone
import { spawnSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import test from 'ava'

test('docs/simulation.md: the replay prints what the page says', (t) => {
  const page = readFileSync('docs/simulation.md', 'utf8')
  const [, command = '', shown = ''] = /^```console\n\$ npx zoospec (.*)\n([^]*?)^```$/m.exec(page) ?? []
  const { status, stdout, stderr } = spawnSync(
    process.execPath,
    ['dist/src/cli/main.js', ...command.split(' ')],
    { encoding: 'utf8' },
  )
  t.is(status, 0, stderr)
  const [start = '', end = ''] = shown.split('…\n')
  t.true(start.length > 0 && end.length > 0)
  t.is(stdout.slice(0, start.length), start)
  t.is(stdout.slice(-end.length), end)
})
