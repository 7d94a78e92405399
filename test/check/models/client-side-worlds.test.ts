/** The models of clients and the service withhold no event from a variant, and their simplified values accuse none. */
// runner: computes, large
import test from 'ava'
import { type AclEvent, type Client, guards } from '../../../spec/acl/acl-machine.js'
import type { ClientContext, ClientEvents, Outcome } from '../../../spec/client/client-machine.js'
import { named } from '../../../spec/notation/named.js'
import type { SessionContext, SessionEvents } from '../../../spec/session/session-machine.js'
import { endOfTick } from '../../../spec/session/timeouts.js'
import { parentOf } from '../../../spec/tree/paths.js'
import type { TreeContext, TreeEvent } from '../../../spec/tree/tree-machine.js'
import type { At } from '../../../spec/tree/tree-types.js'
import { add, bring, chain, type OwnInvariant, patch, provide } from '../../../spec/variants/index.js'
import type { Change, Variant } from '../../../spec/variants/variant.js'
import { CreateMode, ErrorCode, Perms } from '../../../spec/vocabulary/index.js'
import type { WatcherEvents } from '../../../spec/watcher/watch-events.js'
import type { BoundValues } from '../../../src/check/model/model-options.js'
import { subsystems } from '../../../src/check/models/subsystems.js'
import { firstBroken, variantOf } from './explore-model.js'

/** The violated rule, or else the verdict. */
async function resultOf(model: string, bounds: BoundValues, variant: Variant): Promise<string> {
  const found = await firstBroken(subsystems.find(({ name }) => name === model)!.make(bounds, variant))
  return typeof found === 'string' ? found : found[0]
}

const ofClient = (change: Change) => resultOf('client', { requests: 2 }, variantOf('client', change))

const cancelling = (outcome: Outcome, forgets = false): Change =>
  provide({
    actions: {
      withdraw: named<ClientContext, ClientEvents>().does<'CANCEL'>(
        ({ waiting, sent, outcomes }, { number }) => ({
          waiting: waiting.filter((each) => each.number !== number),
          sent: sent.filter((each) => !forgets || each.number !== number),
          outcomes: { ...outcomes, [number]: outcome },
        }),
      ),
    },
  })

test('CLIENT-60: an application also cancels requests that were sent', async (t) => {
  t.is(await ofClient(cancelling('none')), 'CLIENT-60')
  t.is(await ofClient(cancelling('unknown')), 'holds')
})

test('CLIENT-44: the server answers a request that the client has forgotten', async (t) => {
  t.is(await ofClient(cancelling('unknown', true)), 'CLIENT-44')
})

test('a client may close its connection when a request is cancelled', async (t) => {
  const CANCEL = { target: 'waiting', actions: ['failWrites', 'withdraw'] }
  t.is(await ofClient(add({ states: { connected: { on: { CANCEL } } } })), 'holds')
})

test('CLIENT-85: the timeout also passes for a client without a session', async (t) => {
  t.is(await ofClient(provide({ guards: { hasSession: () => true } })), 'CLIENT-85')
  const TIMED_OUT = { guard: null, target: 'closed', actions: 'failAll' }
  t.is(await ofClient(patch({ states: { waiting: { on: { TIMED_OUT } } } })), 'holds')
})

/** A variant that misreads the ids of entries. */
function misreading(pattern: RegExp, replacement: string): Variant {
  const someEntryPermits = named<Client, AclEvent>().when<'JUDGE'>((context, event) => {
    const acl = event.acl.map(({ perms, id }) => ({
      perms,
      id: { ...id, id: id.id.replace(pattern, replacement) },
    }))
    return guards.someEntryPermits({ context, event: { ...event, acl } })
  })
  return variantOf('acl', provide({ guards: { someEntryPermits } }))
}

for (const [mistake, pattern, replacement] of [
  ['an IPv4 block that is one bit too wide', /\/12$/, '/11'],
  ['an IPv6 block that is cut to 64 bits', /\/(65|127)$/, '/64'],
  ['an IPv6 block that admits IPv4', /^::\/0/, '0.0.0.0/0'],
  ['a principal without its host and realm', /\/host@.*/, ''],
] as const)
  test(`ACL-23: ${mistake} is found`, async (t) => {
    t.is(await resultOf('acl', { connections: 1 }, misreading(pattern, replacement)), 'ACL-23')
  })

