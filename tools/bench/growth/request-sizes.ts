/** The sizes of requests. Where one request should cost little, a row sends N of them, so that a scan shows as a square. */
import {
  type Acl,
  CreateMode,
  ErrorCode,
  type MultiOp,
  openAcl,
  operationsWith,
  Perms,
  type Request,
} from '../../../spec/vocabulary/index.js'
import {
  addWatch,
  anew,
  check,
  create,
  inMultis,
  job,
  logins,
  multi,
  read,
  remove,
  request,
  send,
  setData,
  setWatches,
  type Size,
  times,
  words,
} from './sizes.js'
import { sampleRequest } from '../../../src/compare/scenario/sample-request.js'

const { ephemeral, container, persistentWithTTL } = CreateMode

const each =
  (make: (path: string) => Request, prefix = '/a/') =>
  (n: number) =>
    times(n, (at) => make(prefix + at))
const repeat = (count: number, one: Request): Request[] => times(count, () => one)
const createNew = send((n) => inMultis(n, (at) => create(`/new${at}`)))
const removeNew = send((n) => inMultis(n, (at) => remove(`/new${at}`)))

const creations: readonly ((path: string) => MultiOp)[] = [
  (path) => create(path),
  (path) => ({ ...create(path, ephemeral), op: 'create2' }),
  (path) => ({ ...create(path, container), op: 'createContainer' }),
  (path) => ({ ...create(path, persistentWithTTL), op: 'createTTL', ttl: 1000n }),
]

const setAcl = (path: string, acl: readonly Acl[] = openAcl): Request => ({
  op: 'setACL',
  path,
  acl,
  version: -1,
})
const entry = (scheme: string, id: string): Acl => ({ perms: Perms.ALL, id: { scheme, id } })
/** Only the last entry is for the benchmark's clients. */
const users = (n: number): Acl[] => [
  ...times(n, (at) => entry('digest', `u${at}:x`)),
  entry('ip', '127.0.0.1'),
]
const blocks = (n: number): Acl[] => [
  ...times(n, (at) => entry('ip', `10.${at >> 8}.${at & 255}.0/24`)),
  ...users(0),
]

const quota = (path: string): MultiOp[] =>
  ['', '/zookeeper_limits', '/zookeeper_stats'].map((name) => create(`/zookeeper/quota${path}${name}`))
const counts = '/zookeeper/quota/a/zookeeper_stats'

const deep = (n: number): string => '/d'.repeat(n)
/** V8 doesn't hash the characters of so long a string. */
const long = (at: number): string => `/${String(at).padStart(17_000, '0')}`

/** The requests with a path that leave the znode in place. */
const onPath: readonly ((path: string) => Request)[] = [
  ...(['exists', 'getData', 'getChildren', 'getChildren2'] as const).map(
    (op) => (path: string) => read(op, path, true),
  ),
  ...(['getACL', 'getAllChildrenNumber', 'sync'] as const).map((op) => (path: string) => ({ op, path })),
  setData,
  setAcl,
  check,
  addWatch,
]

