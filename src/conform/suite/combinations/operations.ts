/** A parameter of the pairwise tests in `dimensions.ts`: the request under test, on the znode `/p/x`, and the trees on which it succeeds or fails. */

/** How many znodes of the path `/p/x/c` exist. */
export type Depth = 0 | 1 | 2 | 3

export const failures = ['NoNode', 'NodeExists', 'BadVersion', 'NotEmpty', 'NoAuth', 'a later part'] as const
type Failure = (typeof failures)[number]

/** A letter of an ACL's permissions. */
export type Permission = 'c' | 'd' | 'r' | 'w' | 'a'

interface Kind {
  readonly name: string
  /** `VERSION` is the znode's version, or that of its ACL. `ACL` is the program's ACL. */
  readonly requests: readonly string[]
  readonly succeedsAt: readonly Depth[]
  readonly failsAt?: Partial<Record<Failure, readonly Depth[]>>
  readonly permission?: Permission
  readonly isWrite?: boolean
}

export interface Operation extends Kind {
  readonly isFailing: boolean
  readonly isInMulti: boolean
}

export const anyDepth: readonly Depth[] = [0, 1, 2, 3]
export const withParent: readonly Depth[] = [1, 2, 3]
export const withZnode: readonly Depth[] = [2, 3]

const creation = (name: string, request: string): Kind => ({
  name,
  requests: [`${request} data=new ACL`],
  succeedsAt: [1],
  failsAt: { NoNode: [0], NodeExists: withZnode, NoAuth: [1] },
  permission: 'c',
  isWrite: true,
})

const read = (name: string, request: string): Kind => ({
  name,
  requests: [request],
  succeedsAt: withZnode,
  failsAt: { NoNode: [0, 1], NoAuth: withZnode },
  permission: 'r',
})

const versioned = { NoNode: [0, 1], BadVersion: withZnode, NoAuth: withZnode } as const

const change = (name: string, request: string, permission: Permission): Kind => ({
  name,
  requests: [`${request} version=VERSION`],
  succeedsAt: withZnode,
  failsAt: versioned,
  permission,
  isWrite: true,
})

/** Its result doesn't depend on which znodes exist. */
const independent = (name: string, ...requests: readonly string[]): Kind => ({
  name,
  requests: requests.length > 0 ? requests : [name],
  succeedsAt: anyDepth,
})

const multiParts: readonly Kind[] = [
  creation('create', 'create /p/x'),
  creation('create ephemeral', 'create /p/x mode=ephemeral'),
  {
    ...creation('create2 sequential', 'create2 /p/x'),
    // The script can't know the sequential name, so the znode gets the open ACL from the start.
    requests: ['create2 /p/x mode=ephemeralSequential'],
    succeedsAt: withParent,
    failsAt: { NoNode: [0], NoAuth: withParent },
  },
  creation('create2', 'create2 /p/x'),
  creation('createContainer', 'createContainer /p/x'),
  creation('createTTL', 'createTTL /p/x ttl=3600000'),
  { ...change('delete', 'delete /p/x', 'd'), succeedsAt: [2], failsAt: { ...versioned, NotEmpty: [3] } },
  change('setData', 'setData /p/x data=new', 'w'),
]

/** WIRE-54: it is valid only in a multi. */
const check = change('check', 'check /p/x', 'r')

const watchTypes = ['data', 'children', 'persistent', 'persistentRecursive', 'any']

const others: readonly Kind[] = [
  change('setACL', 'setACL /p/x ACL;ip:10.0.0.1:r', 'a'),
  ...['exists', 'getData', 'getChildren', 'getChildren2'].map((op) => read(op, `${op} /p/x watch`)),
  read('getAllChildrenNumber', 'getAllChildrenNumber /p/x'),
  read('multiRead', 'multiRead getData /p/x; getChildren /p/x; getChildren /p'),
  // ADMIN permits it too, and the suite needs that permission to clean up.
  { ...read('getACL', 'getACL /p/x'), failsAt: { NoNode: [0, 1] } },
  independent('getEphemerals', 'getEphemerals /', 'getEphemerals /p/x'),
  independent('sync', 'sync /p/x', 'exists /p/x'),
  independent('addWatch', 'addWatch /p/x', 'addWatch /p mode=persistentRecursive'),
  independent('checkWatches', ...watchTypes.map((type) => `checkWatches /p/x type=${type}`)),
  independent('removeWatches', 'removeWatches /p/x', 'removeWatches /p type=children'),
  independent('setWatches', 'setWatches data=/p/x exist=/p/x/c child=/p,/p/x'),
  independent('setWatches2', 'setWatches2 exist=/p/x persistent=/p recursive=/p/x'),
  independent('auth', 'auth digest bob:secret', 'whoAmI'),
  independent('reconfig', 'reconfig server.1'),
  independent('ping'),
  independent('closeSession'),
]

function outcomes(kind: Kind, isInMulti: boolean): readonly Operation[] {
  const name = isInMulti ? `multi ${kind.name}` : kind.name
  const succeeding = { ...kind, name, isInMulti, isFailing: false }
  if (kind.failsAt === undefined) return [succeeding]
  const failsAt = { ...kind.failsAt, ...(isInMulti && { 'a later part': kind.succeedsAt }) }
  return [succeeding, { ...succeeding, name: `failing ${name}`, failsAt, isFailing: true }]
}

export const operations: readonly Operation[] = [
  ...[...multiParts, ...others].flatMap((kind) => outcomes(kind, false)),
  ...[...multiParts, check].flatMap((kind) => outcomes(kind, true)),
]
