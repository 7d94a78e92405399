/** The command of `docs/known-bugs.md` reproduces each known bug. The gate runs a sample of the small ones. */
import { execFile } from 'node:child_process'
import { readFileSync } from 'node:fs'
import test from 'ava'
import { readCounterexampleFile } from '../../src/check/io/counterexample-files.js'
import { knownBugs, readStateCounts } from '../../tools/check/known-bugs.js'
import { cliPath } from '../support/cli.js'
import { atNight, rotate } from '../support/skips.js'

const page = readFileSync('docs/known-bugs.md', 'utf8')
const command = /^npx zoospec (.*?) +# finds the bug/m.exec(page)![1]!

const small = knownBugs().filter((id) => readStateCounts()[id]! < 20_000)
const large = knownBugs().filter((id) => !small.includes(id))

function reproduce(id: string): Promise<{ code: unknown; stdout: string; stderr: string }> {
  const args = [cliPath, ...command.replace('NAME', id).split(' ')]
  return new Promise((resolve) => {
    execFile(process.execPath, args, (error, stdout, stderr) => resolve({ code: error?.code, stdout, stderr }))
  })
}

for (const [declare, id] of [...rotate(test.serial, small, 20), ...large.map((each) => [atNight(test.serial), each] as const)])
  declare(`${id}: the documented command reports its violation, and no model fails`, async (t) => {
    t.timeout(900_000)
    const { rule } = readCounterexampleFile(`docs/bugs/${id}.txt`).violation
    const { code, stdout, stderr } = await reproduce(id)
    t.is(code, 1, stderr)
    t.regex(stdout, new RegExp(`^verdict on ${id}: violated(, ${rule}:|\n  upgrade: .*\n  details: .*\\(${rule} in )`, 'm'))
    t.notRegex(stdout, /^failed/m)
  })
