/** The traces of servers whose ensemble changes are steps of the spec's machines. */
// runner: computes
import test from 'ava'
import { ErrorCode } from '../../../spec/vocabulary/index.js'
import { membersAtFirst } from '../../../src/compare/traces/ensemble-input.js'
import { checkMemberEvent } from '../../../src/compare/traces/member-inputs.js'
import { MemberValidator } from '../../../src/compare/traces/member-validator.js'
import type { TraceLine } from '../../../src/server/trace/trace-event.js'
import { line, threeMembers } from '../../support/changing-members.js'
import { readEvent } from '../../../src/compare/traces/read-event.js'

const tellsMembers = new Set(['ENSEMBLE', 'RECONFIGURED'])

/** Why the spec refuses a step; undefined if it allows all of them. */
function refusalOf(steps: readonly TraceLine[]): string | undefined {
  const servers = new Map<string, MemberValidator>()
  for (const event of steps) {
    if (event.subsystem === 'election' && !tellsMembers.has(event.input.type)) continue
    const validator = servers.get(event.instance) ?? new MemberValidator()
    servers.set(event.instance, validator)
    const refused = validator.accept(readEvent(event))
    if (refused !== undefined) {
      const { rule, why, allowed } = refused
      return `${rule}: ${why}; allowed: ${allowed.join(', ')}`
    }
  }
  return undefined
}

test('RECONFIGURATION-20 to RECONFIGURATION-34: servers join, leave and change their roles', async (t) => {
  const members = await threeMembers()
  members.start(
    [4],
    [1, 2, 3, 4].map((sid) => line(sid)),
  )
  await members.until('4 follows', () => members.server(4).mode === 'following')
  let client = await members.client(1)
  const change = async (asked: Parameters<typeof members.reconfigure>[1]) => {
    t.is((await members.reconfigure(client, asked)).err, ErrorCode.Ok)
    await members.pass(1000)
  }
  await change({ joiningServers: line(4) })
  await change({ joiningServers: line(2, 'observer') })
  client = await members.client(1)
  await change({ leavingServers: '3' }) // the leader
  client = await members.client(1)
  await change({ leavingServers: '2' })
  await change({ joiningServers: line(1, 'participant', 2999) }) // the leader moves
  t.is(refusalOf(members.steps), undefined)
  t.deepEqual(members.failures, [])
})

test('RECONFIGURATION-33: a server that has missed the change of its role learns of it from its leader', async (t) => {
  const members = await threeMembers()
  const client = await members.client(1)
  members.crash(2)
  const { err } = await members.reconfigure(client, { joiningServers: line(2, 'observer') })
  t.is(err, ErrorCode.Ok)
  members.start(
    [2],
    [1, 2, 3].map((sid) => line(sid)),
  )
  await members.until('2 observes', () => members.server(2).mode === 'observing')
  t.is(refusalOf(members.steps), undefined)
})

test('QUORUM-30: a trace begins with the active members and the pending ones, each with their own groups', (t) => {
  const members = membersAtFirst({
    member: 1,
    voters: [1, 2],
    observers: [],
    groups: [],
    next: { voters: [1], observers: [2], groups: [[{ sid: 1, weight: 2 }]] },
  })
  t.deepEqual(members, {
    participants: [1, 2],
    observers: [],
    version: 0,
    pending: { version: 1, participants: [1], observers: [2], groups: [[{ sid: 1, weight: 2 }]] },
  })
})

test('BROADCAST-103: configVersion must be a zxid in a learner’s BEGIN, and is ignored elsewhere', (t) => {
  const fields = {
    member: 1,
    sid: 1,
    learner: 1,
    zxid: 0n,
    acceptedEpoch: 0,
    currentEpoch: 0,
    configVersion: 0,
  }
  const check = (subsystem: TraceLine['subsystem'], type: string) => () => {
    const input = { type, ...fields, startsOver: false, isObserver: false }
    checkMemberEvent({ seq: 1, time: 0, server: 's', instance: '1', subsystem, input })
  }
  t.throws(check('learner', 'BEGIN'), { message: /configVersion/ })
  t.notThrows(check('leader', 'FOLLOWERINFO'))
})
