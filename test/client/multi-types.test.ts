/** The compiler types the results of `multi` by their place, and refuses what would be ignored. */
import test from 'ava'
import {
  type Client,
  connect,
  type CreatedTogether,
  type Effect,
  type Operation,
  type Stat,
} from '../../src/client/io/connect.js'
import { startServer } from '../../src/server/io/embedded-server.js'

test('each result of multi has the type of its part', async (t) => {
  await using server = await startServer()
  await using client = await connect(server.address)
  const [created, stat, nothing] = await client.multi([
    { create: '/a' },
    { setData: '/a', data: 'x' },
    { check: '/a', version: 1 },
  ])
  const types: readonly [CreatedTogether, Stat, null] = [created, stat, nothing]
  t.deepEqual([types[0].path, types[1].version, types[2]], ['/a', 1, null])
  const unknown: readonly Operation[] = [{ delete: '/a' }]
  const [some] = await client.multi(unknown)
  t.is(some satisfies CreatedTogether | Stat | null | undefined, null)
})

/** Compiled, never called. */
export function refused(client: Client): readonly unknown[] {
  return [
    // @ts-expect-error: an option beside the operation
    client.multi([{ create: '/a', ephemeral: true }]),
    // @ts-expect-error: options that belong to a creation
    client.multi([{ setData: '/a', data: '', options: { version: 1 } }]),
    // @ts-expect-error: two operations in one part
    client.multi([{ create: '/a', delete: '/b' }]),
  ]
}

/** Programs tell the parts apart by `!== undefined`. A union that `'create' in part` narrows would refuse that. */
export function pathOf(part: Operation): string {
  if (part.create !== undefined) return part.create
  if (part.setData !== undefined) return part.setData
  return part.delete !== undefined ? part.delete : part.check
}

/** Programs name each effect. A type for which `done` is optional in a record would refuse this switch. */
export function adviceOn(effect: Effect): string {
  switch (effect) {
    case 'none':
      return 'repeat it'
    case 'unknown':
      return 'look first'
    case 'done':
      return 'read the result'
  }
}
