/** Operators' procedures: verdicts of small ones, and mistakes in their files. */
// runner: computes, large
import test from 'ava'
import { members } from '../../../src/check/models/lists/members-model.js'
import { withPromptSteps } from '../../../src/check/models/lists/procedure-network-space.js'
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
    '3: there is no step "restrat", only members, start, restart, stop, wipe, wait, expect; did you mean restart?',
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
    '2: there is no step "crash", only members, start, restart, stop, wipe, wait, expect; crashes can happen at any time: add --bounds crashes=1',
  )
  refused(
    `${first}wait until 1 is well`,
    '2: you can wait until servers serve, follow, have a leader, have the same zxid, not "is well"',
  )
  t.throws(() => procedureSpace('my.txt', shipped('one-to-three'), { crahses: 1 }), {
    message: 'my.txt: a procedure has no bound crahses; did you mean crashes?',
  })
})
