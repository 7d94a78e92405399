/** Rules of clients and their recipes. */
import { followsFromOthers, type Reason } from './reason.js'

export const ofClients: readonly Reason[] = [
  {
    rules: [
      ...['CLIENT-60', 'CLIENT-61', 'CLIENT-62', 'CLIENT-63', 'CLIENT-64', 'CLIENT-65', 'CLIENT-66'],
      ...['LOCK-40', 'LOCK-41', 'LOCK-42', 'LOCK-43', 'LOCK-44', 'LOCK-45', 'LOCK-46'],
      ...['SEMAPHORE-30', 'SEMAPHORE-31', 'SEMAPHORE-32', 'SEMAPHORE-33', 'COUNTER-20', 'COUNTER-21'],
      ...['COUNTER-22', 'MEMBERSHIP-34', 'MEMBERSHIP-35'],
      ...['BARRIER-30', 'BARRIER-31', 'BARRIER-32', 'BARRIER-33', 'BARRIER-34'],
      ...['QUEUE-30', 'QUEUE-31', 'QUEUE-32', 'MEMBERSHIP-30', 'MEMBERSHIP-31', 'MEMBERSHIP-32'],
      ...['TOPIC-30', 'TOPIC-31', 'VALUE-20', 'VALUE-21', 'VALUE-22'],
    ],
    forms: ['code'],
    because: followsFromOthers,
  },
  {
    rules: ['LOCK-22'],
    forms: ['code'],
    because: 'nothing can prevent it',
  },
  {
    rules: ['CLIENT-66'],
    forms: ['machine'],
    because: 'it is the goal of the model',
  },
  {
    rules: ['LOCK-20'],
    forms: ['machine'],
    because: "the machine's token is its znode's number",
  },
  {
    rules: ['SEMAPHORE-15'],
    forms: ['machine'],
    because: 'leases are right without it, only not in order',
  },
  {
    rules: ['BARRIER-13', 'TOPIC-25'],
    forms: ['machine'],
    because: 'it goes as for a lock, whose machine has it',
  },
  {
    rules: ['COUNTER-15'],
    forms: ['machine'],
    because: 'it takes the steps that the machine has, in another order or with another number',
  },
  {
    rules: ['VALUE-14', 'VALUE-15', 'VALUE-16'],
    forms: ['machine'],
    because: 'the machine has a single znode with one value, and it goes in the same way there',
  },
  {
    rules: ['VALUE-10'],
    forms: ['code'],
    because: 'it is an ordinary write',
  },
  {
    rules: ['LOCK-50', 'LOCK-51'],
    forms: ['machine'],
    because: 'it names the znode of a lock, and who reads it',
  },
  {
    rules: ['CLIENT-40', 'CLIENT-43', 'CLIENT-45', 'CLIENT-46'],
    forms: ['machine'],
    because: 'it concerns watches, and the machine has the connection and the requests',
  },
  {
    rules: ['CLIENT-25', 'LOCK-24'],
    forms: ['machine'],
    because: 'it concerns durations, and the machine has no clock',
  },
  {
    rules: ['CLIENT-28', 'CLIENT-29'],
    forms: ['machine'],
    because: "the machine's requests have no paths and no lengths",
  },
  {
    rules: ['CLIENT-58'],
    forms: ['machine'],
    because: "the recipes' machines don't model ACLs",
  },
  {
    rules: ['QUEUE-26'],
    forms: ['machine'],
    because: "the checker's queues are too short for it",
  },
  {
    rules: ['QUEUE-25'],
    forms: ['machine'],
    because:
      "the lock's machine has the same step (LOCK-25), and the queue's model assumes that nobody else deletes a claim",
  },
  {
    rules: ['CLIENT-36', 'CLIENT-37', 'CLIENT-38', 'CLIENT-39'],
    forms: ['machine'],
    because: 'it concerns single requests and their bytes, and the machine only has their order',
  },
  {
    rules: ['CLIENT-80', 'CLIENT-81', 'CLIENT-82', 'CLIENT-83', 'CLIENT-84'],
    forms: ['machine', 'code'],
    because: 'it leaves a library a choice that zoospec/client does not make',
  },
  {
    rules: ['CLIENT-85'],
    forms: ['code'],
    because: 'zoospec/client waits until a server reports the end of the session (CLIENT-16)',
  },
  {
    rules: ['CLIENT-45'],
    forms: ['code'],
    because: 'zoospec/client has only persistent watches (CLIENT-40)',
  },
  {
    rules: ['CLIENT-75', 'CLIENT-76'],
    forms: ['machine'],
    because: 'for the machine, a refused certificate is an attempt that fails',
  },
  {
    rules: ['SESSION-84', 'SESSION-85'],
    forms: ['code', 'case'],
    because: 'it follows from the rules of servers and clients together, which the model lease checks',
  },
  {
    rules: ['CLIENT-54', 'CLIENT-55', 'CLIENT-56'],
    forms: ['machine'],
    because:
      "its durations are finer than the half ticks of the lease's machine, so the simulation checks it",
  },
  {
    rules: ['CLIENT-57'],
    forms: ['machine'],
    because: "the machine doesn't choose among servers",
  },
  {
    rules: ['CLIENT-24'],
    forms: ['code'],
    because: 'it tells how far the other rules can be relied on',
  },
]
