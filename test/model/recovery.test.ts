/** The server's recovery beside the spec's machine: both start from the machine's snapshot and log, and agree after each transaction. */
// runner: computes
import { deepStrictEqual } from 'node:assert'
import test from 'ava'
import * as fc from 'fast-check'
import { recoveryInvariants } from '../../spec/files/recovery-invariants.js'
import { recoveryMachine } from '../../spec/files/recovery-machine.js'
import {
  isRecovered,
  type RecoveryBounds,
  type RecoveryWorld,
  recoveryWorld,
  writtenPaths,
} from '../../spec/files/recovery-world.js'
import {
  childPaths,
  ephemeralPaths,
  type Replayed,
  type Transaction as SpecTransaction,
} from '../../spec/files/replay-model.js'
import { OpCode } from '../../spec/vocabulary/index.js'
import { silent } from '../../src/base/platform/logger.js'
import { Coverage } from '../../src/check/coverage/coverage.js'
import { coveredMachine } from '../../src/check/coverage/covered-steps.js'
import { pack } from '../../src/check/values/packed.js'
import type { MultiTxnPart, Transaction, Txn } from '../../src/core/tree/txn.js'
import { foldersOf, makeFolders } from '../../src/server/storage/folders.js'
import { fileName } from '../../src/server/storage/names.js'
import { recover, type RecoveryResult } from '../../src/server/storage/recovery.js'
import { readSnapshot } from '../../src/server/storage/snapshot/read-snapshot.js'
import { SimulatedDisk } from '../../src/simulate/simulated-disk.js'
import { writeDurably } from '../support/crashing-disk.js'
import { encodeDatabase, sealSnapshot } from '../support/fuzzy-snapshot.js'
import { runs } from '../support/runs.js'
import { inGate } from '../support/skips.js'
import { logBytes, noCompression } from '../support/stored-history.js'

const folders = foldersOf('/data', null)
const treeOptions = { extendedTypes: false }
const paths = ['/', ...writtenPaths]

function toTxn(each: SpecTransaction): Txn {
  switch (each.type) {
    case 'CREATE':
      return { ...each, op: 'create', ephemeral: each.ephemeralOwner !== 0n }
    case 'DELETE':
      return { ...each, op: 'delete' }
    case 'SET_DATA':
      return { ...each, op: 'setData' }
    case 'SET_ACL':
      return { ...each, op: 'setACL', version: each.aversion }
    case 'CREATE_SESSION':
      return { op: 'createSession', timeOut: 4000 }
    case 'CLOSE_SESSION':
      return { ...each, op: 'closeSession' }
  }
}

function toLog(log: readonly SpecTransaction[]): Transaction[] {
  return [...new Set(log.map(({ zxid }) => zxid))].map((zxid) => {
    const parts = log.filter((each) => each.zxid === zxid)
    const txn: Txn =
      parts.length === 1 ? toTxn(parts[0]!) : { op: 'multi', txns: parts.map(toTxn) as MultiTxnPart[] }
    const clients = parts.map((each) =>
      'session' in each ? each.session : 'ephemeralOwner' in each ? each.ephemeralOwner : 0n,
    )
    const clientId = clients.find((id) => id !== 0n) ?? 0n
    return { header: { clientId, cxid: 0, zxid, time: parts[0]!.now, type: OpCode[txn.op] }, txn }
  })
}

const specZnodes = ({ tree, orphans }: Replayed) =>
  paths.map((path) => {
    const node = tree.get(path)
    const children = childPaths(tree, path).filter((child) => !orphans.includes(child))
    return (
      node && { ...node, data: [...node.data!], children: children.map((child) => child.split('/').at(-1)) }
    )
  })

const serverZnodes = (tree: RecoveryResult['tree']) =>
  paths.map((path) => {
    const node = tree.get(path)
    if (node === undefined) return undefined
    const { numChildren, dataLength, ...stat } = tree.stat(node)
    const names = tree.childNames(node)
    deepStrictEqual([numChildren, dataLength], [names.length, node.data!.length])
    const children = names.filter((name) => name !== 'zookeeper').sort()
    return { ...stat, cversion: node.creations, data: [...node.data!], acl: node.acl, children }
  })

