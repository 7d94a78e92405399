/** Generates faulty servers from a seed, out of the mutants of zoospec's server and the faults of a proxy. */
import { readFileSync } from 'node:fs'
import { ErrorCode, EventType } from '../../../spec/vocabulary/index.js'
import type { Random } from '../../../src/base/random/random.js'
import type * as Embedded from '../../../src/server/io/embedded-server.js'
import { importMutated } from '../../../tools/mutants/import-mutated.js'
import { aclMutants } from '../../../tools/mutants/list/acl.js'
import { treeMutants } from '../../../tools/mutants/list/tree.js'
import { watcherMutants } from '../../../tools/mutants/list/watcher.js'
import {
  applyMutant,
  asClientsSee,
  builtFile,
  type Mutant,
  MutantError,
} from '../../../tools/mutants/mutant.js'
import { type Faults, startFaultyServer } from '../../support/faulty-server.js'

interface ProxyFault extends Faults {
  readonly id: string
}

type Fault = Mutant | ProxyFault

const isMutant = (fault: Fault): fault is Mutant => 'find' in fault
const errorOf = (frame: Buffer): number => frame.readInt32BE(12)

/** The effect of these depends on whether an earlier write is still pending. That is a race, and too rare for a baseline to record. */
const racing = ['outstanding-changes-unseen', 'multi-not-rolled-back', 'multi-half-rolled-back']

const mutantFaults: readonly Mutant[] = [...treeMutants, ...aclMutants, ...watcherMutants].filter(
  (each) => asClientsSee(each).survives === undefined && !racing.includes(each.id),
)

const proxyFaults: readonly ProxyFault[] = [
  { id: 'late-notifications', late: { notification: 3 } },
  { id: 'slow-close', closeDelay: 200 },
  { id: 'crash-at-one-request', endsAt: (op, record) => op === 'getACL' && record.includes('/none') },
  {
    id: 'lost-child-events',
    drops: (frame, op) => op === 'notification' && frame.readInt32BE(16) === EventType.NodeChildrenChanged,
  },
  {
    id: 'null-for-empty-data',
    alter(frame, op) {
      if (op === 'getData' && errorOf(frame) === ErrorCode.Ok && frame.readInt32BE(16) === 0)
        frame.writeInt32BE(-1, 16)
    },
  },
  {
    id: 'general-error-for-versions',
    alter(frame, op) {
      if (op === 'setData' && errorOf(frame) === ErrorCode.BadVersion)
        frame.writeInt32BE(ErrorCode.APIError, 12)
    },
  },
  {
    id: 'failed-multi-in-header',
    alter(frame, op) {
      const hasFailed = op === 'multi' && frame.length > 25 && frame.readInt32BE(16) === -1
      if (!hasFailed) return frame
      frame.writeInt32BE(ErrorCode.APIError, 12)
      return frame.subarray(0, 16)
    },
  },
]

/** From 5 to 15 faults, of which 2 to 4 are a proxy's. */
export function generateFaults(random: Random): readonly Fault[] {
  const count = 5 + random.below(11)
  const faults: Fault[] = random.shuffled(proxyFaults).slice(0, 2 + random.below(3))
  for (const each of random.shuffled(mutantFaults))
    if (faults.length < count && canCombine([...faults, each])) faults.push(each)
  return faults
}

/** A fault that strikes in 5 to 50 % of its chances. It draws from `random` for as long as the server runs. */
export function generateRace(random: Random): ProxyFault {
  const percent = 5 + random.below(46)
  const strikes = () => random.below(100) < percent
  const [race] = random.shuffled<ProxyFault>([
    { id: 'lost-last-reply', drops: (_, op) => op === 'closeSession' && strikes() },
    {
      id: 'error-after-setData',
      alter: (frame, op) =>
        op === 'setData' && errorOf(frame) === ErrorCode.Ok && strikes()
          ? withError(frame, ErrorCode.OperationTimeout)
          : frame,
    },
    {
      id: 'stale-zxid',
      alter: (frame, op) =>
        void (op === 'delete' && strikes() && frame.writeBigInt64BE(frame.readBigInt64BE(4) - 1n, 4)),
    },
    {
      id: 'wrong-event',
      alter: (frame, op) =>
        void (op === 'notification' && strikes() && frame.writeInt32BE(EventType.NodeCreated, 16)),
    },
  ])
  return { ...race!, id: `${race!.id} (${percent} %)` }
}

/** A deterministic bug that none of the other faults has. */
export function generateRegression(random: Random): ProxyFault {
  const [wrong] = random.shuffled(['create', 'delete', 'getData', 'getChildren', 'setData'])
  return {
    id: `system-error-for-missing-znode-in-${wrong!}`,
    alter: (frame, op) =>
      op === wrong && errorOf(frame) === ErrorCode.NoNode ? withError(frame, ErrorCode.SystemError) : frame,
  }
}

function withError(frame: Buffer, err: ErrorCode): Buffer {
  frame.writeInt32BE(err, 12)
  return frame.subarray(0, 16)
}

/** Two mutants can't patch the same code. */
function canCombine(faults: readonly Fault[]): boolean {
  const mutants = faults.filter(isMutant)
  try {
    for (const file of new Set(mutants.map(builtFile))) {
      const own = mutants.filter((each) => builtFile(each) === file)
      own.reduce((text, each) => applyMutant(each, text), readFileSync(file, 'utf8'))
    }
    return true
  } catch (error) {
    if (error instanceof MutantError) return false
    throw error
  }
}

/** @returns a function that starts a new server with these faults */
export async function buildServer(faults: readonly Fault[]) {
  const mutants = faults.filter(isMutant)
  const ofProxy = faults.filter((each): each is ProxyFault => !isMutant(each))
  const mutated =
    mutants.length === 0
      ? undefined
      : ((await importMutated('dist/src/server/io/embedded-server.js', ...mutants)) as typeof Embedded)
  const combined: Faults = {
    ...(Object.assign({}, ...ofProxy) as Faults),
    alter: (frame, op) => ofProxy.reduce((altered, { alter }) => alter?.(altered, op) ?? altered, frame),
    drops: (frame, op) => ofProxy.some(({ drops }) => drops?.(frame, op)),
    isSupervised: true,
    config: { forceSync: 'no' },
  }
  return () => startFaultyServer(combined, mutated?.startServer)
}
