/** Random programs that aim at watches: three clients, one branch of the tree, and blocks that set a watch and then write. */
import * as fc from 'fast-check'
import { type Action, connect, disconnect, send } from '../support/lockstep.js'

type Block = fc.Arbitrary<readonly Action[]>

/** `/pq` begins like `/p` without being below it. */
const path = fc.constantFrom('/p', '/p', '/p/x', '/p/x', '/p/x/y', '/pq', '/')
const client = fc.constantFrom('a', 'b', 'c')
const at = (requests: readonly string[]) => (target: string) =>
  fc.constantFrom(...requests).map((request) => request.replaceAll('PATH', target))

const watchOn = at([
  ...['exists', 'getData', 'getChildren', 'getChildren2'].map((op) => `${op} PATH watch`),
  'addWatch PATH',
  'addWatch PATH mode=persistentRecursive',
])

const writeTo = at([
  'create PATH',
  'delete PATH',
  'setData PATH',
  'setData PATH data=other',
  'create PATH/x',
  'delete PATH/x',
  'multi delete PATH; create PATH',
  'multi create PATH/z; setData PATH; delete PATH/z',
  'multi setData PATH; delete /missing',
  'setData PATH version=77',
  'setACL PATH acl=world:anyone:cdwa',
  'setACL PATH',
])

const askAbout = at([
  ...['checkWatches', 'removeWatches'].flatMap((op) =>
    [1, 2, 3, 4, 5, 6].map((type) => `${op} PATH type=${type}`),
  ),
  'addWatch PATH mode=2',
  ...['exists', 'getData', 'getChildren', 'getChildren2'].map((op) => `${op} PATH`),
  'multiRead getData PATH watch; getChildren PATH watch',
])

const list = fc.array(path, { maxLength: 2 }).map((paths) => paths.join())
const setWatches = fc
  .tuple(fc.constantFrom('setWatches', 'setWatches2'), fc.nat(16), list, list, list, list, list)
  .map(
    ([op, since, data, exist, child, persistent, recursive]) =>
      `${op} since=${since} data=${data} exist=${exist} child=${child} persistent=${persistent} recursive=${recursive}`,
  )

const watchThenWrite: Block = path.chain((target) =>
  fc
    .tuple(
      fc.array(fc.tuple(client, watchOn(target)), { minLength: 1, maxLength: 3 }),
      fc.array(fc.tuple(client, askAbout(target)), { maxLength: 2 }),
      fc.array(fc.tuple(client, writeTo(target)), { minLength: 2, maxLength: 3 }),
    )
    .map((parts) => parts.flat().map(([who, request]) => send(who, request))),
)

/** WATCHER-54: one client sets lasting watches, removes their halves, and sets them again. */
const halveThenWrite: Block = path.chain((target) => {
  const add = at([
    'addWatch PATH',
    'addWatch PATH mode=persistentRecursive',
    'setWatches2 persistent=PATH recursive=PATH',
  ])(target)
  const halve = at(['removeWatches PATH type=1', 'removeWatches PATH type=2'])(target)
  const later = fc.array(fc.oneof(add, halve, askAbout(target), writeTo(target)), {
    minLength: 4,
    maxLength: 8,
  })
  return fc
    .tuple(client, add, halve, later)
    .map(([who, ...requests]) => requests.flat().map((request) => send(who, request)))
})

/** WATCHER-40 to WATCHER-43: reads that wait behind writes, and notifications between the replies. */
const inOneChunk: Block = fc
  .tuple(
    client,
    path.chain((target) =>
      fc.array(fc.oneof(watchOn(target), writeTo(target), askAbout(target)), { minLength: 3, maxLength: 6 }),
    ),
  )
  .map(([who, requests]) => [send(who, ...requests)])

const missThenReturn: Block = fc
  .tuple(client, fc.boolean(), path.chain(writeTo), setWatches, path.chain(writeTo))
  .map(([who, isLost, missed, request, later]) => [
    ...(isLost ? [disconnect(who)] : []),
    send(who === 'b' ? 'c' : 'b', missed),
    connect(who, { renews: true }),
    send(who, request, later),
  ])

/** WATCHER-71. With a single ephemeral, the order of the deletions is defined. */
const ownThenClose: Block = fc
  .tuple(client, client, fc.constantFrom('/p', '/p/e').chain(watchOn))
  .map(([owner, watcher, request]) => [
    send(owner, 'create /p/e mode=ephemeral'),
    send(watcher, request),
    send(owner, 'closeSession'),
    connect(owner),
  ])

export const programs: Block = fc
  .array(
    fc.oneof(
      { weight: 6, arbitrary: watchThenWrite },
      { weight: 3, arbitrary: inOneChunk },
      { weight: 2, arbitrary: missThenReturn },
      { weight: 2, arbitrary: halveThenWrite },
      { weight: 1, arbitrary: ownThenClose },
    ),
    { minLength: 2, maxLength: 8 },
  )
  .map((blocks) => [connect('c'), send('b', 'multi create /p; create /p/x'), ...blocks.flat()])

/** The tables change their representation with their size: many clients watch one path, and one client many paths. */
export const crowds: Block = fc
  .tuple(fc.integer({ min: 18, max: 22 }), watchOn('/p'))
  .map(([size, request]) => {
    const names = Array.from({ length: size }, (_, number) => `n${number}`)
    return [
      send('b', 'create /p'),
      ...names.flatMap((name) => [connect(name), send(name, request), send('a', `exists /p/${name} watch`)]),
      disconnect('n1'),
      send('n2', 'removeWatches /p'),
      send('b', 'setData /p', 'create /p/n3', 'delete /p/n3', 'setData /p'),
      disconnect('a'),
    ]
  })
