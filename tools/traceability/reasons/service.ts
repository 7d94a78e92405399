/** Rules of the service for clients, and of their connections. */
import { concernsBytes, followsFromOthers, type Reason } from './reason.js'

export const ofService: readonly Reason[] = [
  {
    rules: [
      ...['AUTHENTICATION-22', 'AUTHENTICATION-30', 'AUTHENTICATION-31', 'AUTHENTICATION-32'],
      ...['AUTHENTICATION-33', 'AUTHENTICATION-43', 'AUTHENTICATION-51'],
    ],
    forms: ['machine'],
    because: 'the machine gets settings, and what a mechanism makes of each token, as its input',
  },
  {
    rules: [
      'WIRE-10',
      'WIRE-11',
      'WIRE-12',
      'WIRE-15',
      'WIRE-36',
      'WIRE-50',
      'WIRE-51',
      'WIRE-60',
      'WIRE-62',
      'TLS-15',
    ],
    forms: ['machine'],
    because: concernsBytes,
  },
  {
    rules: ['WIRE-18', 'WIRE-81', 'WIRE-82', 'WIRE-83', 'WIRE-84', 'WIRE-85', 'WIRE-86', 'WIRE-87', 'TLS-41'],
    forms: ['machine'],
    because: "it limits all connections together, and the spec's machine is one connection",
  },
  {
    rules: ['AUTHENTICATION-90', 'AUTHENTICATION-91', 'TLS-11', 'TLS-50', 'TLS-51', 'TLS-52'],
    forms: ['code'],
    because: followsFromOthers,
  },
  {
    rules: ['TLS-23', 'TLS-24', 'TLS-25', 'TLS-26', 'TLS-27', 'TLS-66'],
    forms: ['machine'],
    because: "it concerns the content of certificates, and the spec's machine knows only the verdict on them",
  },
  { rules: ['TLS-32'], forms: ['machine', 'code'], because: followsFromOthers },
  {
    rules: ['ACL-25'],
    forms: ['case'],
    because: 'it concerns data on disk or from the leader',
  },
  {
    rules: ['WATCHER-90', 'WATCHER-91', 'WATCHER-92'],
    forms: ['code', 'case'],
    because: 'the server follows 3.9, and the same cases cover 3.8',
  },
  {
    rules: ['SESSION-56'],
    forms: ['machine'],
    because: 'it concerns pauses and full connections, which the models lack',
  },
  {
    rules: ['SESSION-13'],
    forms: ['machine'],
    because: 'the machines get the id of a new session as input',
  },
  {
    rules: ['SESSION-71'],
    forms: ['machine'],
    because: 'it concerns configuration, which the machines get as input',
  },
  {
    rules: ['SESSION-19'],
    forms: ['machine'],
    because: 'ignored input is no part of a machine',
  },
  {
    rules: ['SESSION-22'],
    forms: ['machine'],
    because: "SESSION-25 to SESSION-32 have the server's part, and CLIENT-20 and CLIENT-21 the client's",
  },
  {
    rules: ['SESSION-28'],
    forms: ['machine'],
    because: "the server's output is no input of a session",
  },
  {
    rules: ['WATCHER-38'],
    forms: ['machine'],
    because: 'it leaves an order open, so every order is right',
  },
  {
    rules: ['WIRE-44'],
    forms: ['machine'],
    because: 'it concerns the other connections, and the machine is one connection',
  },
  {
    rules: ['SERVICE-71', 'SERVICE-78'],
    forms: ['machine'],
    because: 'the abstract service has no disk: its writes are durable at once',
  },
  {
    rules: ['SERVICE-72', 'SERVICE-73', 'SERVICE-74', 'SERVICE-75', 'SERVICE-76', 'SERVICE-77'],
    forms: ['machine'],
    because: "an operator's restoration is the end of one service and the start of another",
  },
]