function startServer(zxid: bigint, snapshot: Buffer, log: readonly Transaction[]): RecoveryResult {
  const disk = new SimulatedDisk()
  makeFolders(disk, folders)
  writeDurably(disk, `${folders.snapshots}/${fileName('snapshot', zxid)}`, snapshot)
  writeDurably(disk, `${folders.logs}/${fileName('log', zxid + 1n)}`, logBytes(log, 0))
  return recover({
    disk,
    compression: noCompression,
    folders,
    tree: treeOptions,
    trustEmpty: false,
    logger: silent,
  })
}

function createModel(bounds: RecoveryBounds) {
  const coverage = new Coverage()
  const machine = coveredMachine(recoveryMachine, undefined, coverage)
  const { initial, steps, next } = recoveryWorld(
    {
      can: ({ value, context }, event) => machine.can(value, context, event),
      step: (server, event) => machine.step(server.value, server.context, event) ?? server,
    },
    bounds,
  )

  function compareRecovery(crashed: RecoveryWorld): void {
    const snapshot = sealSnapshot(encodeDatabase(crashed.context))
    const log = toLog(crashed.context.log)
    const zxid = BigInt(crashed.lastZxid - log.length)
    const { tree } = readSnapshot([snapshot], treeOptions, zxid)
    let world = crashed
    for (const transaction of log) {
      tree.apply(transaction, () => {})
      while (world.context.log[0]?.zxid === transaction.header.zxid) world = next(world, { kind: 'replay' })
      deepStrictEqual(serverZnodes(tree), specZnodes(world.context))
    }
    world = next(world, { kind: 'replay' })
    deepStrictEqual(
      [isRecovered(world), recoveryInvariants.flatMap((each) => each.broken(world) ?? [])],
      [true, []],
    )

    const server = startServer(zxid, snapshot, log)
    deepStrictEqual(serverZnodes(server.tree), specZnodes(world.context))
    deepStrictEqual(
      new Map([...server.sessions.keys()].map((id) => [id, [...server.tree.ephemeralsOf(id)].sort()])),
      new Map(world.context.sessions.map((id) => [id, ephemeralPaths(world.context.tree, id)])),
    )
  }

  return { first: initial(machine.initial()), steps, next, compareRecovery, coverage }
}

test('FILES-24, FILES-46, BROADCAST-11: the server recovers like the machine after random writes and multis', async (t) => {
  const { first, steps, next, compareRecovery } = createModel({
    writes: 20,
    znodes: 4,
    sessions: 2,
    multis: true,
  })
  const property = fc.property(fc.array(fc.nat(999), { maxLength: 40, size: 'max' }), (choices) => {
    let world = first
    for (let at = 0; world.value !== 'replaying'; at++) {
      const allowed = steps(world)
      // The first step is the server's. Every third choice takes it, so that the snapshot keeps up with the writes.
      const choice = choices[at] ?? 0
      world = next(world, allowed[choice < 333 ? 0 : choice % allowed.length]!)
    }
    compareRecovery(world)
  })
  await t.notThrowsAsync(() => fc.assert(property, { numRuns: runs(500) }))
})

inGate(test)(
  'FILES-46, ACL-25: the server recovers like the machine from every snapshot of three writes',
  (t) => {
    const { first, steps, next, compareRecovery, coverage } = createModel({
      writes: 3,
      znodes: 2,
      sessions: 1,
      multis: false,
    })
    const worlds = new Map([['first', first]])
    for (const world of worlds.values()) {
      if (world.value === 'replaying') compareRecovery(world)
      else
        for (const after of steps(world).map((step) => next(world, step)))
          worlds.set(JSON.stringify(pack(after)), after)
    }
    t.deepEqual(
      coverage.covered().transitions.filter(({ taken }) => taken === 0),
      [],
    )
  },
)
