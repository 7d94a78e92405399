/** Generates random requests as commands of scenario files. */
import fc from 'fast-check'

/** A few paths, so that clients meet; parents, children, an impossible one now and then. */
const path = fc.oneof(
  { weight: 20, arbitrary: fc.constantFrom('/a', '/b', '/a/x', '/a/y', '/a/x/z', '/b/x', '/c') },
  { weight: 1, arbitrary: fc.constant('/') },
  { weight: 1, arbitrary: fc.constantFrom('/a/', '//a', 'a', '/a/../b', '/a//x', '/.') },
)
const mode = fc.oneof(
  { weight: 6, arbitrary: fc.constant('persistent') },
  { weight: 4, arbitrary: fc.constant('ephemeral') },
  { weight: 2, arbitrary: fc.constantFrom('persistentSequential', 'ephemeralSequential', 'container') },
  { weight: 1, arbitrary: fc.constantFrom('persistentWithTTL', '9') },
)
const acl = fc.oneof(
  { weight: 8, arbitrary: fc.constant('world:anyone:cdrwa') },
  {
    weight: 1,
    arbitrary: fc.constantFrom(
      'auth::cdrwa',
      'world:anyone:r',
      'world:anyone:cdr;auth::cdrwa',
      'digest:ann:x:r',
      'ip:127.0.0.1:cdrwa',
      'ip:10.0.0.0/8:cdrwa',
      'ip:127.0.0.0/300:r',
      'null',
      'nobody:here:r',
    ),
  },
)
const version = fc.constantFrom(-1, -1, -1, 0, 1, 2)
const data = fc.constantFrom('', 'one', 'longer', 'null')
const watch = fc.constantFrom('', ' watch', ' watch')

const create = fc
  .tuple(fc.constantFrom('create', 'create', 'create2'), path, data, mode, acl)
  .map(([op, at, bytes, kind, list]) => `${op} ${at} data=${bytes} mode=${kind} acl=${list}`)
const deletion = fc.tuple(path, version).map(([at, expected]) => `delete ${at} version=${expected}`)
const setData = fc
  .tuple(path, data, version)
  .map(([at, bytes, expected]) => `setData ${at} data=${bytes} version=${expected}`)

const part = fc.oneof(
  fc.tuple(path, data, mode).map(([at, bytes, kind]) => `create ${at} data=${bytes} mode=${kind}`),
  fc.tuple(path, mode).map(([at, kind]) => `create2 ${at} mode=${kind}`),
  deletion,
  setData,
  fc.tuple(path, version).map(([at, expected]) => `check ${at} version=${expected}`),
)
const paths = fc
  .uniqueArray(fc.constantFrom('/a', '/b', '/a/x', '/c'), { maxLength: 3 })
  .map((list) => list.join(','))

/** A request that may be sent to a server that others use. */
export const request = fc.oneof(
  { weight: 12, arbitrary: create },
  { weight: 6, arbitrary: deletion },
  { weight: 8, arbitrary: setData },
  {
    weight: 14,
    arbitrary: fc
      .tuple(fc.constantFrom('exists', 'getData', 'getChildren', 'getChildren2'), path, watch)
      .map((words) => words.join(' ').trim()),
  },
  {
    weight: 2,
    arbitrary: fc
      .tuple(path, acl, version)
      .map(([at, list, expected]) => `setACL ${at} acl=${list} version=${expected}`),
  },
  { weight: 4, arbitrary: fc.array(part, { maxLength: 4 }).map((ops) => `multi ${ops.join('; ')}`) },
  {
    weight: 1,
    arbitrary: fc
      .array(
        fc.tuple(fc.constantFrom('getData', 'getChildren'), path).map((words) => words.join(' ')),
        { maxLength: 3 },
      )
      .map((ops) => `multiRead ${ops.join('; ')}`),
  },
  {
    weight: 2,
    arbitrary: fc
      .tuple(fc.constantFrom('getACL', 'sync', 'getAllChildrenNumber'), path)
      .map((words) => words.join(' ')),
  },
  { weight: 1, arbitrary: path.map((at) => `getEphemerals ${at}`) },
  { weight: 1, arbitrary: path.map((at) => `createContainer ${at}`) },
  { weight: 1, arbitrary: fc.constant('deleteContainer') },
  {
    weight: 1,
    arbitrary: fc.tuple(path, fc.constantFrom(0, 5, 4000)).map(([at, ttl]) => `createTTL ${at} ttl=${ttl}`),
  },
  {
    weight: 4,
    arbitrary: fc
      .tuple(path, fc.constantFrom('persistent', 'persistentRecursive', 'persistentRecursive'))
      .map(([at, kind]) => `addWatch ${at} mode=${kind}`),
  },
  {
    weight: 2,
    arbitrary: fc
      .tuple(
        fc.constantFrom('removeWatches', 'checkWatches'),
        path,
        fc.constantFrom('children', 'data', 'any'),
      )
      .map(([op, at, type]) => `${op} ${at} type=${type}`),
  },
  {
    weight: 2,
    arbitrary: fc
      .tuple(fc.constantFrom(0, 3, 6, 100), paths, paths, paths, paths, paths)
      .map(
        ([since, d, e, c, p, r]) =>
          `setWatches2 since=${since} data=${d} exist=${e} child=${c} persistent=${p} recursive=${r}`,
      ),
  },
  { weight: 1, arbitrary: fc.tuple(paths, paths).map(([d, c]) => `setWatches since=2 data=${d} child=${c}`) },
  { weight: 2, arbitrary: fc.constantFrom('auth digest ann:secret', 'auth digest bob:pass', 'auth ip x') },
  { weight: 1, arbitrary: fc.constantFrom('whoAmI', 'ping') },
)
