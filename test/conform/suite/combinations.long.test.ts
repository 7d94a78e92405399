/** Combinations on launched servers: zoospec's passes on every route and from every origin, and its mutants fail. */
// runner: alone
import test from 'ava'
import { execCommand } from '../../../src/base/io/server-process.js'
import { conformArguments } from '../../support/conform-cases.js'
import { runOnTarget, withLaunched } from '../../../src/conform/suite/run/index.js'
import type { Case } from '../../../src/conform/suite/case.js'
import { dimensions } from '../../../src/conform/suite/combinations/dimensions.js'
import { pairsOf } from '../../../src/conform/suite/report/pair-coverage.js'
import type { Result } from '../../../src/conform/suite/result.js'
import { combinationMutants } from '../../../tools/mutants/list/combinations.js'
import { cliPath } from '../../support/cli.js'
import { sampleOf } from '../../support/runs.js'
import { atNight, rotate } from '../../support/skips.js'
import { mutatedServer } from '../mutated-server.js'

const serve = execCommand(process.execPath, cliPath, 'serve', '{config}')

async function run(
  command: string,
  servers: number,
  choose: (all: readonly Case[]) => readonly Case[],
  milliseconds = 0,
) {
  const parsed = conformArguments([
    '--launch',
    command,
    '--servers',
    `${servers}`,
    '--only',
    'combination',
    '--reply-timeout',
    '20',
  ])
  const chosen = { ...parsed, cases: choose(parsed.cases), random: { seed: 1, milliseconds } }
  const { results } = await withLaunched(chosen, command, undefined, (launched) =>
    runOnTarget(launched, { ended() {} }),
  )
  return results
}

const having = (all: readonly Case[], ...values: readonly string[]) =>
  all.filter(({ name }) => values.every((value) => name.includes(value)))

const failures = (results: readonly Result[]) =>
  results.flatMap(({ case: { name }, outcome, why, deviation }) =>
    outcome === 'passed' ? [] : `${name}: ${why ?? deviation!.why}`,
  )

for (const [declare, origin] of rotate(test.serial, dimensions.origin, 3))
  declare(
    `SERVICE-22: an ensemble with an observer passes the combinations with origin=${origin}`,
    async (t) => {
      t.timeout(600_000)
      const results = await run(serve, 3, (all) => sampleOf(having(all, `origin=${origin}`), 10))
      t.true(results.length >= 5)
      t.deepEqual(failures(results), [])
    },
  )

for (const [declare, mutant] of rotate(test.serial, combinationMutants, 3))
  declare(
    `${mutant.rules[0]}: the combinations with ${mutant.pair.join(' and ')} find ${mutant.id}`,
    async (t) => {
      t.timeout(600_000)
      const hasPair = ({ combination }: Case) => pairsOf(combination!).includes(mutant.pair.join(' × '))
      const results = await run(await mutatedServer(t, mutant), mutant.servers, (all) => all.filter(hasPair))
      t.true(
        results.some(({ deviation }) => deviation?.rule === mutant.rules[0]),
        JSON.stringify(results.map(({ deviation }) => deviation)),
      )
    },
  )

test.serial(
  'a server without observers and local sessions skips those routes, and runs the others',
  async (t) => {
    t.timeout(600_000)
    const limited = `grep -q observer {config} && exit 1; grep -v localSessions {config} > {dir}/own.cfg; ${serve.replace('{config}', '{dir}/own.cfg')}`
    const results = await run(limited, 3, (all) =>
      ['follower', 'observer', 'local at the leader'].map(
        (route) => having(all, `number=one, route=${route}, origin=memory`, 'end=close')[0]!,
      ),
    )
    t.deepEqual(
      results.map(({ outcome, why }) => why ?? outcome),
      [
        'passed',
        'no server answers srvr with "Mode: observer"',
        'the server ignores localSessionsEnabled in zoo.cfg',
      ],
    )
  },
)

atNight(test.serial)('an observer that runs without serving fails its combinations', async (t) => {
  t.timeout(600_000)
  const hanging = `grep -q peerType=observer {config} && exec sleep 600; ${serve}`
  const results = await run(hanging, 3, (all) =>
    ['follower', 'observer'].map((route) => having(all, `number=one, route=${route}, origin=memory`)[0]!),
  )
  t.deepEqual(
    results.map(({ outcome }) => outcome),
    ['passed', 'failed'],
  )
})

test.serial('--minutes continues with random programs, and then with triples', async (t) => {
  t.timeout(600_000)
  const results = await run(
    serve,
    1,
    (all) => having(all, 'number=one', 'origin=memory', 'end=close').slice(0, 1),
    2000,
  )
  t.deepEqual(failures(results), [])
  t.regex(results[1]!.case.name, /random programs? of seed 1/)
  t.regex(results[2]!.case.name, /^combination \d+ of seed 1 \(/)
})
