/** Random walks of the full diagrams of sessions and access control, repeated on the spec's service. */
// runner: computes
import assert from 'node:assert/strict'
import test from 'ava'
import type { AclContext } from '../../../spec/acl/acl-machine.js'
import type { SessionContext } from '../../../spec/session/session-machine.js'
import { type Acl, ErrorCode, type Id, openAcl, Perms, type Request } from '../../../spec/vocabulary/index.js'
import { activeStates, type Move } from '../../../src/site/run/moves.js'
import type { Run } from '../../../src/site/run/run-address.js'
import { create } from '../../support/requests.js'
import { checkWalks } from './random-walks.js'
import { RunningService, ServiceClient } from './service-client.js'

const reachedBy = ({ after }: Move): string => activeStates(after)[0]!.split('/')[1]!

/** The service has no leader, and closes a session in one step. So the comparison ends at a new leader or a closeSession. */
function observeSession({ start }: Run) {
  const server = new RunningService()
  const client = new ServiceClient(server)
  const { timeOut } = start.snapshots[0]!.context as SessionContext
  let [isCompared, isAnswered] = [true, false]
  client.connect({ timeOut })
  return (move: Move) => {
    const { type } = move.offer.event
    isCompared &&= type !== 'NEW_LEADER' && (type !== 'CLOSE' || client.isConnected)
    if (!isCompared) return
    server.now = (move.after.world as { now: number }).now
    const steps: Record<string, () => unknown> = {
      CREATED: () => (isAnswered = client.isConnected),
      TICK: () => server.step({ type: 'tick' }),
      TOUCH: () => assert.equal(client.ask({ op: 'ping' }), ErrorCode.Ok),
      DISCONNECT: () => client.disconnect(),
      RENEW() {
        const isWrong = move.text.includes('wrong password')
        assert.ok(isWrong || isAnswered)
        const isRenewed = client.connect({ timeOut, ...(isWrong && { passwd: new Uint8Array(16) }) })
        assert.equal(move.notes!.join().includes('refuses'), !isRenewed)
      },
      CHECK_EXPIRY: () => server.step({ type: 'giveUp', session: client.id }),
      ENDED: () => server.step({ type: 'expire', session: client.id }),
      CLOSE: () => assert.equal(client.ask({ op: 'closeSession' }), ErrorCode.Ok),
    }
    steps[type]!()
    isCompared = type !== 'CLOSE'
    if (!isCompared || reachedBy(move) === 'opening') return
    const { session } = client
    const open = session?.connection === null ? 'detached' : 'attached'
    assert.equal(reachedBy(move), session === undefined ? 'ended' : session.givenUp ? 'closing' : open)
  }
}

function observeKeeperState() {
  const client = new ServiceClient(new RunningService())
  return (move: Move) => {
    const { type, isReadOnly } = move.offer.event
    if (type === 'WELCOME' && isReadOnly === false) client.connect()
    if (type === 'LOST' && client.isConnected) client.disconnect()
    if (type === 'SESSION_ENDED' || type === 'TIMED_OUT') {
      client.expire()
      client.connect()
    }
    if (type === 'NEW_SESSION') client.id = 0n
    if (type === 'CLOSE' && client.isConnected) client.ask({ op: 'closeSession' })
    if (type === 'IDENTITY_REFUSED' && client.isConnected)
      client.ask({ op: 'auth', authType: 0, scheme: 'magic', auth: null })
    assert.equal(reachedBy(move) === 'SyncConnected', client.isConnected)
  }
}

/** The service is one server, so the walk's other servers and its leader are left out. */
function observeLocalSession({ situation }: Run) {
  const server = new RunningService({
    localSessions: true,
    localSessionsUpgrading: situation === 'upgrading',
  })
  const client = new ServiceClient(server)
  const ephemeral = create('/lock', 3)
  client.connect()
  return (move: Move) => {
    const { type } = move.offer.event
    if (type === 'LEADER_LOST') return
    if (type === 'ASK_TO_OWN' && reachedBy(move) === 'local')
      assert.equal(client.ask(ephemeral), ErrorCode.EphemeralOnLocalSession)
    else if (type === 'ASK_TO_OWN') {
      client.send(ephemeral)
      if (client.session!.isLocal === true) server.step({ type: 'makeGlobal', session: client.id })
      client.serve()
    }
    if (type === 'RENEW_HERE') assert.ok(client.connect())
    if (type === 'CLOSE') client.ask({ op: 'closeSession' })
    if (type === 'OVERDUE') client.expire()
    assert.equal(reachedBy(move) === 'ended', client.session === undefined)
    assert.equal(reachedBy(move) === 'local', client.session?.isLocal === true)
  }
}

const errors: Readonly<Record<string, readonly (number | undefined)[]>> = {
  NoAuth: [ErrorCode.NoAuth],
  AuthFailed: [ErrorCode.AuthFailed],
  closed: [undefined],
  invalid: [ErrorCode.InvalidACL],
  refused: [ErrorCode.NoAuth, ErrorCode.AuthFailed, undefined],
}

function accessRequest({ offer: { event }, text }: Move): Request {
  const { type, perms, scheme, auth, acl } = event
  const [op, path] =
    type === 'JUDGE' ? [perms === Perms.READ ? 'getData' : 'setData', '/app/config'] : text.split(' ')
  if (op === 'create') return create(path!)
  if (op === 'setACL') return { op, path: path!, acl: openAcl, version: -1 }
  if (type === 'REQUEST' || type === 'JUDGE')
    return { op, path, data: null, watch: false, version: -1 } as Request
  if (type === 'GIVE') return create('/new', 0, acl as Acl[])
  return type === 'PROVED'
    ? { op: 'sasl', token: new Uint8Array() }
    : ({ op: 'auth', authType: 0, scheme, auth } as Request)
}

const asSet = (ids: readonly Id[]) => new Set(ids.map(({ scheme, id }) => `${scheme}:${id}`))

function observeAccess({ start, fullDiagram }: Run) {
  const { identities, settings } = start.snapshots[0]!.context as AclContext
  const server = new RunningService({ ...settings, superUsers: ['admin'] })
  const client = new ServiceClient(server, identities.slice(1))
  client.connect()
  for (const path of ['/app', '/app/config']) client.ask(create(path))
  // No request can set an empty ACL.
  const putAcl = (path: string, acl: unknown) => {
    const { tree } = server.state
    server.state = {
      ...server.state,
      tree: new Map(tree).set(path, { ...tree.get(path)!, acl: (acl ?? openAcl) as Acl[] }),
    }
  }
  return (move: Move) => {
    const { parent, identities: proved } = move.offer.event
    const [user] = (proved ?? []) as Id[]
    putAcl('/app', parent)
    putAcl('/app/config', start.world)
    const err = client.ask(accessRequest(move), user && { token: null, identity: user.id })
    assert.ok((errors[reachedBy(move)] ?? [ErrorCode.Ok]).includes(err), `the service answers ${err}`)
    if (fullDiagram === 'identities' && client.isConnected)
      assert.deepEqual(
        asSet((move.after.snapshots[0]!.context as AclContext).identities),
        asSet(server.state.connections.get(client.connection)!.identities),
      )
  }
}

for (const [fullDiagram, observe] of Object.entries({
  session: observeSession,
  keeperState: observeKeeperState,
  localSession: observeLocalSession,
  permission: observeAccess,
  identities: observeAccess,
  acl: observeAccess,
}))
  test(`${fullDiagram}: the service allows each step of a random walk, with the same result`, async (t) => {
    await t.notThrowsAsync(checkWalks(fullDiagram, observe))
  })
