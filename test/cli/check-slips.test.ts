/** `zoospec check` names an author's slips, and the cause of `not exercised`. */
// runner: computes, alone, large
import test, { type ExecutionContext } from 'ava'
import { engine } from '../../src/check/io/engine.js'
import type { Engine } from '../../src/check/run/context.js'
import { exploreSpace } from '../../src/check/io/explore-space.js'
import { spaceOf } from '../../src/check/io/requested-space.js'
import { checkWith } from '../../src/cli/check/check-command.js'
import { temporaryFile } from '../support/folders.js'
import { kept } from '../support/output.js'

const runCheck: Engine['runCheck'] = async (request) => exploreSpace(await spaceOf(request), { request })

/** @param fields they are in line 6 of the file */
async function run(t: ExecutionContext, fields: string, flags = ['--model', 'ensemble']) {
  const file = temporaryFile(
    t,
    'slip.ts',
    `import { patch, provide } from 'zoospec/variant'
import { commitAcked } from 'zoospec/spec/broadcast/leader-actions'
import { named } from 'zoospec/spec/notation/named'
const afterCommit = (change) => ({ leader: provide({ actions: { commitAcked: named().does((l) => ({ ...commitAcked(l), ...change(commitAcked(l)) })) } }) })
export const variant = { id: 'slip', title: 'a slip', forbidden: [], bounds: { servers: 2, epochs: 1, crashes: 0 }, machines: {},
${fields} }`,
  )
  const output = kept()
  const args = ['--variant', file, '--no-beyond', ...flags]
  const code = await checkWith({ ...engine, runCheck }, args, output, new AbortController().signal)
  return {
    code,
    text: output.text(),
    warnings: [...output.said().matchAll(/^warning: .*slip\.ts: (.*)/gm)].map(([, text]) => text),
  }
}

for (const [path, meant, fields] of [
  ['database.commitedLog', 'database.committedLog', 'database: { ...l.database, commitedLog: [] }'],
  ['committedLog', 'database.committedLog', 'committedLog: l.database.committedLog.slice(-1)'],
  ['learners.qeue', 'learners.queue', 'learners: l.learners.map((each) => ({ ...each, qeue: [] }))'],
])
  test.serial(`the unread variable ${path} gets a warning, and the variant holds`, async (t) => {
    const { code, warnings } = await run(t, `machines: afterCommit((l) => ({ ${fields} }))`)
    t.is(code, 0)
    t.deepEqual(warnings, [
      `machine leader: the variable ${path} is written and never read; did you mean ${meant}?`,
    ])
  })

test.serial('a variable that the variant or the spec reads gets no warning', async (t) => {
  const fields = 'odd: !l.odd, learners: l.learners.map((each) => ({ ...each, sentVersion: 0 }))'
  t.deepEqual((await run(t, `machines: afterCommit((l) => ({ ${fields} }))`)).warnings, [])
})

test.serial('an id in replaces gets a warning unless the spec or the variant has it', async (t) => {
  const own = "invariants: [{ model: 'ensemble', rule: 'MINE-1', name: 'mine', broken: () => null }]"
  const { code, warnings } = await run(
    t,
    `${own}, /* 'BRODCAST-31' */ replaces: ['BRODCAST-31', 'BROADCAST-32', 'MINE-1']`,
  )
  t.is(code, 0)
  t.regex(warnings.join('\n'), /^replaces names BRODCAST-31, .*did you mean BROADCAST-31\?$/)
})

test.serial('a TypeError has its line, in an action, an invariant or a change', async (t) => {
  const place = /\(at\s+slip\.ts:6:\d+\)/
  for (const fields of [
    'machines: afterCommit((l) => l.no.such)',
    'machines: afterCommit(() => commitAcked({}))',
    "invariants: [{ model: 'ensemble', rule: 'MINE-1', name: 'mine', broken: (state) => state.no.such }]",
  ])
    t.regex((await run(t, fields)).text, place)
  await t.throwsAsync(run(t, 'machines: { leader: (machine) => machine.no.such }'), { message: place })
})

for (const [cause, fields] of Object.entries({
  "every step with the variant's commitAcked has the spec's result": 'machines: afterCommit(() => ({}))',
  'follower gets no DISK_ERROR with --errors 0':
    'machines: { follower: patch({ states: { broadcast: { on: { DISK_ERROR: null } } } }) }',
  "with --servers 2, the variant's quorums are majorities": 'quorums: { write: (sids) => sids.length >= 2 }',
}))
  test.serial(`the cause of not exercised: ${cause}`, async (t) => {
    const { code, text } = await run(t, fields)
    t.is(code, 3)
    t.true(text.includes(`\nreason: ${cause}`), text)
  })

test.serial('among several models, one that is not exercised takes one line', async (t) => {
  const machines = 'wire: patch({}), client: provide({ actions: { failAll: () => {} } })'
  const { code, text } = await run(t, `bounds: {}, machines: { ${machines} }`, ['--verbose'])
  t.is(code, 1)
  t.regex(text, /^not exercised: wire: the variant changes no transition.*\n\S/m)
})
