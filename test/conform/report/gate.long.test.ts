/** The suites as a gate, on processes of zoospec's server: red for a planted mistake, whatever is waived or known. */
// runner: alone
import { join } from 'node:path'
import test from 'ava'
import { conformPeerWith } from '../../../src/cli/conform-peer/conform-peer-command.js'
import { main as merge } from '../../../src/cli/merge/merge-command.js'
import { mutants } from '../../../tools/mutants/list/index.js'
import type { Mutant } from '../../../tools/mutants/mutant.js'
import { temporaryFile, temporaryFolder } from '../../support/folders.js'
import { runCliCommand } from '../../support/output.js'
import { mutatedServer } from '../mutated-server.js'
import { conformPeer, zoospec } from '../peer/run-command.js'
import { runConform, runConformUntil } from '../suite/run-conform.js'

const truncIgnored = mutants.find(({ id }) => id === 'trunc-ignored')!
const cutting = 'TRUNC removes uncommitted writes'
const showsUncommitted: Mutant = {
  id: 'follower-shows-uncommitted-writes',
  file: 'src/core/broadcast/learner-role.ts',
  find: 'logProposal({ transaction }) {',
  replace:
    'logProposal({ transaction }) { if (transaction.txn.op !== "createSession") this.commit(transaction);',
  rules: ['BROADCAST-55'],
}

interface JsonReport {
  readonly results: readonly { readonly suite: string; readonly outcome: string }[]
}

for (const [mutant, only] of [
  [truncIgnored, cutting],
  [showsUncommitted, 'applied when it is committed, and not before'],
] as const)
  test(`Apache's waivers don't hide ${mutant.id}, as a waiver of its rule does`, async (t) => {
    const server = await mutatedServer(t, mutant)
    const run = (waivers: string) => conformPeer(server, '--only', only, '--waive', waivers)
    const { code, text } = await run('docs/waivers/apache-3.8.0-peers.txt')
    t.is(code, 1, text)
    t.is((await run(temporaryFile(t, 'waivers.txt', `${mutant.rules[0]!}: known`))).code, 0)
  })

// Serial, because a mutant has one file.
test.serial('shards and their merge fail for what the baseline lacks', async (t) => {
  const server = await mutatedServer(t, truncIgnored)
  const only = ['--only', cutting]
  const merged = async (earlier: string) => {
    const baseline = join(temporaryFolder(t), 'baseline.txt')
    await conformPeer(earlier, ...only, '--baseline', baseline, '--update', '--repeat', '2')
    const parts = join(temporaryFolder(t), 'parts')
    for (const shard of ['1/2', '2/2'])
      await conformPeer(server, ...only, '--baseline', baseline, '--shard', shard, '--report', parts)
    return (await runCliCommand((output) => merge([parts], output))).code
  }
  t.deepEqual([await merged(server), await merged(zoospec)], [0, 1])
})

const all = (only: string) => ['--launch', zoospec, '--reply-timeout', '60', '--all', '--only', only]

test('--all has one report for its suites, which is their baseline too', async (t) => {
  const { code, text } = await runConform(...all('identities'), '--json')
  t.is(code, 0, text)
  const { results } = JSON.parse(text) as JsonReport
  t.deepEqual([...new Set(results.map(({ suite }) => suite))], ['server', 'ensemble', 'peer'])
  const baseline = ['--baseline', temporaryFile(t, 'baseline.json', text)]
  t.regex((await conformPeer(zoospec, '--only', 'identities', ...baseline)).text, /^.*: conformant\./)
  await t.throwsAsync(runConform(...all('two-trees'), ...baseline), {
    message: /no results of the suite "real"/,
  })
})

test('the lines of --real --json are a baseline of --all', async (t) => {
  const scenario = ['--real', '3', '--scenario', 'docs/findings/two-trees.txt', '--json']
  const { text } = await runCliCommand((output) =>
    conformPeerWith(['--launch', zoospec, ...scenario], output),
  )
  const failed = text.replace('"broken":null', '"broken":{"rule":"BROADCAST-74","found":"two trees"}')
  const found = await runConform(...all('two-trees'), '--baseline', temporaryFile(t, 'baseline.json', failed))
  t.regex(found.text, /^now passing.*\n +real case two-trees[^]*: conformant\. 1 case passed/)
})

test('--all is incomplete after Ctrl-C, or if the command starts no server', async (t) => {
  const interrupted = await runConformUntil(AbortSignal.abort(), ...all('identities'))
  t.regex(interrupted.text, /: incomplete\. 0 cases passed/)
  const { code, text } = await runConform('--launch', 'echo no jar; exit 1', '--all')
  t.is(code, 2)
  t.regex(text, /^(server|ensemble): the command ended: no jar/)
})

/** A wrong pzxid shows in a reply, and when the tree is read back. */
const afterDeletion = ['a: exists /x', 'survey /x']
  .map((read, at) => `# SERVICE-22: read ${at}\na: create /x\na: create /x/y\na: delete /x/y\n${read}\n`)
  .join('\n')

for (const [id, rule] of [
  ['not-empty-unchecked', 'TREE-51'],
  ['pzxid-kept-on-delete', 'TREE-20'],
] as const)
  test.serial(`${id} fails several cases, and is one problem`, async (t) => {
    const server = await mutatedServer(
      t,
      mutants.find((each) => each.id === id)!,
    )
    const cases =
      rule === 'TREE-20' ? ['--case', temporaryFile(t, 'cases.txt', afterDeletion)] : ['--only', rule]
    const { text } = await runConform('--launch', server, ...cases, '--json')
    const { causes, problems } = JSON.parse(text) as Record<
      'causes' | 'problems',
      { rule: string; cases: number }[]
    >
    t.true(causes.reduce((sum, { cases }) => sum + cases, 0) > 1, text)
    t.deepEqual(
      problems.map((each) => each.rule),
      [rule],
    )
  })
