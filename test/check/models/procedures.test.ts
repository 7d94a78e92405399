/** Operators' procedures: verdicts of small ones, and mistakes in their files. */
// runner: computes, large
import test from 'ava'
import { historyInvariants } from '../../../spec/history/history-invariants.js'
import { historyMachine } from '../../../spec/history/history-machine.js'
import { members } from '../../../src/check/models/lists/members-model.js'
import {
  ProcedureNetworkSpace,
  withPromptSteps,
} from '../../../src/check/models/lists/procedure-network-space.js'
import { procedureSpace } from '../../../src/check/models/lists/procedure-space.js'
import { readProcedure } from '../../../src/check/models/lists/read-procedure.js'
import { exploreSpace, requestOf } from '../../../src/check/io/explore-space.js'
import { shipped, verdictOf } from '../../support/procedures.js'
import { explore } from './explore-model.js'

for (const [name, ...expected] of [
  ['one-to-three-at-once', 'BROADCAST-71', 7],
  ['replace-a-running-server', 'RECONFIGURATION-82', 5],
  ['restart-a-survivor', 'RECONFIGURATION-85', 4],
  ['one-to-three', 'holds', 0],
] as const)
  test(`${expected[0]}: ${name}`, async (t) => {
    t.deepEqual(await verdictOf(shipped(name)), expected)
  })

test('RECONFIGURATION-50: a server without quorum of its own list waits for others, and a crash is a choice', async (t) => {
  const alone = 'members 1 2\nrestart 1 with 1 2 3\nstop 2'
  t.is((await verdictOf(alone))[0], 'RECONFIGURATION-85')
  t.is((await verdictOf(shipped('replace-a-disk'), { crashes: 1 }))[0], 'BROADCAST-71')
})

test('QUORUM-21, QUORUM-24: each server counts votes by the groups and weights of its own list', async (t) => {
  const verdict = async (text: string) => (await verdictOf(text))[0]
  t.is(await verdict('members 1 2 3 weights 1=3\nstop 2 3'), 'holds')
  t.is(await verdict('members 1 2 3\nstop 2 3'), 'RECONFIGURATION-85')
  t.is(await verdict('members 1 2 3 weights 3=0\nstop 1'), 'RECONFIGURATION-85')
  t.is(await verdict('members 1 2 3 groups 1 2:3\nstop 3'), 'RECONFIGURATION-85')
  t.is(await verdict(shipped('more-weight-at-once')), 'RECONFIGURATION-82')
})

test('BROADCAST-68: an observer serves, counts for nothing, and its own list decides that it observes', async (t) => {
  const verdict = async (text: string) => (await verdictOf(text))[0]
  t.is(await verdict('members 1 2 observers 3\nstop 3'), 'holds')
  t.is(await verdict('members 1 2 observers 3\nstop 2'), 'RECONFIGURATION-85')
  t.is(await verdict('members 1 2 3\nrestart 3 with 1 2 observers 3'), 'holds')
  t.is(
    await verdict('members 1 2 3\nrestart 3 with 1 2 observers 3\nwait until 3 serves\nstop 2'),
    'RECONFIGURATION-85',
  )
})

test('RECONFIGURATION-51: a stopped server that is expected to come back must be able to serve again', async (t) => {
  const verdict = async (text: string) => (await verdictOf(text))[0]
  const replaced = 'members 1 2\nstop 2\nrestart 1 with 1\n'
  t.is(await verdict('members 1 2 3\nstop 3\nexpect 3 to come back'), 'holds')
  t.is(await verdict(replaced), 'holds')
  t.is(await verdict(`${replaced}expect 2 to come back`), 'RECONFIGURATION-85')
  t.is(await verdict(`${replaced}expect 2 to come back\nstop 2`), 'holds')
})

/** What the invariants of the history alone say of zoospec's servers, with some guards of their machine replaced. */
async function historyVerdict(text: string, guards = {}, writes = 1) {
  const network = members(
    readProcedure(text, 'x'),
    { zoospec: true, crashes: 0, writes },
    historyMachine.provide({ guards }),
  )
  const invariants = { ...network.invariants, world: [], views: historyInvariants }
  const space = new ProcedureNetworkSpace({ ...network, invariants, goal: undefined } as never, false)
  const { verdict, violations } = await exploreSpace(space, { request: requestOf('x') })
  return violations[0]?.violation.rule ?? verdict
}

const refounded = 'members 1 2 3\nstop 1 2 3\nwipe 2 3\nstart 2 3 with 1 2 3\nstart 1 with 1 2 3'

for (const [title, text, without, rule] of [
  [
    'HISTORY-21: deleted logs',
    'members 1\nstop 1\ndelete the logs of 1\nstart 1 with 1',
    { reachesMark: () => true },
    'HISTORY-80',
  ],
  ['HISTORY-22: a restored member', shipped('restore-one-member'), { lacksMark: () => false }, 'HISTORY-80'],
  ['HISTORY-22: a survivor beside a new ensemble', refounded, { lacksMark: () => false }, 'HISTORY-80'],
] as const)
  test(`${title} can take a served write away only without that rule`, async (t) => {
    t.is(await historyVerdict(text), 'holds')
    t.is(await historyVerdict(text, without), rule)
  })

