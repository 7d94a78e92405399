/** The spec's service does what the labels of the watch full diagrams say, and must notify the client as their panel says. */
// runner: computes
import assert from 'node:assert/strict'
import test from 'ava'
import {
  ErrorCode,
  EventType,
  openAcl,
  Perms,
  type Request,
  WatcherType,
} from '../../../spec/vocabulary/index.js'
import { describeStep } from '../../../src/site/run/describe-step.js'
import { activeStates, type Move } from '../../../src/site/run/moves.js'
import { runnables } from '../../../src/site/run/runnables.js'
import { create } from '../../support/requests.js'
import { checkWalks } from './random-walks.js'
import { RunningService, ServiceClient } from './service-client.js'

const [path, child, version] = ['/app', '/app/child', -1]
const unreadable = openAcl.map(({ id }) => ({ perms: Perms.ALL & ~Perms.READ, id }))
const hide: Request = { op: 'setACL', path, acl: unreadable, version }
const setData: Request = { op: 'setData', path, data: null, version }
const remove: Request = { op: 'delete', path, version }

const writes: Readonly<Record<string, readonly Request[]>> = {
  'create /app': [create(path)],
  'create /app, without READ for the client': [create(path, 0, unreadable)],
  'setData /app': [setData],
  'delete /app': [remove],
  'create /app/child': [create(child)],
  'setData /app/child': [{ ...setData, path: child }],
  'delete /app/child': [{ ...remove, path: child }],
  'the client loses READ': [hide],
  'nothing has changed': [],
  '/app got new data': [setData],
  '/app got new data, and the client lost READ': [setData, hide],
  '/app got a child': [create(child)],
  '/app was created': [create(path)],
  '/app was deleted': [remove],
  '/app was created and deleted': [create(path), remove],
}

function setWatches(kind: string, relativeZxid: bigint): Request {
  const list = (name: string) => (name === kind ? [path] : [])
  return {
    op: 'setWatches2',
    relativeZxid,
    dataWatches: list('data'),
    existWatches: list('exist'),
    childWatches: list('child'),
    persistentWatches: list('persistent'),
    persistentRecursiveWatches: list('recursive'),
  }
}

function parseRequest(label: string, zxid: bigint): Request {
  const words = label.split(' ')
  const [op] = words
  if (op === 'getData' || op === 'getChildren' || op === 'exists') return { op, path, watch: true }
  if (op === 'addWatch') return { op, path, mode: label.endsWith('recursive') ? 1 : 0 }
  if (op === 'removeWatches') return { op, path, type: WatcherType[words.at(-1) as keyof typeof WatcherType] }
  if (op === 'setWatches:') return setWatches(words[2]!, label.includes('missed') ? 0n : zxid)
  if (label === 'the client removes the watch') return { op: 'removeWatches', path, type: WatcherType.any }
  assert.equal(label, 'the client closes its session')
  return { op: 'closeSession' }
}

function observeWatches(fullDiagram: string) {
  const server = new RunningService({ keepsWatchesByMode: fullDiagram !== 'watcher' })
  const [client, writer] = [new ServiceClient(server), new ServiceClient(server)]
  const write = (label: string) => {
    for (const request of writes[label]!) assert.equal(writer.ask(request), ErrorCode.Ok, label)
  }
  const perform = (label: string, { before }: Move): number | undefined => {
    const { zxid } = server.state
    const [, meanwhile] = label.split('reconnect; meanwhile ')
    if (label in writes) write(label)
    else if (label.startsWith('the connection')) client.disconnect()
    else if (label.endsWith('session has expired')) client.expire()
    else if (meanwhile === undefined) return client.ask(parseRequest(label, zxid))
    else {
      write(meanwhile)
      assert.ok(client.connect())
      return client.ask(setWatches((before.snapshots[0]!.context as { kind: string }).kind, zxid))
    }
    return undefined
  }
  client.connect()
  writer.connect()
  write('create /app')
  return (move: Move) => {
    const { title, lines } = describeStep(runnables.get(fullDiagram)!, move)
    const errors = title.split(', then ').map((label) => perform(label, move))
    const notified = server.outputs.splice(0).flatMap((output) => {
      if (output.type !== 'notification') return []
      const { event } = output.notification
      return `The client gets ${Object.entries(EventType).find(([, type]) => type === event.type)![0]} for ${event.path}.`
    })
    assert.deepEqual(
      lines.filter((line) => line.startsWith('The client gets')),
      notified,
    )
    assert.equal(lines.join().includes('NoWatcher'), errors.includes(ErrorCode.NoWatcher))
    assert.equal(
      activeStates(move.after).some((id) =>
        /(oneTimeWatch|persistentWatch|standard|persistent|Recursive)$/.test(id),
      ),
      client.isConnected && client.ask({ op: 'checkWatches', path, type: WatcherType.any }) === ErrorCode.Ok,
    )
  }
}

for (const fullDiagram of ['watchLife', 'watches', 'watcher'])
  test(`${fullDiagram}: the service allows each step of a random walk, with the same notifications`, async (t) => {
    await t.notThrowsAsync(checkWalks(fullDiagram, () => observeWatches(fullDiagram)))
  })
