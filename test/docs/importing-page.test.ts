/** `docs/importing.md`: its program runs as it stands there, and with the machines of the other subsystems. */
import { execFile } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { promisify } from 'node:util'
import test from 'ava'
import { inGate } from '../support/skips.js'

const page = readFileSync('docs/importing.md', 'utf8').replaceAll('\r', '')
const [, program = '', printed] = /^```js\n([^]*?)^```\n\n```text\n([^]*?)^```$/m.exec(page)!
const [session] = /^import \{ sessionMachine[^]*?^\}$/m.exec(program)!

const run = async (source: string) =>
  (await promisify(execFile)(process.execPath, ['--input-type=module', '-e', source])).stdout

test('xstate/graph finds the paths through a machine that the page shows', async (t) => {
  t.is(await run(program), printed!)
})

const election = `
import { electionMachine as machine } from 'zoospec/spec/election/election-machine'
import { serverOf } from 'zoospec/spec/election/vote'
import { majority } from 'zoospec/spec/quorum/quorum'
const history = { zxid: 7, peerEpoch: 1 }
const voteOf = (from) => ({ type: 'NOTIFICATION', from, state: 'looking', round: 1, vote: { leader: 4, ...history } })
const options = {
  input: serverOf(4, { quorums: [majority([1, 2, 3, 4, 5])], observers: [] }),
  events: [{ type: 'START', history }, voteOf(2), voteOf(3), { type: 'SETTLE' }],
  stopWhen: ({ value }) => value === 'leading',
  limit: 10000,
}`

const leader = `
import { leaderMachine as machine } from 'zoospec/spec/broadcast/leader-machine'
import { leaderOf } from 'zoospec/spec/broadcast/leader-context'
import { storeOf } from './dist/test/spec/broadcast/store-of.js'
const options = {
  input: leaderOf(storeOf({}, 3)),
  events: [
    { type: 'LEAD' },
    { type: 'WRITE' },
    { type: 'FOLLOWERINFO', from: 2, acceptedEpoch: 0 },
    { type: 'ACKEPOCH', from: 2, currentEpoch: 0, lastZxid: 0 },
    { type: 'SYNCHRONIZED', to: 2, fuzzy: [] },
    { type: 'ACK', from: 2, zxid: 2 ** 32 },
  ],
  stopWhen: ({ value, context }) => value === 'broadcast' || context.sends.length > 4 || context.closes.length > 0,
  limit: 10000,
}`

const follower = `
import { followerMachine as machine } from 'zoospec/spec/broadcast/follower-machine'
import { followerOf } from 'zoospec/spec/broadcast/follower-actions'
import { storeOf } from './dist/test/spec/broadcast/store-of.js'
const options = {
  input: followerOf(storeOf({}, 2), 3),
  events: [
    { type: 'FOLLOW' },
    { type: 'WRITE' },
    { type: 'LEADERINFO', from: 3, epoch: 1 },
    { type: 'DIFF', from: 3, zxid: 0 },
    { type: 'NEWLEADER', from: 3, epoch: 1 },
    { type: 'UPTODATE', from: 3 },
  ],
  stopWhen: ({ value }) => value === 'broadcast',
  limit: 10000,
}`

const watches = `
import { watchTablesMachine as machine } from 'zoospec/spec/watcher/watch-tables-machine'
const setAgain = (relativeZxid) => ({ type: 'SET_DATA', relativeZxid, node: { mzxid: 2n, pzxid: 1n } })
const options = { events: [setAgain(2n), setAgain(1n), { type: 'ADD_WATCH', mode: 0 }, { type: 'CONNECTION_LOST' }] }`

const acl = `
import { aclMachine as machine } from 'zoospec/spec/acl/acl-machine'
const acl = [{ perms: 1, id: { scheme: 'world', id: 'anyone' } }]
const options = {
  input: { settings: { skipAcl: false, superDigest: null }, identities: [] },
  events: [1, 2].map((perms) => ({ type: 'JUDGE', acl, perms })),
}`

/** Throws if the paths or the tests lack a state that a search without JSON finds. */
const comparison = `
import { isDeepStrictEqual } from 'node:util'
import { initialTransition, transition } from 'xstate'
const has = (states, { value, context }) => states.some((each) => isDeepStrictEqual([each.value, each.context], [value, context]))
const all = [initialTransition(machine, options.input)[0]]
for (const state of all)
  for (const event of options.stopWhen?.(state) ? [] : options.events) {
    const [next] = transition(machine, state, event)
    if (!has(all, next)) all.push(next)
  }
for (const found of [getShortestPaths(machine, options), tests.flatMap(({ steps }) => steps)])
  for (const state of all)
    if (!has(found.map((each) => each.state), state)) throw new Error('missed ' + JSON.stringify(state))`

for (const [name, setup, goal] of [
  ['session', session, 'ended'],
  ['election', election, 'leading'],
  ['leader', leader, 'broadcast'],
  ['follower', follower, 'broadcast'],
  ['watches', watches, 'standard'],
  ['acl', acl, 'refused'],
] as const)
  inGate(test)(`the recipe for xstate/graph misses no state of the machine ${name}`, async (t) => {
    t.regex(await run(program.replace(session, setup) + comparison), new RegExp(`"${goal}"`))
  })
