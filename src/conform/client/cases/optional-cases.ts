/** Test cases of `zoospec conform client` for optional features, such as multi and chroot. An adapter may answer `unsupported`. */
import { type Call, create, exists, getChildren, getData, type MultiPart } from '../calls.js'
import { clientCases } from '../client-case.js'
import { ClientStage } from '../client-stage.js'
import type { FaultProxy } from '../io/fault-proxy.js'
import { highZxids } from './value-cases.js'
import { watchAll } from './watch-cases.js'

const probe = exists('/')
const stat = (path: string): Call => ({ op: 'stat', path })
const sequential = (path: string, ephemeral = false): Call => ({
  op: 'createSequential',
  path,
  data: 'two',
  ephemeral,
})
const multi = (...ops: readonly MultiPart[]): Call => ({ op: 'multi', ops })
const addWatch = (path: string, recursive: boolean): Call => ({ op: 'addWatch', path, recursive })

/** Each part succeeds. */
const parts: readonly MultiPart[] = [
  { op: 'check', path: '/a', version: 0 },
  { op: 'create', path: '/b', data: 'two' },
  { op: 'setData', path: '/a', data: 'three', version: 0 },
  { op: 'create', path: '/c', data: '' },
  { op: 'delete', path: '/b', version: -1 },
]

/** Another client makes each kind of change, at the path and below it. */
async function changeAround(stage: ClientStage, path: string): Promise<void> {
  const other = await stage.other()
  await other.create(path)
  await other.setData(path, 'two')
  await other.create(`${path}/c`)
  await other.setData(`${path}/c`, 'two')
  await other.create(`${path}x`)
  await other.multi([{ delete: `${path}/c` }, { delete: path }, { delete: `${path}x` }])
  await stage.perform('CLIENT-66', probe)
}

/** Starts a client below `/app`. A client without a chroot is asked first, since a library that has none may not start with one. */
async function startInChroot(stage: ClientStage): Promise<FaultProxy> {
  const plain = new ClientStage(stage.options)
  try {
    plain.launch(await plain.proxy())
    await plain.ask({ op: 'chroot' })
  } finally {
    await plain.clear()
  }
  const proxy = await stage.proxy()
  await (await stage.other()).create('/app')
  stage.chroot = '/app'
  await stage.start(proxy)
  return proxy
}

export const optionalCases = clientCases('optional-cases.ts', {
  'CLIENT-29, CLIENT-44: a write names the version that the application expects': async (stage) => {
    await stage.start(await stage.proxy())
    for (const version of [1, 0, 0, 1, -1])
      await stage.perform('CLIENT-44', { op: 'setDataIf', path: '/a', data: 'two', version })
    for (const version of [0, 3]) await stage.perform('CLIENT-44', { op: 'deleteIf', path: '/a', version })
  },

  'CLIENT-44: each field of a Stat reaches the application': async (stage) => {
    stage.values.zxidOffset = highZxids
    stage.values.hasAwkwardSessions = true
    await stage.start(await stage.proxy())
    await stage.perform('CLIENT-44', stat('/none'), create('/own', '', true), stat('/own'))
    // No two fields have the same value.
    const other = await stage.other()
    await stage.pause(2)
    for (let times = 0; times < 4; times++) await other.setData('/a', 'seven..')
    await other.setACL('/a', (await other.getACL('/a')).acl)
    await other.multi([
      { create: '/a/1' },
      { create: '/a/2' },
      { create: '/a/3' },
      { create: '/a/4' },
      { delete: '/a/4' },
    ])
    await stage.perform('CLIENT-44', stat('/a'))
  },

  'CLIENT-29, CLIENT-44: a sequential znode has the name that the server gave it': async (stage) => {
    await stage.start(await stage.proxy())
    await stage.perform('CLIENT-44', sequential('/a/n-'), sequential('/a/n-', true))
  },

  'CLIENT-29, CLIENT-44: a multi has the results of its parts, or the error of the part that failed': async (
    stage,
  ) => {
    await stage.start(await stage.proxy())
    const failing = multi(
      { op: 'create', path: '/d', data: '' },
      { op: 'check', path: '/a', version: 7 },
      { op: 'delete', path: '/a', version: 1 },
    )
    await stage.perform(
      'CLIENT-44',
      multi(...parts),
      failing,
      multi({ op: 'delete', path: '/none', version: -1 }),
    )
  },

  'CLIENT-33: a multi without an answer fails with ConnectionLoss, and is not repeated': async (stage) => {
    const proxy = await stage.proxy()
    await stage.start(proxy)
    proxy.nextOfCall('reply', () => 'cut')
    await stage.ask(multi(...parts), 'CLIENT-33')
    await stage.reconnected()
  },

  'CLIENT-46: a persistent watch reports each change that reaches it': async (stage) => {
    await stage.start(await stage.proxy())
    await stage.perform('CLIENT-46', addWatch('/p', false), addWatch('/r', true))
    for (const path of ['/p', '/r', '/p', '/r']) await changeAround(stage, path)
  },

  'CLIENT-41, WATCHER-60: persistent watches still work on the next connection': async (stage) => {
    const proxy = await stage.proxy()
    await stage.start(proxy)
    await stage.perform('CLIENT-46', addWatch('/p', false), addWatch('/r', true), getData('/a', true))
    for (const path of ['/p', '/r']) {
      await changeAround(stage, path)
      proxy.cut()
      await stage.reconnected()
    }
    for (const path of ['/p', '/r']) await changeAround(stage, path)
  },

  'CLIENT-46, WATCHER-60: a watch that was removed never fires, and is not set again': async (stage) => {
    const proxy = await stage.proxy()
    await stage.start(proxy)
    await watchAll(stage)
    await stage.perform('CLIENT-66', getChildren('/a', true))
    for (const path of ['/a', '/b']) await stage.perform('CLIENT-46', { op: 'removeWatches', path })
    // A watcher that the client has kept fires together with the new one.
    await stage.perform('CLIENT-66', exists('/b', true), create('/b'))
    proxy.cut()
    await stage.reconnected()
    await stage.perform('CLIENT-66', { op: 'delete', path: '/a' })
  },

  'CLIENT-47, CLIENT-48: requests have the chroot, and results do not': async (stage) => {
    await startInChroot(stage)
    // These names begin like the chroot.
    for (const path of ['/app', '/app/app', '/apple'])
      await stage.perform('CLIENT-47', create(path, 'two'), getData(path))
    await stage.perform(
      'CLIENT-47',
      getChildren('/'),
      exists('/'),
      { op: 'setData', path: '/', data: 'root' },
      { op: 'delete', path: '/apple' },
    )
  },

  'CLIENT-48, CLIENT-49: events have no chroot, and watches that are set again do': async (stage) => {
    const proxy = await startInChroot(stage)
    await stage.perform('CLIENT-48', getChildren('/', true), exists('/app', true), create('/app'))
    await watchAll(stage)
    await stage.perform('CLIENT-48', getData('/', true))
    proxy.cut()
    await stage.reconnected()
  },

  'CLIENT-47, CLIENT-48: the parts of a multi have the chroot, and its results do not': async (stage) => {
    await startInChroot(stage)
    await stage.perform('CLIENT-47', multi(...parts))
  },
})