test('HISTORY-23: a survivor with an uncommitted write has another tree than its leader only without that rule', async (t) => {
  const twoWrites = (guards = {}) => historyVerdict(refounded, guards, 2)
  t.is(await twoWrites(), 'holds')
  t.is(await twoWrites({ hasDiverged: () => false }), 'HISTORY-81')
})

test("HISTORY-31, HISTORY-32, HISTORY-33: zoospec's servers wait for a quorum of their last leader's list", async (t) => {
  const verdict = async (text: string) => (await verdictOf(text, { zoospec: true }))[0]
  t.is(await verdict(shipped('more-weight-at-once')), 'holds')
  t.is(await verdict(shipped('one-to-three')), 'holds')
  t.is(await verdict('members 1 2\nstop 2\nwipe 2\nstart 2 with 1 2'), 'holds')
  t.is(await verdict('members 1 2\nstop 2\nrestart 1 with 1'), 'RECONFIGURATION-85')
  t.is(await verdict(shipped('two-to-one')), 'holds')
})

test('the fast space and the plain model have the same states', async (t) => {
  const text = shipped('one-to-three')
  const plain = withPromptSteps(members(readProcedure(text, 'x')) as never)
  const fast = await exploreSpace(procedureSpace('x', text), { request: requestOf('x') })
  const slow = await explore(plain)
  t.true(fast.distinct > 50)
  t.deepEqual([slow.verdict, slow.distinct, slow.generated], [fast.verdict, fast.distinct, fast.generated])
})

test('mistakes in a procedure are reported with their line, and what to write instead', (t) => {
  const refused = (text: string, message: string) =>
    t.throws(() => procedureSpace('my.txt', text), { message: `my.txt:${message}` })
  const first = 'members 1 2 3\n'
  refused('', ' there is no step; write lines such as "members 1 2 3" and "restart 1 with 1 2 3 4"')
  refused('stop 1', '1: begin with the initial members, as in "members 1 2 3"')
  refused('members 2 3', '1: number the initial members from 1: expected 1 2 3, found 2 3')
  refused(`${first}members 1`, '2: the line "members" comes once, before all steps')
  refused(
    `${first}\nrestrat 1 with 1 2`,
    '3: there is no step "restrat", only members, start, restart, stop, wipe, delete, restore, override, wait, expect; did you mean restart?',
  )
  refused(`${first}restart 1`, '2: expected a line like "restart 1 with 1 2 3 4", found "restart 1"')
  refused(`${first}restart 1 with 2 3`, '2: server 1 is not in the list that it gets: 2 3')
  refused(`${first}start 3 with 3`, '2: server 3 still runs; stop it first')
  refused(`${first}wait until 4 serves`, "2: server 4 doesn't run at this point")
  refused(`${first}stop 3 3`, '2: server 3 is named twice')
  refused(`${first}stop 12`, '2: number your servers from 1 to 7, found 12')
  refused(
    `${first}restart 1 with 1 2 observer 3`,
    '2: a list has servers, then observers, groups, weights, not "observer"; did you mean observers?; write for example "1 2 3 observers 4 groups 1:2 3 weights 3=2"',
  )
  refused('members 1 observers 2', '1: a list with observers needs at least two voters')
  refused('members 1 2 observers 2', '1: server 2 is a voter and an observer; name it once')
  refused('members 1 2 3 groups 1:2', '1: server 3 must be in exactly one group')
  refused('members 1 2 3 groups 1:2 3:4', '1: server 4 is in a group, but is not a voter in the list')
  refused('members 1 2 observers 3 weights 3=1', '1: server 3 has a weight, but is not a voter in the list')
  refused('members 1 2 3 weights 3', '1: write a weight as "3=2", not "3"')
  refused('members 1 weights 1=0', '1: no voter has weight, so there is no quorum; give one a weight above 0')
  refused(`${first}expect 3 to come back`, '2: server 3 still runs; stop it first')
  refused(`${first}expect 4 to come back`, "2: server 4 has never run, so it can't come back; start it")
  refused(`${first}expect 3`, '2: expected a line like "expect 3 to come back", found "expect 3"')
  refused(
    `${first}crash 1`,
    '2: there is no step "crash", only members, start, restart, stop, wipe, delete, restore, override, wait, expect; crashes can happen at any time: add --bounds crashes=1',
  )
  refused(
    `${first}wait until 1 is well`,
    '2: you can wait until servers serve, follow, have a leader, have the same zxid, have a write, not "is well"',
  )
  t.throws(() => procedureSpace('my.txt', shipped('one-to-three'), { crahses: 1 }), {
    message: 'my.txt: a procedure has no bound crahses; did you mean crashes?',
  })
})
