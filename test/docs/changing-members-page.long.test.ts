/** The verdicts of spec/reconfiguration/README.md are those of the checker. */
// runner: computes
import { readFileSync } from 'node:fs'
import test from 'ava'
import { shipped, verdictOf } from '../support/procedures.js'
import { isNight } from '../support/runs.js'

const rules: Readonly<Record<string, string>> = {
  'loses writes': 'BROADCAST-71',
  'two ensembles': 'RECONFIGURATION-82',
  'stops for good': 'RECONFIGURATION-85',
}

const text = readFileSync('spec/reconfiguration/README.md', 'utf8')
const rows = [...text.matchAll(/^\| \[(\S+)\]\(\S+\) \| (.*?) \| (\d*) ?\|.*\| (.*) \|$/gm)]

test('the table has at least eight procedures', (t) => t.true(rows.length >= 8))

/** With zoospec's servers, these have hundreds of thousands of states. */
const large = ['three-to-five-at-once', 'three-to-five-by-kubernetes']

for (const [, name = '', , , ours = ''] of rows.filter(([, each]) => isNight || !large.includes(each!)))
  test.serial(`${name} with zoospec's servers: ${ours}`, async (t) => {
    t.timeout(600_000)
    t.is((await verdictOf(shipped(name), { zoospec: true }))[0], ours === 'safe' ? 'holds' : rules[ours]!)
  })

for (const [, name = '', result = '', steps = ''] of rows)
  test.serial(`${name}: ${result}`, async (t) => {
    t.timeout(600_000)
    const rule = rules[result]
    t.deepEqual(await verdictOf(shipped(name)), rule === undefined ? ['holds', 0] : [rule, Number(steps)])
    if (result === 'safe, even with a crash')
      t.is((await verdictOf(shipped(name), { crashes: 1 }))[0], 'holds')
    else if (rule === undefined) t.is(result, 'safe without a crash')
  })
