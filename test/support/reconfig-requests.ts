/** Good and bad `reconfig` requests, and what Apache ZooKeeper 3.8.0 answers in an ensemble of servers 1 and 2. */
import type { ErrorName } from '../../spec/vocabulary/index.js'
import type { ReconfigRequest } from '../../src/server/config/next-configuration.js'

export interface Places {
  /** `HOST:QUORUM:ELECTION` of server 1, 2, 3 or 4, on 127.0.0.1 unless there is a host. */
  at(sid: number, host?: string): string
  /** An address of this machine that isn't a loopback address. */
  readonly outside: string
}

export interface ReconfigCase {
  readonly title: string
  readonly ask: (places: Places) => Partial<ReconfigRequest>
  /** NoAuth for a valid request: the client may not change the configuration. */
  readonly apache: ErrorName
  /** Where it isn't Apache's answer. */
  readonly ours?: ErrorName
}

export const reconfigOf = (asked: Partial<ReconfigRequest>): ReconfigRequest => ({
  op: 'reconfig',
  joiningServers: null,
  leavingServers: null,
  newMembers: null,
  curConfigId: -1n,
  ...asked,
})

const whole =
  (...lines: readonly string[]): ReconfigCase['ask'] =>
  (places) => ({ newMembers: filled(lines, places) })
const joining =
  (...lines: readonly string[]): ReconfigCase['ask'] =>
  (places) => ({ joiningServers: filled(lines, places) })
const leaving =
  (leavingServers: string): ReconfigCase['ask'] =>
  () => ({ leavingServers })

/** `@3` is the address of server 3, `@3o` the one that is no loopback address, `OUT` that address alone. */
function filled(lines: readonly string[], { at, outside }: Places): string {
  const text = lines.join()
  return text
    .replace(/@(\d)(o?)/g, (_, sid: string, isOutside: string) =>
      isOutside === '' ? at(Number(sid)) : at(Number(sid), outside),
    )
    .replaceAll('OUT', outside)
}

