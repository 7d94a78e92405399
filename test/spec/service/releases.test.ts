/** The service as Apache 3.9 and as 3.8: what one client sees of the difference. */
// runner: computes
import test from 'ava'
import { service } from '../../../spec/service/standard-service.js'
import type { ServiceEvent } from '../../../spec/service/service-events.js'
import { emptyTree, evaluate } from '../../../spec/tree/tree-model.js'
import type { Settings } from '../../../spec/tree/tree-types.js'
import { ErrorCode, EventType, type MultiOp, openAcl, type Request } from '../../../spec/vocabulary/index.js'
import { apacheSettings } from '../../../spec/tree/default-settings.js'
import { inGate } from '../../support/skips.js'

/** What one client is told, who asks for all of it. */
function told(settings: Partial<Settings>, ...requests: readonly Request[]): readonly string[] {
  let state = service.initial({ ...apacheSettings, ...settings })
  const heard: string[] = []
  const take = (event: ServiceEvent): void => {
    const step = service.step(state, event)
    if (!step.ok) throw new Error(step.why)
    state = step.state
    for (const output of step.outputs)
      if (output.type === 'notification')
        heard.push(`${output.notification.event.type} ${output.notification.zxid}`)
      else if (output.type === 'reply' && output.reply.err !== 0) heard.push(`error ${output.reply.err}`)
  }
  const [connection, now, passwd] = [1, 0, new Uint8Array(16)]
  const request = { protocolVersion: 0, lastZxidSeen: 0n, timeOut: 10_000, sessionId: 0n, passwd }
  take({ type: 'connect', connection, request, address: '', grant: { sessionId: 1n, passwd }, now })
  for (const [xid, asked] of requests.entries()) {
    take({ type: 'request', connection, xid, request: asked, now })
    take({ type: 'serve', connection, now })
  }
  return heard
}

const create = (perms: number): Request => ({
  op: 'create',
  path: '/a',
  data: null,
  flags: 0,
  acl: [{ perms, id: { scheme: 'world', id: 'anyone' } }],
})
const read: Request = { op: 'getData', path: '/a', watch: true }
const watchAll: Request = { op: 'addWatch', path: '/a', mode: 0 }
const change: Request = { op: 'setData', path: '/a', data: null, version: -1 }

test('WATCHER-12, WATCHER-90, WATCHER-92: a read leaves the persistent watch, and notifications have a zxid, except in 3.8', (t) => {
  const requests = [create(31), watchAll, read, change, change] as const
  const { NodeDataChanged } = EventType
  t.deepEqual(told({}, ...requests), [`${NodeDataChanged} 3`, `${NodeDataChanged} 4`])
  t.deepEqual(told({ keepsWatchesByMode: false, tellsZxid: false }, ...requests), [`${NodeDataChanged} -1`])
})

test('WATCHER-51, WATCHER-53, WATCHER-91: the type for data takes half of a persistent watch, except in 3.9', (t) => {
  const requests = [create(31), watchAll, { op: 'removeWatches', path: '/a', type: 2 }, change] as const
  const notification = `${EventType.NodeDataChanged} 3`
  t.deepEqual(told({}, ...requests), [`error ${ErrorCode.NoWatcher}`, notification])
  t.deepEqual(told({ findsAnyWatch: true }, ...requests), [notification])
  t.deepEqual(told({ keepsWatchesByMode: false }, ...requests), [])
})

inGate(test)(
  'WATCHER-54: the types 1 and 2 do to a persistent or recursive watch what they do in 3.8',
  (t) => {
    const writes = [
      change,
      { ...create(31), path: '/a/b' },
      { op: 'delete', path: '/a/b', version: -1 },
      { op: 'delete', path: '/a', version: -1 },
    ] as Request[]
    for (const mode of [0, 1]) {
      const add: Request = { op: 'addWatch', path: '/a', mode }
      const asked = (['removeWatches', 'checkWatches'] as const).flatMap((op) =>
        [1, 2, 3].map((type) => ({ op, path: '/a', type })),
      )
      for (const first of asked.slice(0, 2))
        for (const second of [add, ...asked])
          for (const third of asked) {
            const requests = [create(31), add, first, second, third, ...writes]
            t.deepEqual(
              told({ findsAnyWatch: true, removesHalves: true }, ...requests),
              told({ keepsWatchesByMode: false }, ...requests),
            )
          }
    }
  },
)

test('WATCHER-67: setWatches withholds what the client may not read, except in early releases', (t) => {
  const paths = ['/a']
  const again: Request = {
    op: 'setWatches',
    relativeZxid: 0n,
    dataWatches: paths,
    existWatches: paths,
    childWatches: paths,
  }
  t.deepEqual(told({}, create(30), again), [])
  t.deepEqual(told({}, create(31), again), ['3 -1', '1 -1', '4 -1'])
  t.deepEqual(told({ missedNeedsRead: false }, create(30), again), ['3 -1', '1 -1', '4 -1'])
})

test('TREE-72: exists needs READ, except in early releases', (t) => {
  const look: Request = { op: 'exists', path: '/a', watch: false }
  t.deepEqual(told({ existsNeedsRead: false }, create(30), look), [])
  t.deepEqual(told({}, create(30), look), [`error ${ErrorCode.NoAuth}`])
  t.deepEqual(told({}, create(31), look), [])
})

test('TREE-82: a create2 in a multi answers the Stat, and flags are read first, except in 3.8', (t) => {
  const part = { op: 'create2', path: '/a', data: null, acl: openAcl, flags: 0 } as const
  const results = (settings: Partial<Settings>, ...ops: readonly MultiOp[]) => {
    const by = { sessionId: 1n, identities: [] }
    const all = { ...apacheSettings, ...settings }
    const { err, result } = evaluate(emptyTree(), { op: 'multi', ops }, by, { zxid: 1n, now: 0 }, all)
    return result?.op === 'multi' ? result.results.map(({ op }) => op) : err
  }
  t.deepEqual(results({ multiKeepsTypes: false }, part), ['create'])
  t.deepEqual(results({}, part), ['create2'])
  t.deepEqual(results({}, { ...part, op: 'create' }), ['create'])
  t.deepEqual(results({ multiKeepsTypes: false }, part, { ...part, flags: 9 }), ['error', 'error'])
  t.is(results({}, part, { ...part, flags: 9 }), ErrorCode.MarshallingError)
})

test('SESSION-97: a local session creates no container with the flags of an ephemeral', (t) => {
  const odd = { op: 'createContainer', path: '/a', data: null, acl: openAcl, flags: 1 } as const
  t.deepEqual(told({}, odd), [])
  for (const localSessionsUpgrading of [false, true])
    t.deepEqual(
      told(
        { localSessions: true, localSessionsUpgrading },
        odd,
        { ...odd, op: 'createTTL', ttl: 1n },
        { ...odd, flags: 4 },
      ),
      [`error ${ErrorCode.SessionExpired}`, `error ${ErrorCode.BadArguments}`],
    )
})
