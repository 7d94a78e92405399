/** What `conform peer --variant` refuses, and which differences from the spec it counts as evidence. No server runs. */
// runner: large
import test from 'ava'
import { send } from '../../../spec/broadcast/effects.js'
import {
  type FollowerContext,
  type FollowerEvent,
  sendInfo,
} from '../../../spec/broadcast/follower-actions.js'
import { named } from '../../../spec/notation/named.js'
import { newPacket } from '../../../spec/variants/new-packet.js'
import { patch } from '../../../spec/variants/patch.js'
import { provide } from '../../../spec/variants/provide.js'
import type { Change, Variant } from '../../../spec/variants/variant.js'
import { InputError } from '../../../src/check/model/input-error.js'
import { generateSchedules } from '../../../src/conform/peer/schedules/schedule-sequence.js'
import { replaySchedule } from '../../../src/conform/peer/schedules/schedule.js'
import { ChangeChecks } from '../../../src/conform/peer/schedules/variant/change-checks.js'
import { PeerVariant } from '../../../src/conform/peer/schedules/variant/peer-variant.js'
import { exampleFile, exampleVariant } from '../../support/example-variant.js'
import { conformPeer } from './run-command.js'

const examples = [
  ['negotiated-acks', 'adds the field cumulativeAcks to LEADERINFO: the suite has no wire format'],
  ['batched-acks', 'adds the packet or event ACKS: the suite has no wire format'],
  ['flexible-quorums', 'changes quorums'],
  ['fewer-messages', 'changes election'],
] as const

for (const [id, reason] of examples)
  test(`conform peer refuses ${id} before it starts a server`, async (t) => {
    const message = new RegExp(`the variant ${id}, which ${reason}`)
    await t.throwsAsync(conformPeer('false', '--variant', exampleFile(id)), {
      instanceOf: InputError,
      message,
    })
  })

const { does } = named<FollowerContext, FollowerEvent>()

const ofFollower = (follower: Change): Variant => ({
  id: 'a',
  title: '',
  forbidden: [],
  bounds: {},
  machines: { follower },
})
const alsoSending = (packet: { readonly type: string; readonly txn?: object }) =>
  provide({ actions: { sendInfo: does((own) => send(sendInfo(own), own.leader, newPacket(packet))) } })

const changes = [
  ['an unknown packet', alsoSending({ type: 'HELLO' }), /adds the packet HELLO/],
  ['a packet that schedules lack', alsoSending({ type: 'SYNC' }), /sends SYNC/],
  [
    'a field of a transaction',
    alsoSending({ type: 'INFORM', txn: { zxid: 1, term: 1 } }),
    /adds the field term/,
  ],
  [
    'a change of PING',
    provide({ actions: { answerPing: does((own) => own) } }),
    /changes the follower on PING/,
  ],
  [
    'an endless step',
    patch({ states: { broadcast: { on: { LOG: { actions: [] } } } } }),
    /never stops taking LOG/,
  ],
] as const

for (const [what, change, message] of changes)
  test(`schedules refuse a variant with ${what}`, async (t) => {
    const generate = async () => generateSchedules(1, new PeerVariant(ofFollower(change))).next()
    await t.throwsAsync(generate, { instanceOf: InputError, message })
  })

test('changed transitions are not observed if together they send what the spec sends', async (t) => {
  const { value } = await generateSchedules(1, new PeerVariant(await exampleVariant('ack-early'))).next()
  const { turns } = replaySchedule(value)
  t.true(turns.some(({ differences }) => differences.some(({ effect }) => effect === 'visible')))
  const checks = new ChangeChecks()
  for (const turn of turns) checks.pass(turn)
  t.deepEqual(checks.list('visible'), [])
})
