/** The syntax of start scripts is read as in bash, or the server refuses it and shows how bash can load it. */
import { spawnSync } from 'node:child_process'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import test from 'ava'
import * as fc from 'fast-check'
import { readAssignments } from '../../src/server/config/environment/shell-assignments.js'
import { runCli } from '../support/cli.js'
import { temporaryFolder } from '../support/folders.js'
import { seed } from '../support/runs.js'
import { onPosix } from '../support/skips.js'

const names = ['A', 'AB', 'B', 'JVMFLAGS']
const environment = { B: 'given $A *' }

/** The variables after a script; undefined if it is refused. */
function valuesAfter(script: string): readonly string[] | undefined {
  const read = readAssignments(script, environment)
  if ('unknownLine' in read) return undefined
  const values = new Map([
    ...Object.entries(environment),
    ...read.assignments.map(({ name, value }) => [name, value] as const),
  ])
  return names.map((name) => values.get(name) ?? '')
}

const joined = (piece: fc.Arbitrary<string>, maxLength: number) =>
  fc.array(piece, { maxLength }).map((all) => all.join(''))
const name = fc.constantFrom(...names)
const variable = name.chain((each) => fc.constantFrom(`$${each}`, `\${${each}}`))
const plain = fc.constantFrom('x', 'B', '-Dk=v', '/p/*', '1,2:3', '@%+')
const inQuotes = fc.constantFrom(
  ' ',
  '\n',
  '#',
  ';',
  '~',
  '{a,b}',
  'é',
  '\r',
  '!',
  '\\\n',
  '\\\\',
  '\\$',
  '\\n',
  '\\"',
)
const word = joined(
  fc.oneof(
    plain,
    variable,
    joined(fc.oneof(plain, variable, inQuotes, fc.constantFrom("'", '$A\\\nB')), 4).map(
      (text) => `"${text}"`,
    ),
    joined(fc.oneof(plain, variable, inQuotes, fc.constantFrom('"', '\\', '`')), 4).map(
      (text) => `'${text}'`,
    ),
  ),
  3,
)
const statement = fc.oneof(
  {
    weight: 6,
    arbitrary: fc
      .tuple(fc.constantFrom('', '  ', 'export '), name, fc.constant('='), word)
      .map((all) => all.join('')),
  },
  { weight: 1, arbitrary: name.map((each) => `export ${each} B`) },
)
const ending = fc.constantFrom('\n', '\n\n', ' # it\'s "A=1" \\\n', '; ', '\t\n# B=2\n')
const plainScript = joined(
  fc.tuple(statement, ending).map((all) => all.join('')),
  4,
)
/** None of these can make bash run a program: the test has no PATH. */
const slip = fc.constantFrom(
  ...'\\"\'`$#;&|(){}[]~=*?! \t\n\r\0'.split(''),
  '$(',
  '${A:-',
  '+=',
  '\\\n',
  'export ',
  '\uFEFF',
)
const script = fc
  .tuple(plainScript, fc.array(fc.tuple(fc.nat(), slip), { maxLength: 2 }))
  .map(([text, slips]) =>
    slips.reduce(
      (all, [place, slip]) =>
        all.slice(0, place % (all.length + 1)) + slip + all.slice(place % (all.length + 1)),
      text,
    ),
  )

onPosix(test)('every script that is accepted leaves the same variables as in bash', async (t) => {
  const folder = temporaryFolder(t)
  const accepted = (await fc.sample(script, { seed, numRuns: 2000 })).filter(
    (text) => valuesAfter(text) !== undefined,
  )
  t.true(accepted.length > 500, `only ${accepted.length} scripts were accepted`)
  // One shell runs all scripts, because starting one for each would take seconds.
  const steps = accepted.map((text, at) => {
    writeFileSync(join(folder, `${at}.sh`), text)
    return `(. ./${at}.sh; printf '%s\\0' ${names.map((each) => `"$${each}"`).join(' ')})`
  })
  const input = ['PATH=', ...steps].join('\n')
  const { stdout, stderr } = spawnSync('bash', ['--norc'], {
    input,
    cwd: folder,
    env: environment,
    encoding: 'utf8',
  })
  const values = stdout.split('\0')
  for (const [at, text] of accepted.entries())
    t.deepEqual(
      valuesAfter(text),
      values.slice(at * names.length, (at + 1) * names.length),
      JSON.stringify(text),
    )
  t.is(stderr, '')
})

