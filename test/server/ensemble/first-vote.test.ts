/** The data with which a server that has just started votes. */
// runner: computes
import test from 'ava'
import { makeZxid } from '../../../spec/broadcast/zxid.js'
import { transactionOf } from '../../../src/simulate/on-servers/spec-packets.js'
import { SteeredEnsemble } from '../../../src/simulate/steered/steered-ensemble.js'
import { txnAt } from '../../model/broadcast/disks.js'

const diskWith = (acceptedEpoch: number, currentEpoch: number, writes: number) => ({
  acceptedEpoch,
  currentEpoch,
  snapshot: { zxid: 0n, transactions: [] },
  log: Array.from({ length: writes }, (_, at) => transactionOf(txnAt(makeZxid(1, at + 1)))),
})

test('ELECTION-12, BROADCAST-15: a vote has the current epoch, not the accepted one, and the last zxid of the log, committed or not', async (t) => {
  const steered = new SteeredEnsemble({ servers: 3, observers: 0 })
  await steered.find([diskWith(1, 1, 2), diskWith(3, 1, 1), diskWith(2, 2, 1)], diskWith(1, 1, 1).log)
  t.is(steered.elections.best([1, 2]), 1)
  t.is(steered.elections.best([1, 2, 3], 1), 3)
})
