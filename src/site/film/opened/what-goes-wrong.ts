/** What a reader sees when a rule is broken, in plain words. */
const consequences: Readonly<Record<string, string>> = {
  'BARRIER-30': 'a gate opens too early',
  'BROADCAST-35': 'a server keeps a write that it must remove',
  'BROADCAST-41': 'a server can’t continue after a write is removed',
  'BROADCAST-74': 'two servers have different data',
  'BROADCAST-77': 'a committed write can get lost',
  'BROADCAST-80': 'a server can’t start again',
  'BROADCAST-81': 'a server restarts with data that never existed',
  'BROADCAST-82': 'a server gets a message that it can’t handle',
  'CLIENT-62': 'writes take effect in the wrong order',
  'CLIENT-64': 'a client mixes two sessions up',
  'COUNTER-20': 'an addition counts twice',
  'LOCK-41': 'two clients can hold the same lock',
  'LOCK-44': 'nobody can get the lock any more',
  'LOCK-45': 'a client waits for its own lock',
  'MEMBERSHIP-30': 'a member isn’t listed',
  'MEMBERSHIP-31': 'a member that has left stays listed',
  'QUEUE-30': 'two clients handle the same item',
  'QUEUE-32': 'an item is never handled',
  'RECONFIGURATION-24': 'a server uses an old list of members',
  'RECONFIGURATION-80': 'servers disagree about who is a member',
  'RECONFIGURATION-85': 'the new members can never serve',
  'RESTORATION-31': 'a backup is restored after it was reported as failed',
  'RESTORATION-80': 'a server misses the restored data',
  'SEMAPHORE-30': 'more clients have a lease than may',
  'SEMAPHORE-33': 'a client takes two leases',
  'SERVICE-28': 'a request takes effect twice',
  'VALUE-21': 'a client never learns the newest value',
}

/** @param name of the rule's invariant, for a rule without plain words */
export const whatGoesWrong = (rule: string, name: string): string =>
  consequences[rule] ?? `${rule} is broken: ${name}`
