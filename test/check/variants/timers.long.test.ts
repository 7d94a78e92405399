/** The models of ensembles send PING for a variant that changes its effect, and fire a variant's timers. */
// runner: alone
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import test, { type ExecutionContext } from 'ava'
import { engine } from '../../../src/check/io/engine.js'
import { exploreSpace, requestOf } from '../../../src/check/io/explore-space.js'
import { loadVariant } from '../../../src/check/io/variant-file.js'
import { ensemble } from '../../../src/check/models/ensemble-model.js'
import { modelSpace } from '../../../src/check/spaces/model-space.js'
import { networkModel } from '../../../src/check/spaces/network-model.js'
import { networkSpace } from '../../../src/check/spaces/network-space.js'
import { checkWith } from '../../../src/cli/check/check-command.js'
import { replayWith } from '../../../src/cli/replay/replay-command.js'
import { exampleFile } from '../../support/example-variant.js'
import { temporaryFile, temporaryFolder } from '../../support/folders.js'
import { kept } from '../../support/output.js'

async function check(t: ExecutionContext, file: string, ...flags: string[]) {
  t.timeout(300_000)
  const output = kept()
  const args = ['--variant', file, '--workers', '1', '--no-beyond', '--no-apache', ...flags]
  const code = await checkWith(engine, args, output, new AbortController().signal)
  return { code, text: output.text().replaceAll(/\s+/g, ' ') }
}

const variantOf = (t: ExecutionContext, machines: string): string =>
  temporaryFile(
    t,
    'change.mjs',
    `import { send } from 'zoospec/spec/broadcast/effects'
    import { answerPing } from 'zoospec/spec/broadcast/follower-actions'
    import { applyAll, lastLogged } from 'zoospec/spec/broadcast/store'
    import { named } from 'zoospec/spec/notation/named'
    import { add, chain, patch, provide } from 'zoospec/variant'
    const { does } = named()
    const toAll = (packet) => does((leader) =>
      leader.learners.filter(({ stage }) => stage === 'uptodate').reduce((all, { sid }) => send(all, sid, packet), leader))
    const reply = (packet) => does((follower) => send(follower, follower.leader, packet))
    export const variant = { id: 'change', title: 'a change', forbidden: [], machines: { ${machines} },
      bounds: { servers: 2, epochs: 1, transactions: 1, crashes: 0 } }`,
  )

const acksOnPing = `follower: provide({ actions: {
  ackLogged: does((follower) => ({ ...follower, unsent: [...(follower.unsent ?? []), lastLogged(follower.disk)] })),
  answerPing: does(({ unsent = [], ...follower }) =>
    answerPing(unsent.reduce((each, zxid) => send(each, each.leader, { type: 'ACK', zxid }), { ...follower, unsent: [] }))),
} })`

const heartbeats = `
  leader: add({ states: { broadcast: { after: { 100: { actions: toAll({ type: 'BEAT' }) } }, on: { ALIVE: {} } } } }),
  follower: add({ states: { broadcast: { on: { BEAT: { actions: reply({ type: 'ALIVE' }) } } } } })`

test.serial('a follower may wait for a PING, also from an old leader', async (t) => {
  const file = variantOf(t, acksOnPing)
  t.like(await check(t, file), { code: 0 })
  t.regex((await check(t, file, '--upgrade', '--model', 'ensemble')).text, /upgrade: (any order|not known)/)
})

test.serial('an unsafe reaction to PING is violated, and its steps replay', async (t) => {
  const commits = 'does((follower) => answerPing({ ...applyAll(follower, follower.pending), pending: [] }))'
  const file = variantOf(t, `follower: provide({ actions: { answerPing: ${commits} } })`)
  const out = temporaryFolder(t)
  const { code, text } = await check(t, file, '--model', 'ensemble', '--out', out)
  t.is(code, 1)
  t.regex(text, /[^★] server \d pings server \d .*★ server \d takes PING/)
  const saved = readdirSync(out).find((name) => name.endsWith('.txt'))!
  t.is(await replayWith(engine, [join(out, saved)], kept()), 1)
})

test.serial('a follower must respond to PING, unless the variant replaces that rule', async (t) => {
  const silent = acksOnPing.replace('answerPing(unsent', '(unsent')
  const flags = ['--model', 'ensemble', '--transactions', '2']
  t.regex((await check(t, variantOf(t, silent), ...flags)).text, /verdict on change: violated, BROADCAST-59/)
  const replacing = variantOf(t, `${silent} }, replaces: ['BROADCAST-59'], ...{`)
  t.like(await check(t, replacing, ...flags), { code: 0 })
})

test.serial('delayed ACKs are violated if the timer acknowledges what is not logged', async (t) => {
  const source = readFileSync(exampleFile('delayed-acks'), 'utf8').replace(
    'unackedOf(follower).reduce',
    '[...unackedOf(follower), ...follower.toLog.map(({ zxid }) => zxid)].reduce',
  )
  const { code, text } = await check(t, temporaryFile(t, 'early.ts', source), '--model', 'ensemble')
  t.is(code, 1)
  t.regex(
    text,
    /★ server \d sees its timer fire \(after 5\).*verdict on delayed-acks: violated, BROADCAST-77/,
  )
})

test.serial('a periodic timer with responses has finitely many states in every model', async (t) => {
  const file = variantOf(t, heartbeats)
  t.like(await check(t, file), { code: 0 })
  for (const flags of ['composed --rounds 1', 'reconfiguration --no-messages', 'answers --lagging'])
    t.like(await check(t, file, '--model', ...flags.split(' ')), { code: 0 }, flags)
})

test.serial('the fast form and the plain one hold the same timers back', async (t) => {
  const bounds = { servers: 3, epochs: 1, transactions: 0, crashes: 0, symmetry: false }
  const variant = await loadVariant(variantOf(t, heartbeats))
  const options = { request: requestOf('test'), maxDepth: 19 }
  const fast = await exploreSpace(networkSpace(ensemble(bounds, variant)), options)
  const plain = await exploreSpace(modelSpace(networkModel(ensemble(bounds, variant))), options)
  t.true(fast.covered.transitions.some(({ event, taken }) => event === 'ALIVE' && taken > 0))
  t.deepEqual([fast.levels, fast.generated], [plain.levels, plain.generated])
})

test.serial('an inner timer does not hide an outer one with the same delay', async (t) => {
  const inner =
    'states: { broadcast: { after: { 7: { actions: does((each) => ({ ...each, isLate: true })) } } } }'
  const wrong = 'does((each) => (each.isLate ? { ...applyAll(each, each.pending), pending: [] } : each))'
  const file = variantOf(t, `follower: add({ after: { 7: { actions: ${wrong} } }, ${inner} })`)
  t.like(await check(t, file, '--model', 'ensemble'), { code: 1 })
})

test.serial('models that start synchronized fire the timers for which a synchronization waits', async (t) => {
  const file = variantOf(
    t,
    `follower: chain(
      add({ states: { warming: { after: { 5: 'broadcast' }, on: { CLOSED: 'left', GIVE_UP: 'left' } } } }),
      patch({ states: { synchronization: { states: { awaitingUptodate: { on: { UPTODATE: { target: '#follower.warming' } } } } } } }),
    )`,
  )
  const { text } = await check(t, file, '--model', 'answers')
  t.regex(text, /^holds: answers/)
})
