/** Changes of the protocol: each as a variant's file, and as a patch of zoospec's server. A "slip" is a wrong patch. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { ExecutionContext } from 'ava'
import type { Mutant } from '../../../tools/mutants/mutant.js'
import { temporaryFolder } from '../../support/folders.js'

const tutorial = readFileSync('docs/changing-the-protocol.md', 'utf8').matchAll(
  /^```ts file=(\S+)\n([^]*?)^```$/gm,
)

const variantOf = (id: string, machines: string): string => `
import { usualSync } from 'zoospec/spec/broadcast/leader-actions'
import { chooseSync, patch } from 'zoospec/variant'
const snap = ({ database }) => ({ packets: null, upTo: database.lastProcessed })
export const variant = { id: '${id}', title: '${id}', forbidden: [], bounds: {}, machines: { ${machines} } }`

const atUpToDate =
  "states: { synchronization: { states: { awaitingUptodate: { on: { UPTODATE: { actions: ['startServing'] } } } } } }"

const files = {
  ...Object.fromEntries([...tutorial].map(([, name, text]) => [name!, text!])),
  'always-snap.ts': variantOf('always-snap', 'leader: chooseSync(snap)'),
  'snap-if-behind.ts': variantOf(
    'snap-if-behind',
    'leader: chooseSync((leader, learner) => (learner.lastZxid < leader.database.lastProcessed ? snap : usualSync)(leader, learner))',
  ),
  'silent-uptodate.ts': variantOf('silent-uptodate', `follower: patch({ ${atUpToDate} })`),
}

export const variantFile = (t: ExecutionContext, id: string): string =>
  join(temporaryFolder(t, files), `${id}.ts`)

const patchOf = (file: string, find: string, replace: string): Mutant => ({
  id: replace,
  file: `src/core/broadcast/${file}.ts`,
  find,
  replace,
  rules: [],
})

const acceptsLaterAck = patchOf('leader-role', 'message.zxid === last + 1n', 'message.zxid > last')
const countsAck = (code: string) => patchOf('leader-role', 'learner.acknowledged = message.zxid;', code)
const acksOnly = (condition: string) => [
  patchOf('learner-role', 'logged(durable) {', 'logged(durable) { const first = this.waiting.peek();'),
  patchOf('learner-role', 'this.waiting.shift();', `this.waiting.shift(); if (!(${condition})) continue;`),
]
const acksLast = acksOnly('!(this.waiting.peek() <= durable)')

/** By the ids of their variants. */
export const patches = {
  'cumulative-acks': [acceptsLaterAck, ...acksLast],
  'always-snap': [patchOf('synchronize', 'if (forceSnapSync)', 'if (true)')],
  'silent-uptodate': [patchOf('learner-role', 'ackUptodate() {', 'ackUptodate() { return;')],
}

/** Not a change of the protocol: the server only needs long to store an epoch. */
export const slowEpochs: Mutant = {
  id: 'slow-epochs',
  file: 'src/server/storage/epoch-files.ts',
  find: 'async writeAccepted(epoch) {',
  replace: 'async writeAccepted(epoch) { await new Promise((resolve) => setTimeout(resolve, 700));',
  rules: [],
}

const coversTwo =
  'if (message.zxid <= learner.acknowledged + 2n || message.zxid <= this.proposals.lastCommitted + 2n)'

export const slipsOfCumulativeAcks = {
  'an ACK covers only one earlier proposal': [
    acceptsLaterAck,
    ...acksLast,
    countsAck(`${coversTwo} learner.acknowledged = message.zxid;`),
  ],
  'a follower acknowledges the first proposal of a batch': [acceptsLaterAck, ...acksOnly('zxid === first')],
  'an ACK also covers later proposals': [
    acceptsLaterAck,
    ...acksLast,
    countsAck('learner.acknowledged = this.proposals.lastProposed;'),
  ],
}
