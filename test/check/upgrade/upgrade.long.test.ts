/** `zoospec check --upgrade`: each verdict, each model, and what it must not accuse. */
// runner: alone
import { readdirSync, readFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import test, { type ExecutionContext } from 'ava'
import { engine } from '../../../src/check/io/engine.js'
import { exploreSpace } from '../../../src/check/io/explore-space.js'
import { spaceOf } from '../../../src/check/io/requested-space.js'
import { walk } from '../../../src/check/io/walk-space.js'
import { defaultsOf } from '../../../src/check/model/model-options.js'
import { builtInModels } from '../../../src/check/models/built-in-models.js'
import { checkWith } from '../../../src/cli/check/check-command.js'
import { replayWith } from '../../../src/cli/replay/replay-command.js'
import { exampleFile } from '../../support/example-variant.js'
import { temporaryFile } from '../../support/folders.js'
import { kept } from '../../support/output.js'
import { changes } from './changes.js'

const source = JSON.stringify(new URL('./changes.js', import.meta.url).href)
const fileOf = (t: ExecutionContext, name: string, more = '') =>
  temporaryFile(
    t,
    'change.mjs',
    `import { changes } from ${source}\nexport const variant = { ...changes.${name}, ${more} }\n`,
  )

async function run(file: string, ...flags: string[]) {
  const output = kept()
  const args = ['--variant', file, '--workers', '1', '--no-beyond', ...flags]
  const code = await checkWith(engine, args, output, new AbortController().signal)
  return { code, text: output.text().replaceAll(/\s+/g, ' ') }
}

const calm = ['--crashes', '0', '--epochs', '1']
const verdicts: readonly (readonly [keyof typeof changes, number, RegExp, ...string[]])[] = [
  [
    'hintInBroadcast',
    0,
    /Bytes and file formats aren't modelled.*upgrade: any order.* details: .*also after a rollback/,
  ],
  ['secondRelease', 0, /upgrade: any order/],
  ['ownInvariant', 0, /not judged MARK-1 .*upgrade: any order/],
  ['largerQuorums', 0, /upgrade: any order.* details: .*no server restarts/, ...calm],
  [
    'hintInHandshake',
    1,
    /upgrade: stop all servers.* details: upgrading the leader first holds without faults, but a failover can elect an old/,
  ],
  ['hintInHandshake', 1, /upgrade: one order is safe[^:]*: upgrade the leader first.*no failover/, ...calm],
  [
    'hintBeforeSync',
    1,
    /upgrade: stop all servers.* details: upgrading the leader last .*doesn't know HINT from server 2, and exits/,
  ],
  [
    'writeIgnored',
    1,
    /upgrade: one order is safe[^:]*: upgrade the leader first.*accepts write \d, which never completes/,
    ...calm,
  ],
  [
    'writeRefused',
    1,
    /upgrade: one order is safe[^:]*: upgrade the leader first.*instead of proposing write/,
    ...calm,
  ],
  ['writeKnown', 0, /upgrade: any order/, ...calm],
  ['hintOfObservers', 1, /upgrade: one order is safe[^:]*: upgrade the observers last/],
  ['oldCantStart', 1, /gets the old version.*upgrade: no rollback/],
  [
    'newCantStart',
    1,
    /upgrade: no safe way: [^.]*"a server that stopped can start"[^.]*\(BROADCAST-80 in ensemble with servers 2, [^.]*$/,
  ],
  [
    'markedInforms',
    1,
    /upgrade: one order is safe[^:]*: upgrade the observers last.*ensemble with servers 1, observers 1/,
    ...calm,
  ],
  [
    'markedInforms',
    3,
    /upgrade: not known: no mixed-version ensemble of this check took .*INFORM/,
    '--observers',
    '0',
    ...calm,
  ],
  ['oldIsBroken', 1, /upgrade: not known: with old servers alone/],
]

for (const [name, code, says, ...flags] of verdicts)
  test.serial(`${[name, ...flags].join(' ')} exits with ${code}`, async (t) => {
    const result = await run(fileOf(t, name), '--upgrade', ...flags)
    t.regex(result.text, says)
    t.is(result.code, code)
  })

const tiny: Readonly<Record<string, object>> = {
  ensemble: {},
  broadcast: { saved: false, uncommitted: 0, transactions: 0 },
  election: { rounds: 2 },
  composed: { rounds: 1, transactions: 0 },
  reconfiguration: { joining: 0 },
  answers: { clients: 1, requests: 1, epochs: 1 },
}

for (const model of builtInModels.filter(({ mixes }) => mixes))
  test.serial(
    `a change without an effect on other servers holds in every mix of ${model.name}`,
    async (t) => {
      const bounds = { ...defaultsOf(model), servers: 2, crashes: 1, ...tiny[model.name], upgrade: true }
      const space = model.make(bounds, model.name === 'election' ? changes.localVote : changes.local)
      t.like(await exploreSpace(space, { request: { model: model.name, bounds } }), {
        violations: [],
        verdict: 'holds',
      })
      t.true(space.kinds.includes('upgrade') && space.kinds.includes('roll back'))
    },
  )

test.serial('a counterexample shows the versions, and replays', async (t) => {
  const file = fileOf(t, 'oldCantStart')
  const out = join(dirname(file), 'out')
  await run(file, '--upgrade', '--out', out)
  t.regex(readFileSync(join(out, 'report.md'), 'utf8'), /\*\*upgrade\*\*: no rollback/)
  const output = kept()
  t.is(
    await replayWith(
      engine,
      [
        join(
          out,
          readdirSync(out).find((name) => name.endsWith('.txt'))!,
        ),
      ],
      output,
    ),
    1,
  )
  t.regex(output.text(), /version new -> old/)
})

test.serial('a default check names a violation of mixed servers, and keeps its exit code', async (t) => {
  const file = fileOf(t, 'hintBeforeSync')
  const { code, text } = await run(file, '--out', dirname(file))
  t.is(code, 0)
  t.regex(text, / upgrade old and new servers together violate BROADCAST-\d+/)
  t.regex(readFileSync(join(dirname(file), 'report.md'), 'utf8'), /\*\*upgrade\*\*: violated/)
})

test.serial('two orders of votes elect no leader, and neither is blamed for the other', async (t) => {
  const { text } = await run(exampleFile('leader-priority'), '--upgrade', '--servers', '2')
  t.regex(
    text,
    /not judged ELECTION-49, ELECTION-83 .*upgrade: stop all servers.* details: [^;.]*\(ELECTION-87 in election with servers 2[^;.]*$/,
  )
})

test.serial('a follower that settles after the last epoch of the bounds accuses nobody', async (t) => {
  const model = builtInModels.find(({ name }) => name === 'election')!
  const bounds = { ...defaultsOf(model), observers: 1, rounds: 2, crashes: 2, epochs: 1, upgrade: true }
  const request = { model: 'election', bounds, variant: exampleFile('leader-heard') }
  const { violations } = await walk(await spaceOf(request), { request, seed: 1, walks: 60, depth: 200 })
  t.deepEqual(violations, [])
})

test.serial('a synchronized follower that restarts and settles on an old vote accuses nobody', async (t) => {
  const model = builtInModels.find(({ name }) => name === 'election')!
  const bounds = { ...defaultsOf(model), rounds: 4, crashes: 3, lapses: 1, epochs: 3 }
  const request = { model: 'election', bounds, variant: exampleFile('leader-priority') }
  const { violations } = await walk(await spaceOf(request), { request, seed: 1, walks: 600, depth: 200 })
  t.deepEqual(violations, [])
})

test.serial('a machine that no model mixes, and a run that ends early, prove nothing', async (t) => {
  const unmixed = await run(exampleFile('watch-limit'), '--upgrade', '--requests', '1')
  t.regex(unmixed.text, /upgrade: not known: no model of this check mixes/)
  const early = await run(fileOf(t, 'local'), '--upgrade', '--states', '500')
  t.regex(early.text, /upgrade: not known: a run has ended early/)
  t.deepEqual([unmixed.code, early.code], [3, 3])
})

test.serial('no order is named beside a part that was never mixed', async (t) => {
  const request = await run(
    fileOf(t, 'hintOfObservers', 'from: { ...changes.local, machines: { session: (same) => same } }'),
    '--upgrade',
    ...calm,
  )
  t.regex(
    request.text,
    /upgrade: not known: no model of this check mixes versions of session. Besides, in some mix/,
  )
  const transition = await run(fileOf(t, 'hintNeverSent'), '--upgrade', ...calm)
  t.regex(transition.text, /upgrade: not known: no mixed-version ensemble of this check took .*leader: HINT/)
  t.deepEqual([request.code, transition.code], [1, 3])
})

test.serial('a mistake that needs four writes is found in a corner', async (t) => {
  const output = kept()
  const args = [
    '--variant',
    fileOf(t, 'hintUnderLoad'),
    '--upgrade',
    '--workers',
    '1',
    '--servers',
    '2',
    '--verbose',
  ]
  const stop = new AbortController()
  // The search for an order would repeat all corners.
  const write = (text: string) => (text.includes('every mix: violated') && stop.abort(), output.write(text))
  await checkWith(engine, args, { ...output, write }, stop.signal)
  t.regex(output.text(), /every mix: violated in ensemble, .*transactions [4-9]/)
})

test.serial('a safe order has been explored in the small corners', async (t) => {
  const output = kept()
  const fixed = ['--servers', '2', '--observers', '0', '--forwarded', '0', ...calm]
  const args = ['--variant', fileOf(t, 'hintInBroadcast'), '--upgrade', '--model', 'ensemble', ...fixed]
  t.is(
    await checkWith(engine, [...args, '--workers', '1', '--verbose'], output, new AbortController().signal),
    0,
  )
  t.regex(output.text(), /^every mix: holds in ensemble, servers 2, epochs 1, transactions [5-8]; /m)
})

test.serial('a variant that fails by itself gets no advice, and the output says why', async (t) => {
  const output = kept()
  const args = ['--variant', exampleFile('ack-early'), '--upgrade', '--workers', '1']
  t.is(await checkWith(engine, args, output, new AbortController().signal), 1)
  t.regex(output.said(), /^no upgrade was checked: the variant must first hold without old servers$/m)
  t.notRegex(output.text(), /upgrade: /)
})

test.serial('an old version must be a variant', async (t) => {
  await t.throwsAsync(run(fileOf(t, 'local', "from: 'release-1'")), {
    message: /from: variant must be an object/,
  })
})
