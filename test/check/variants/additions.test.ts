/** Packets and variables of a variant are explored and shown like the spec's. */
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { assign } from 'xstate'
import test, { type ExecutionContext } from 'ava'
import { formatPacket } from '../../../spec/ensemble/format-ensemble.js'
import type { Server } from '../../../spec/ensemble/ensemble-server.js'
import { add, bring, chain } from '../../../spec/variants/index.js'
import type { Packet } from '../../../spec/broadcast/broadcast-types.js'
import { ensemble } from '../../../src/check/models/ensemble-model.js'
import { checkWith } from '../../../src/cli/check/check-command.js'
import { engine } from '../../../src/check/io/engine.js'
import { temporaryFolder } from '../../support/folders.js'
import { kept } from '../../support/output.js'
import { inGate } from '../../support/skips.js'

const never = new AbortController().signal

/** A follower that acknowledges by a packet of its own, and remembers what it acknowledged. */
const acks = `import { send } from 'zoospec/spec/broadcast/effects'
import { named } from 'zoospec/spec/notation/named'
import { bring, chain, defineVariant, patch } from 'zoospec/variant'
const { does } = named()
const ackAll = (follower) => {
  const zxids = follower.disk.log.map(({ zxid }) => zxid)
  return { ...send(follower, follower.leader, { type: 'ACKS', zxids }), told: zxids }
}
export const variant = defineVariant({
  id: 'acks', title: 'several acknowledgements in one packet', forbidden: [],
  bounds: { epochs: 1, transactions: 1, crashes: 0 },
  machines: {
    follower: chain(
      bring({ actions: { ackAll: does(ackAll) } }),
      patch({ states: { broadcast: { on: { LOG: { actions: ['logOldest', 'ackAll'] } } } } }),
    ),
  },
})\n`

const written = (t: ExecutionContext, text: string): string => temporaryFolder(t, { 'change.mjs': text })

test('an unknown packet, or one with an extra field, is shown with its type and fields', (t) => {
  t.is(
    formatPacket({ type: 'ACKS', zxids: [4294967297], by: 2 } as unknown as Packet),
    'ACKS zxids [0x100000001], by 2',
  )
  t.is(formatPacket({ type: 'ACK', zxid: 1, by: 2 } as Packet), 'ACK 0x1, by 2')
  t.is(formatPacket({ type: 'ACK', zxid: 1 }), 'ACK 0x1')
})

inGate(test)('a violation on a path with a new packet is shown, with the new variable', async (t) => {
  const folder = written(t, acks)
  const output = kept()
  const args = ['--variant', join(folder, 'change.mjs'), '--workers', '1', '--verbose']
  t.is(await checkWith(engine, args, output, never), 1)
  t.regex(output.text(), /has no rule for ACKS zxids \[0x100000001\] from server/)
  t.regex(output.text(), /told none -> 0x100000001;/)
})

test('a variable that may name a server is not renamed into another server of the same kind', (t) => {
  const { symmetry, initial } = ensemble({ servers: 3 })
  const [server] = initial().locals
  const seen = (promised: unknown) =>
    ({ ...server!, peer: { ...server!.peer, sid: 3, promised } }) as unknown as Server
  const swapped = [1, 0, 2]
  // Renamed without its variable, what 1 was promised would be what 2 was: two states would be one, and one of them not explored.
  for (const promised of [1, [2], { 1: true }])
    t.notDeepEqual(symmetry!.local(seen(promised), swapped), seen(promised))
  for (const promised of [4294967297, 'yes', { zxid: 1, request: 1 }])
    t.deepEqual(symmetry!.local(seen(promised), swapped), seen(promised))
  const packet = { type: 'PROMISE', to: 1 } as unknown as Packet
  t.notDeepEqual(symmetry!.message(packet, swapped), packet)
  t.deepEqual(symmetry!.message({ type: 'ACK', zxid: 1 }, swapped), { type: 'ACK', zxid: 1 })
})

test('the server machine, which keeps no new variable, says so', (t) => {
  const remember = add({ states: { looking: { on: { DISK_ERROR: { actions: 'remember' } } } } })
  const server = chain(bring({ actions: { remember: assign({ first: 1 }) } }), remember)
  const variant = { id: 'v', title: 'v', forbidden: [], bounds: {}, machines: { server } }
  const { initial, step } = ensemble({ servers: 3 }, variant)
  t.throws(() => step(0, initial().locals[0]!, { type: 'DISK_ERROR' }), {
    message: /keeps no new variable: first;/,
  })
})

inGate(test)('--out is written before anything is printed', async (t) => {
  const folder = written(t, acks)
  const output = {
    ...kept(),
    write: () => {
      throw new Error('nobody reads this')
    },
  }
  const out = join(folder, 'found')
  const args = ['--variant', join(folder, 'change.mjs'), '--workers', '1', '--out', out]
  await t.throwsAsync(checkWith(engine, args, output, never), { message: 'nobody reads this' })
  t.true(existsSync(join(out, 'ensemble-broadcast-82.json')))
  t.regex(readFileSync(join(out, 'ensemble-broadcast-82.txt'), 'utf8'), /ACKS zxids/)
})