const rows: readonly (readonly [
  title: string,
  ask: ReconfigCase['ask'],
  apache: ErrorName,
  ours?: ErrorName,
])[] = [
  ['a whole list', whole('server.1=@1;5001', 'server.2=@2;5002'), 'NoAuth'],
  ['a whole list in lines', whole('server.1=@1;5001\nserver.2=@2;5002'), 'NoAuth'],
  ['a whole list without client ports', whole('server.1=@1', 'server.2=@2'), 'NoAuth'],
  [
    'the text of /zookeeper/config',
    whole('server.1=@1:participant\nserver.2=@2:participant\nversion=77'),
    'NoAuth',
  ],
  [
    'a whole list beside a change',
    (at) => ({ ...whole('server.1=@1', 'server.2=@2')(at), leavingServers: 'x' }),
    'NoAuth',
  ],
  ['groups', whole('server.1=@1', 'server.2=@2', 'group.1=1:2', 'weight.1=2'), 'NoAuth'],
  ['one voter', whole('server.1=@1'), 'BadArguments'],
  ['an empty list', whole(''), 'BadArguments'],
  ['one voter and an observer', whole('server.1=@1', 'server.2=@2:observer'), 'MarshallingError'],
  ['only observers', whole('server.1=@1:observer', 'server.2=@2:observer'), 'MarshallingError'],
  ['new servers', whole('server.3=@3', 'server.4=@4'), 'NewConfigNoQuorum'],
  ['too many new servers', whole('server.1=@1', 'server.3=@3', 'server.4=@4'), 'NewConfigNoQuorum'],
  ['one new server', whole('server.1=@1', 'server.2=@2', 'server.3=@3'), 'NoAuth'],
  ['another key', whole('server.1=@1', 'server.2=@2', 'tickTime=1'), 'BadArguments'],
  ['a version that is no number', whole('server.1=@1', 'server.2=@2', 'version=x'), 'MarshallingError'],
  ['a sid that is no number', whole('server.one=@1', 'server.2=@2'), 'MarshallingError'],
  [
    'a weight that is no number',
    whole('server.1=@1', 'server.2=@2', 'group.1=1:2', 'weight.1=x'),
    'MarshallingError',
  ],
  ['a port that is no number', whole('server.1=@1', 'server.2=127.0.0.1:x:1'), 'BadArguments'],
  ['too great a port', whole('server.1=@1', 'server.2=127.0.0.1:70000:1'), 'MarshallingError'],
  ['too great a client port', whole('server.1=@1;70000', 'server.2=@2'), 'MarshallingError'],
  ['no election port', whole('server.1=@1', 'server.2=127.0.0.1:5000'), 'BadArguments'],
  ['one port for both', whole('server.1=@1', 'server.2=127.0.0.1:5000:5000'), 'BadArguments'],
  ['an unknown role', whole('server.1=@1', 'server.2=@2:voter'), 'BadArguments'],
  ['a voter in no group', whole('server.1=@1', 'server.2=@2', 'group.1=1'), 'BadArguments'],
  ['a voter in two groups', whole('server.1=@1', 'server.2=@2', 'group.1=1:2', 'group.2=2'), 'BadArguments'],
  ['weights without groups', whole('server.1=@1', 'server.2=@2', 'weight.1=2'), 'BadArguments'],
  [
    'an unknown server in a group',
    whole('server.1=@1', 'server.2=@2', 'group.1=1:2:7'),
    'MarshallingError',
    'BadArguments',
  ],
  [
    'the weight of an unknown server',
    whole('server.1=@1', 'server.2=@2', 'group.1=1:2', 'weight.7=1'),
    'NoAuth',
    'BadArguments',
  ],
  [
    'a weight below 0',
    whole('server.1=@1', 'server.2=@2', 'group.1=1:2', 'weight.1=-1'),
    'NewConfigNoQuorum',
    'BadArguments',
  ],
  ['an address twice', whole('server.1=@1o', 'server.2=@1o'), 'NoAuth', 'BadArguments'],
  ['a great sid', whole('server.1=@1', 'server.2=@2', 'server.256=@3'), 'NoAuth'],
  ['port 0', whole('server.1=@1', 'server.2=127.0.0.1:0:1'), 'NoAuth', 'BadArguments'],

  ['no change', () => ({}), 'NoAuth'],
  ['a later version', () => ({ curConfigId: 0x1_0000_0001n }), 'BadVersion'],
  ['a negative version', () => ({ curConfigId: -2n }), 'BadVersion'],
  ['the active version', () => ({ curConfigId: 0x1_0000_0000n }), 'NoAuth'],
  ['a wrong version and a wrong list', () => ({ curConfigId: 5n, newMembers: 'x' }), 'BadVersion'],

  ['a server joins', joining('server.3=@3;5003'), 'NoAuth'],
  ['an observer joins', joining('server.3=@3:observer;5003'), 'NoAuth'],
  ['two servers join', joining('server.3=@3;5003', ' server.4=@4;5004'), 'NewConfigNoQuorum'],
  ['a member joins again', joining('server.1=@1;5001'), 'NoAuth'],
  ['a member joins with another address', joining('server.1=@3;5001'), 'NoAuth'],
  ['a voter becomes an observer, and one is left', joining('server.1=@1:observer;5001'), 'BadArguments'],
  [
    'servers join whose clients are on their own machines',
    joining('server.3=@3:observer;127.0.0.1:5003', 'server.4=@4:observer;127.0.0.1:5003'),
    'NoAuth',
  ],
  ['a joining server without the word server', joining('3=@3;5003'), 'NoAuth'],
  ['a joining server without a client port', joining('server.3=@3'), 'BadArguments'],
  ['a joining server without an address', joining('server.3'), 'BadArguments'],
  ['a joining server in a second line', joining('server.3=@3;5003\nserver.4=@4;5004'), 'BadArguments'],
  ['a joining server without a number', joining('server.x=@3;5003'), 'MarshallingError'],
  ['a joining server with too great a port', joining('server.3=127.0.0.1:70000:1;2'), 'MarshallingError'],
  ['a joining server with one port for both', joining('server.3=127.0.0.1:5000:5000;5003'), 'BadArguments'],
  ['a joining server with an unknown role', joining('server.3=@3:voter;5003'), 'BadArguments'],
  [
    'a joining server with a member’s address',
    joining('server.3=@3o;5003', 'server.4=@3o;5004'),
    'BadArguments',
  ],
  [
    'a joining server with a member’s client port',
    joining('server.3=@3o;OUT:5003', 'server.4=@4o;OUT:5003'),
    'BadArguments',
  ],
  [
    'a joining server whose port is a client port',
    joining('server.3=@3o;OUT:5', 'server.4=OUT:5:6;7'),
    'BadArguments',
  ],
  [
    'a joining server with a member’s loopback address',
    joining('server.3=@1;5003'),
    'NoAuth',
    'BadArguments',
  ],
  ['a joining server with a great sid', joining('server.256=@3;5003'), 'NoAuth'],
  ['a server leaves, and one is left', leaving('2'), 'BadArguments'],
  ['an unknown server leaves', leaving('7'), 'NoAuth'],
  ['a leaving server that is no number', leaving('server.2'), 'MarshallingError'],
  [
    'a server leaves and joins',
    (at) => ({ ...leaving('2')(at), ...joining('server.2=@2;5002')(at) }),
    'NoAuth',
  ],
  [
    'a server is replaced',
    (at) => ({ ...leaving('2')(at), ...joining('server.3=@3;5003')(at) }),
    'NewConfigNoQuorum',
  ],
]

export const requests: readonly ReconfigCase[] = rows.map(([title, ask, apache, ours]) => ({
  title,
  ask,
  apache,
  ...(ours === undefined ? {} : { ours }),
}))

/** The answers of an ensemble of server 1 alone, with `standaloneEnabled=false`. */
export const requestsToOne: readonly ReconfigCase[] = [
  { title: 'one voter', ask: whole('server.1=@1'), apache: 'NoAuth' },
  { title: 'an empty list', ask: whole(''), apache: 'MarshallingError', ours: 'BadArguments' },
  { title: 'an observer joins', ask: joining('server.3=@3:observer;5003'), apache: 'NoAuth' },
  { title: 'a second server joins', ask: joining('server.3=@3;5003'), apache: 'NewConfigNoQuorum' },
  { title: 'the last server leaves', ask: leaving('1'), apache: 'BadArguments' },
]