export const requestSizes: readonly Size[] = [
  {
    name: 'pipelined requests',
    n: 1000,
    build: send((n) => [create('/a'), ...inMultis(n, (at) => create(`/a/${at}`))]),
    rows: [
      ...creations.map((make) => request(each(make, '/new'), { after: removeNew })),
      request(each(remove, '/new'), { before: createNew }),
      ...onPath.map((make) => request(each(make))),
      ...(['checkWatches', 'removeWatches'] as const).map((op) =>
        request(
          each((path) => ({ op, path, type: 3 })),
          { before: send(each(addWatch)) },
        ),
      ),
      request(each((prefixPath) => ({ op: 'getEphemerals', prefixPath }))),
      request(each(() => ({ op: 'ping' }))),
      request(each(() => ({ op: 'whoAmI' }))),
      request(
        each(() => ({ op: 'deleteContainer' })),
        { err: ErrorCode.BadArguments },
      ),
      request((n) => [setData('/a'), ...repeat(n, read('getData', '/a'))], { detail: 'reads behind it' }),
      request((n) => repeat(n, { op: 'getAllChildrenNumber', path: '/a' }), { detail: 'of N znodes' }),
      // A write needs a handwritten row that undoes it.
      ...operationsWith({ kind: 'read', isExtension: true }).map((op) =>
        request(each((path) => sampleRequest(op, path))),
      ),
    ],
  },
  {
    name: 'parts of a request',
    n: 1500,
    build: send(() => [create('/a')]),
    rows: [
      request((n) => [multi(times(n, (at) => create(`/new${at}`)))], { detail: 'create', after: removeNew }),
      request((n) => [multi(times(n, (at) => remove(`/new${at}`)))], { detail: 'delete', before: createNew }),
      request((n) => [multi(times(n, () => setData('/a')))], { detail: 'setData' }),
      request((n) => [{ op: 'multiRead', ops: times(n, () => read('getData', '/a')) }]),
      request((n) => [setWatches(times(n, (at) => `/w${at}`))], { before: anew() }),
      request((n) => [{ ...setWatches([]), dataWatches: times(n, (at) => `/w${at}`) }], {
        detail: 'all fire',
      }),
      request(
        (n) => {
          const paths = times(n, (at) => `/w${at}`)
          return [
            {
              ...setWatches([]),
              op: 'setWatches2',
              persistentWatches: paths,
              persistentRecursiveWatches: paths,
            },
          ]
        },
        { before: anew() },
      ),
    ],
  },
  {
    name: 'bytes of a field',
    n: 100_000,
    build: send((n) => [
      create('/a'),
      setData('/a', 'x'.repeat(n)),
      create('/ip', 0, [entry('ip', '127.0.0.1'.padStart(n, '0'))]),
    ]),
    rows: [
      request((n) => repeat(10, setData('/a', 'x'.repeat(n)))),
      request(() => repeat(20, read('getData', '/a'))),
      request(() => [{ op: 'multiRead', ops: times(20, () => read('getData', '/a')) }]),
      request((n) => [{ ...create('/b'), data: Buffer.alloc(n) }, remove('/b')], { detail: 'data' }),
      request((n) => [create('/'.padEnd(n, 'x')), remove('/'.padEnd(n, 'x'))], { detail: 'name' }),
      request((n) => [addWatch(deep(n / 2), 1), { op: 'removeWatches', path: deep(n / 2), type: 3 }], {
        detail: 'recursive',
      }),
      request((n) => [setAcl('/a', [entry('digest', 'a:b'.padEnd(n, ':')), ...openAcl])], { detail: 'id' }),
      request((n) => repeat(n / 1000, check('/ip')), { detail: 'id' }),
      request((n) => [{ op: 'auth', authType: 0, scheme: 'digest', auth: Buffer.from('a:'.padEnd(n, 'x')) }]),
      request((n) => [{ op: 'sasl', token: Buffer.alloc(n, 'a=b,') }], {
        before: anew(() => [{ op: 'sasl', token: Buffer.alloc(0) }]),
        err: ErrorCode.AuthFailed,
      }),
    ],
  },
  {
    name: 'entries of an ACL',
    n: 3000,
    build: send((n) => [create('/users', 0, users(n)), create('/blocks', 0, blocks(n))]),
    rows: [
      request((n) => [create('/a', 0, users(n + 1))], { after: send(() => [remove('/a')]) }),
      request((n) => [setAcl('/blocks', blocks(n))]),
      request(() => [{ op: 'getACL', path: '/users' }]),
      request((n) => repeat(n / 10, read('getData', '/blocks'))),
      request((n) => [multi(times(n / 10, () => check('/users')))]),
      job('snapshot'),
    ],
  },
  {
    name: 'identities',
    n: 400,
    build: send((n) => [
      ...logins(n),
      create('/long', 0, users(n)),
      ...inMultis(n, (at) => create(`/${at}`, 0, [entry('digest', `u${at}:x`), ...users(0)])),
    ]),
    rows: [
      request(() => repeat(10, { op: 'whoAmI' })),
      request(() => repeat(10, read('getData', '/long')), { detail: 'N entries' }),
      request((n) => [multi(times(n, (at) => check(`/${at}`)))], { detail: 'N ACLs' }),
      request(() => [create('/a', 0, [entry('auth', '')]), remove('/a')], { detail: 'auth' }),
      request(
        (n) => [
          create(
            '/a',
            0,
            times(5 * n, (at) => entry('auth', String(at))),
          ),
        ],
        { detail: '5 N times auth', err: ErrorCode.BadArguments },
      ),
      request(logins, { before: anew() }),
    ],
  },
  {
    name: 'levels, below a quota',
    n: 200,
    build: send((n) => [...quota('/d'), ...times(n, (at) => create(deep(at + 1)))]),
    rows: [
      ...onPath.map((make) => request((n) => repeat(100, make(deep(n))))),
      request((n) => times(50, () => [create(deep(n + 1)), remove(deep(n + 1))]).flat()),
      request((n) => repeat(100, setData(deep(n))), {
        detail: 'recursive watch',
        before: send(() => [addWatch('/d', 1)]),
      }),
    ],
  },
  {
    name: 'quotas',
    n: 500,
    build: send((n) => [
      create('/a'),
      ...quota('/a'),
      ...times(n, (at) => multi([create(`/a/${at}`), ...quota(`/a/${at}`)])),
    ]),
    rows: [
      request(each(setData)),
      request((n) => [multi(times(n, () => [remove(counts), create(counts)]).flat())], {
        detail: 'recounts',
      }),
      request((n) => [multi(times(n, () => setData('/a')))], {
        detail: 'N keys in the counts',
        before: send((n) => [setData(counts, times(n, (at) => `key${at}=1`).join())]),
      }),
    ],
  },
  {
    name: 'texts of 17 kB',
    n: 100,
    rows: [
      request((n) => times(n, (at) => create(`/new${at}`, 0, [entry('digest', `${long(at)}:x`)])), {
        detail: 'ACLs',
        after: removeNew,
      }),
      request((n) => times(n, (at) => addWatch(long(at))), { before: anew() }),
      ...words('wchp').map((row) => ({
        ...row,
        before: anew((n) => times(n, (at) => addWatch(long(at), at % 2))),
      })),
      request(() => [{ op: 'closeSession' }], {
        before: anew((n) => times(n, (at) => create(long(at), ephemeral))),
      }),
    ],
  },
]