onPosix(test)('a variable that bash sets itself is never taken for empty', (t) => {
  const own = spawnSync('bash', ['--norc', '-c', 'compgen -v'], { env: {}, encoding: 'utf8' })
    .stdout.trim()
    .split('\n')
  t.true(own.includes('HOSTNAME'))
  for (const name of own) t.deepEqual(readAssignments(`A=$${name}`, {}), { unknownLine: 1 }, name)
})

test('the assignments that people write are understood', (t) => {
  for (const text of [
    'export JVMFLAGS="-Xmx1g -Da=b"',
    `#!/bin/sh\nJVMFLAGS='-Xmx1g -Da=b' # why\nexport JVMFLAGS\n`,
    'A=-Xmx1g; export JVMFLAGS="${JVMFLAGS}$A \\\n-Da=b"',
  ])
    t.is(valuesAfter(text)?.at(-1), '-Xmx1g -Da=b', text)
})

test('anything else is refused with its line', (t) => {
  for (const text of [
    ...[
      'ulimit -n 9',
      '. /etc/default/more',
      'if a; then A=1; fi',
      '[ -f /x ] && A=1',
      'f() { A=1; }',
      'unset A',
    ],
    ...[
      'A=$(cat x)',
      'A="`cat x`"',
      'A=${B:-1}',
      'A=$1',
      'A=~/x',
      'A+=1',
      'A=(1 2)',
      'A=1 B=2',
      'A=1 &',
      'A=1\r',
    ],
    ...['A=-Xmx1g -Da=b', 'export A=“1”', 'A="1', 'A=$ZOOBINDIR', 'IFS=,', 'A="\uFFFD"'],
  ])
    t.deepEqual(readAssignments(`B="1\n2"\n${text}\n`, {}), { unknownLine: 3 }, text)
})

// Without a JAAS file, this restriction ends the check with an error that shows where it came from.
const demand = '-Dzookeeper.sessionRequireClientSASLAuth=true'

onPosix(test)('the command of a refusal lets bash load the scripts, and keeps their restrictions', (t) => {
  for (const files of [
    {
      'java.env': `set -u +a; [ -d / ] && . "$ZOOCFGDIR/more"`,
      more: `readonly SERVER_JVMFLAGS="-Xmx1g ${demand}"`,
    },
    { 'zookeeper-env.sh': `JVMFLAGS=("-Xmx1g ${demand}")` },
    { environment: `JAVA_OPTS=$(echo -Xmx1g ${demand})`, 'java.env': 'JAVA_OPTS=-Xmx2g' },
  ]) {
    const folder = temporaryFolder(t)
    for (const [name, text] of Object.entries({ 'zoo.cfg': 'dataDir=/d', ...files }))
      writeFileSync(join(folder, name), text)
    const { status, stdout } = runCli(['configuration', join(folder, 'zoo.cfg')])
    t.is(status, 1)
    const [, command] = /:1: only a shell can evaluate this line.*: (bash -c [^"\n]*)\n/.exec(stdout) ?? []
    const loaded = () => spawnSync('sh', ['-c', command!], { encoding: 'utf8' }).stdout
    t.regex(loaded(), /sessionRequireClientSASLAuth demands SASL/, stdout)
    if ('java.env' in files) continue
    writeFileSync(join(folder, 'java.env'), 'ulimit -n 9')
    t.regex(loaded(), /java\.env:1: only a shell/)
  }
})