test("ACL-24: the model acl tries a variant's samples, and accepts a match that the variant defines", async (t) => {
  const variant = {
    ...misreading(/^staff$/, 'carol'),
    samples: {
      identities: [{ scheme: 'sasl', id: 'carol' }],
      acls: [[{ perms: Perms.READ, id: { scheme: 'sasl', id: 'staff' } }]],
    },
  }
  t.is(await resultOf('acl', { connections: 1 }, variant), 'ACL-23')
  t.is(await resultOf('acl', { connections: 1 }, { ...variant, replaces: ['ACL-24'] }), 'holds')
})

/** A variant whose sequential znodes end in the zxid or the time of their creation. */
function numberedBy(field: keyof At): Variant {
  const number = named<TreeContext, TreeEvent>().does<'REQUEST'>((_, { asked }) => {
    const { request, at } = asked
    if (request.op !== 'create' || !request.path.endsWith('-')) return { asked }
    const flags = request.flags - CreateMode.persistentSequential
    return { asked: { ...asked, request: { ...request, flags, path: `${request.path}${at[field]}` } } }
  })
  const change = chain(
    bring({ actions: { number } }),
    patch({ states: { asked: { on: { REQUEST: { '#1': { actions: 'number' } } } } } }),
  )
  return {
    ...variantOf('tree', change),
    replaces: ['TREE-41'],
    stepInvariants: [
      {
        model: 'tree',
        rule: 'OWN-1',
        name: 'no number is taken',
        broken: ({ request, reply }) =>
          request?.path?.endsWith('-') && reply?.err === ErrorCode.NodeExists ? request.path : null,
      },
    ],
  }
}

const realStamps: OwnInvariant = {
  model: 'tree',
  rule: 'OWN-2',
  name: 'zxids and times are those of a history',
  broken: (tree) =>
    [...tree].find(([path, { czxid, ctime }]) => {
      if (path === '/' || path.startsWith('/zookeeper')) return false
      const parent = tree.get(parentOf(path)!)!
      const [, number = czxid] = path.split('-')
      return BigInt(number) !== czxid || czxid <= parent.czxid || czxid > parent.pzxid || ctime === 0
    })?.[0] ?? null,
}

for (const [model, bounds] of [
  ['tree', { requests: 3, 'further-samples': false }],
  ['service', { sessions: 1, requests: 2, scenes: false }],
] as const)
  test(`in the model ${model}, each write has its own zxid, but two can have the same time`, async (t) => {
    t.is(await resultOf(model, bounds, { ...numberedBy('zxid'), invariants: [realStamps] }), 'holds')
    t.is(await resultOf(model, bounds, numberedBy('now')), 'OWN-1')
  })

test('a reaping also reaches a znode that an ephemeral one has replaced', async (t) => {
  const variant = variantOf('tree', provide({ guards: { isNoEphemeral: () => true } }))
  t.is(await resultOf('tree', { requests: 2 }, variant), 'TREE-30')
})

test('SESSION-30: a session also has a timeout that is no multiple of a tick', async (t) => {
  const touch = named<SessionContext, SessionEvents>().does<'TOUCH'>(({ timeOut, settings }, { now }) => ({
    expiresAt: endOfTick(now, settings.tickTime) + timeOut,
  }))
  t.is(
    await resultOf('session', { sessions: 1 }, variantOf('session', provide({ actions: { touch } }))),
    'SESSION-30',
  )
})

test('a watch is also set again across epochs', async (t) => {
  const dataChangedSince = named<object, WatcherEvents>().when(
    (_, event) =>
      'node' in event &&
      event.node !== undefined &&
      BigInt.asUintN(32, event.node.mzxid) > event.relativeZxid,
  )
  const variant = variantOf('watches', provide({ guards: { dataChangedSince } }))
  const bounds = { connections: 1, paths: 1, watches: 1 }
  t.regex(await resultOf('watcher', bounds, variant), /^WATCHER-/)
  t.is(await resultOf('watcher', { ...bounds, 'further-samples': false }, variant), 'not exercised')
})

test('WIRE-71: a malformed frame is no way to end a connection in order', async (t) => {
  const change = patch({ states: { awaitingHandshake: { on: { HANDSHAKE: null } } } })
  t.is(await resultOf('wire', {}, variantOf('wire', change)), 'WIRE-71')
})

test('a holder also writes in an inner state that a variant adds', async (t) => {
  const variant = variantOf('lock', add({ states: { holding: { initial: 'fresh', states: { fresh: {} } } } }))
  const invariants: readonly OwnInvariant[] = [
    {
      model: 'lock',
      rule: 'OWN-3',
      name: 'nobody writes',
      broken: ({ znodes }) =>
        znodes[0]!.find(({ path, data }) => path === '/report' && data === '0000000001')?.path ?? null,
    },
  ]
  t.is(await resultOf('lock', { clients: 1 }, { ...variant, invariants }), 'OWN-3')
})
