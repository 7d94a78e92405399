/** Rules of what the servers of an ensemble do with each other: elections, broadcasts, changes of members. */
import { concernsBytes, followsFromOthers, type Reason } from './reason.js'

export const betweenServers: readonly Reason[] = [
  {
    rules: [
      10, 11, 12, 20, 21, 22, 23, 24, 25, 26, 27, 28, 30, 31, 32, 33, 34, 35, 36, 37, 38, 39, 40, 41, 50, 51,
      52, 53, 54, 55, 60, 61, 62, 63, 65, 66, 68, 70, 71, 72, 73, 80, 81, 82, 83, 84, 85, 86, 87, 88, 89, 90,
      91, 100, 101, 102, 103, 104, 105, 106, 107, 108, 109, 110, 111, 112, 113, 114, 115, 116, 117, 120, 121,
      122, 130, 131, 132,
    ].map((number) => `PROOF-${number}`),
    forms: ['code'],
    because:
      'it belongs to the abstract protocol or its mapping, which judge the server and are no part of it',
  },
  {
    rules: ['PROOF-64', 'PROOF-67', 'PROOF-123'],
    forms: ['machine', 'code'],
    because: 'it binds the prover, which is no part of the machines or the server',
  },
  {
    rules: ['ENSEMBLE-24'],
    forms: ['machine'],
    because: 'it concerns time, and the machines have no clock',
  },
  {
    rules: ['RECONFIGURATION-86', 'RESTORATION-40', 'TLS-62', 'AUTHENTICATION-67'],
    forms: ['machine', 'code'],
    because: 'it says what operators do',
  },
  {
    rules: ['RESTORATION-11', 'RESTORATION-12'],
    forms: ['machine'],
    because:
      'it says what comes before a restoration or instead of one, and the machine begins when a leader takes it',
  },
  {
    rules: ['RESTORATION-45'],
    forms: ['machine'],
    because: 'it is about files that a crash leaves, and the machines write a snapshot in one step',
  },
  {
    rules: ['RESTORATION-46'],
    forms: ['machine'],
    because: 'it is about a warning; that such a server leaves is in the machine of BROADCAST-26',
  },
  {
    rules: ['RESTORATION-22', 'RESTORATION-23'],
    forms: ['machine'],
    because: "it follows from the broadcast's machines: a snapshot leaves them no committed log",
  },
  {
    rules: ['RECONFIGURATION-34'],
    forms: ['machine'],
    because: 'no step changes: such a server follows, and nothing counts it',
  },
  {
    rules: ['BROADCAST-90', 'BROADCAST-91', 'BROADCAST-92', 'BROADCAST-93', 'BROADCAST-94', 'BROADCAST-95'],
    forms: ['machine'],
    because: concernsBytes,
  },
  {
    rules: [
      ...['FILES-11', 'FILES-20', 'FILES-22', 'FILES-23', 'FILES-30', 'FILES-31'],
      ...['FILES-32', 'FILES-41', 'FILES-44', 'FILES-45'],
      ...['FILES-12', 'FILES-47', 'FILES-48'],
      'FILES-50',
    ],
    forms: ['machine'],
    because: 'it concerns bytes on disk, and the machines have a log and a tree without them',
  },
  {
    rules: [
      ...['ELECTION-70', 'ELECTION-71', 'ELECTION-72', 'ELECTION-73', 'ELECTION-74', 'ELECTION-79'],
      ...['ENSEMBLE-25', 'ENSEMBLE-62'],
    ],
    forms: ['machine'],
    because: 'it concerns connections and bytes, and the machines work on decoded notifications',
  },
  {
    rules: ['ELECTION-38'],
    forms: ['machine'],
    because: 'it only saves time: the machines send the notification again by ELECTION-35',
  },
  {
    rules: ['ELECTION-29', 'ELECTION-59'],
    forms: ['machine', 'code'],
    because: 'it is obsolete',
  },
  {
    rules: ['HISTORY-13', 'HISTORY-14'],
    forms: ['machine'],
    because: 'in the machines, all servers name their terms, and no list of terms grows long',
  },
  {
    rules: ['HISTORY-24', 'HISTORY-41'],
    forms: ['machine'],
    because: 'it concerns messages for operators or the bytes of files, and the machines have neither',
  },
  { rules: ['HISTORY-80', 'HISTORY-81'], forms: ['code'], because: followsFromOthers },
  {
    rules: ['ANSWERS-15'],
    forms: ['machine'],
    because: "it concerns xids, and the machines' writes are unique",
  },
  {
    rules: ['ENSEMBLE-60'],
    forms: ['machine'],
    because: 'the machines can stop between any two steps (ENSEMBLE-30), so also after the last answer',
  },
  {
    rules: ['ENSEMBLE-63'],
    forms: ['machine'],
    because: "it concerns clients' handshakes, and the ensemble's machines only have clients' writes",
  },
  {
    rules: [
      ...[60, 61, 63, 64, 65].map((number) => `TLS-${number}`),
      ...[60, 61, 62, 63, 64, 65, 66, 68].map((number) => `AUTHENTICATION-${number}`),
    ],
    forms: ['machine'],
    because: 'it concerns connections between servers, which election and broadcast take as given',
  },
  {
    rules: [
      ...['QUORUM-35', 'QUORUM-36', 'QUORUM-40', 'QUORUM-41', 'QUORUM-42'],
      ...['ELECTION-81', 'ELECTION-82', 'ELECTION-83', 'ELECTION-84'],
      ...['ELECTION-85', 'ELECTION-86', 'ELECTION-87', 'ELECTION-88', 'ELECTION-89'],
      ...['BROADCAST-70', 'BROADCAST-71', 'BROADCAST-72', 'BROADCAST-73', 'BROADCAST-74'],
      ...['BROADCAST-76', 'BROADCAST-77', 'BROADCAST-78', 'BROADCAST-81', 'BROADCAST-82', 'BROADCAST-85'],
      'ENSEMBLE-47',
      ...['RECONFIGURATION-80', 'RECONFIGURATION-81', 'RECONFIGURATION-82'],
      ...['RECONFIGURATION-84', 'RECONFIGURATION-85'],
      ...['RESTORATION-80', 'RESTORATION-81'],
    ],
    forms: ['code'],
    because: followsFromOthers,
  },
  { rules: ['ELECTION-57', 'ENSEMBLE-11'], forms: ['machine', 'code'], because: followsFromOthers },
  {
    rules: [
      'RECONFIGURATION-51',
      ...['ENSEMBLE-20', 'ENSEMBLE-21', 'ENSEMBLE-31', 'ENSEMBLE-32', 'ENSEMBLE-33', 'ENSEMBLE-40'],
      ...['ENSEMBLE-34', 'ENSEMBLE-35'],
      ...['ENSEMBLE-50', 'ENSEMBLE-51', 'ENSEMBLE-52', 'ENSEMBLE-53', 'ENSEMBLE-54', 'ENSEMBLE-55'],
    ],
    forms: ['code'],
    because: "it defines possible events for the exploration, not a server's behaviour",
  },
  {
    rules: ['QUORUM-22'],
    forms: ['code'],
    because: 'zoo.cfg has no such form, as in Apache: the group must be written',
  },
  {
    rules: ['ELECTION-64'],
    forms: ['machine'],
    because: 'it concerns time, and the machines have no clock: a server can look at any moment',
  },
  {
    rules: [
      ...['RECONFIGURATION-12', 'RECONFIGURATION-13', 'RECONFIGURATION-14', 'RECONFIGURATION-15'],
      ...['RECONFIGURATION-36', 'RECONFIGURATION-60', 'RECONFIGURATION-64'],
    ],
    forms: ['machine'],
    because: 'it concerns the text of a configuration, which the machines get as input',
  },
  {
    rules: ['RECONFIGURATION-57'],
    forms: ['machine'],
    because: 'it concerns ports, and the machines have no addresses',
  },
  {
    rules: ['ELECTION-78'],
    forms: ['machine'],
    because: concernsBytes,
  },
  {
    rules: ['BROADCAST-86'],
    forms: ['machine'],
    because: 'it sets deadlines, and the machines have no clock',
  },
]
