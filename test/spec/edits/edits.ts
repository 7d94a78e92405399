/** One behavioural edit of each overview's machine, and where its effects show. */
export interface Edit {
  readonly machine: string
  /** The edit of the machine's source, and the same as a variant's `patch` of its states. */
  readonly source: readonly [find: string, replace: string]
  readonly states: object
  readonly scenario: string
  /** The end of the blocks to run, as for `slice`, if the edit makes later commands impossible. */
  readonly blocks?: number
  /** The arguments of `zoospec check`. */
  readonly check: string
  /** Those for the variant, if another model runs it. */
  readonly checkVariant?: string
  readonly modelTest: readonly [file: string, title: string]
  /** The title of a case of `zoospec conform`, if clients can see the edit. */
  readonly conform?: string
}

export const edits: Readonly<Record<string, Edit>> = {
  'ELECTION-40: a server ignores a better vote': {
    machine: 'election',
    source: ["actions: 'adopt'", "actions: 'record'"],
    states: { looking: { on: { NOTIFICATION: { '#6': { actions: 'record' } } } } },
    scenario: 'spec/election/scenarios/empty-start.txt',
    blocks: 3,
    check: '--model election --servers 2 --rounds 1',
    modelTest: ['election', '*quorums, deadlines and desertions*'],
  },
  'BROADCAST-52: a follower acknowledges no write': {
    machine: 'follower',
    source: ["['logOldest', 'ackLogged']", "['logOldest']"],
    states: { broadcast: { on: { LOG: { actions: ['logOldest'] } } } },
    scenario: 'spec/ensemble/scenarios/first-election-and-write.txt',
    blocks: -3,
    check: '--model ensemble --servers 2 --epochs 1 --transactions 1 --crashes 0',
    modelTest: ['broadcast', '*a learner behaves as the spec on paths*'],
  },
  'SESSION-33: ephemerals outlive their session': {
    machine: 'session',
    source: ["['deleteEphemerals', 'closeConnection',", "['closeConnection',"],
    states: { closing: { on: { ENDED: { actions: ['closeConnection', 'detach'] } } } },
    scenario: 'spec/session/scenarios/closing.txt',
    check: '--model service --sessions 1 --requests 1',
    modelTest: ['session', '*blocks and paths take every transition*'],
    conform: 'sequential ephemerals are deleted, too',
  },
  'WATCHER-80: a data watch stays when it fires': {
    machine: 'watchLife',
    source: ["'firesDataChanged',\n            target: 'usedUp',", "'firesDataChanged',"],
    states: { oneTimeWatch: { on: { CHANGE: { '#2': { target: null } } } } },
    scenario: 'spec/watcher/scenarios/once.txt',
    check: '--model service --sessions 1 --requests 2',
    modelTest: ['watcher/watch-life', '*notifies and keeps a watch as the machine does*'],
    conform: 'WATCHER-80',
  },
  'ACL-50: setData needs READ': {
    machine: 'permission',
    source: ["actions: 'needWrite'", "actions: 'needRead'"],
    states: { request: { on: { REQUEST: { '#3': { actions: 'needRead' } } } } },
    scenario: 'spec/acl/scenarios/world-and-ip.txt',
    check: '--model acl',
    checkVariant: '--model service --sessions 1 --requests 1',
    modelTest: ['acl', '*each request needs the spec’s permission*'],
    conform: 'setData needs WRITE',
  },
}
