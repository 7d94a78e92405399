/** The checks of the disks: unsynced and truncated data is not durable. */
// runner: computes
import test from 'ava'
import { OpCode } from '../../spec/vocabulary/index.js'
import { DurableQuorum } from '../../src/simulate/ensemble/oracle/durable-quorum.js'
import { Violation } from '../../src/simulate/ensemble/oracle/violation.js'
import { SimulatedDisk } from '../../src/simulate/simulated-disk.js'
import { logHeader, writeRecord } from '../../src/server/storage/log/log-format.js'
import { JuteWriter } from '../../src/core/wire/index.js'

const folder = '/data/version-2'

function record(zxid: bigint): Buffer {
  const writer = new JuteWriter(256)
  const header = { clientId: 1n, cxid: 1, zxid, time: 0, type: OpCode.closeSession }
  writeRecord(writer, { header, txn: { op: 'closeSession', paths: null } })
  return Buffer.from(writer.view())
}

/** Files with their written content, synced where it is given. */
function diskWith(files: Record<string, readonly Buffer[]>, isSynced = true): SimulatedDisk {
  const disk = new SimulatedDisk()
  disk.makeFolder(folder)
  for (const [name, chunks] of Object.entries(files)) {
    const file = disk.create(`${folder}/${name}`)
    for (const chunk of chunks) file.append(chunk)
    if (isSynced) disk.fsyncFile(`${folder}/${name}`)
  }
  disk.fsyncFolder(folder)
  return disk
}

const oracleOf = (...disks: SimulatedDisk[]) =>
  new DurableQuorum(() => [disks.map((disk, at) => ({ sid: BigInt(at + 1), disk }))])

const log = { 'log.100000001': [logHeader(), record(0x100000001n), record(0x100000002n)] }

test('committed writes are synced on a majority (BROADCAST-54)', (t) => {
  const written = diskWith(log, false)
  const oracle = oracleOf(diskWith(log), written, diskWith({}))
  const broken = t.throws(() => oracle.committed(0x100000002n), { instanceOf: Violation })
  t.is(broken.message, '0x100000002 is committed: durable on 1 of 3 voters (1)')
  written.fsyncFile(`${folder}/log.100000001`)
  t.notThrows(() => oracle.committed(0x100000002n))
  t.throws(() => oracle.committed(0x100000003n), { instanceOf: Violation })
})

test('truncated transactions are not durable (BROADCAST-54)', (t) => {
  const cut = diskWith(log)
  const oracle = oracleOf(diskWith(log), cut, diskWith({}))
  oracle.committed(0x100000002n)
  cut.truncate(`${folder}/log.100000001`, logHeader().length + record(1n).length)
  t.notThrows(() => oracle.committed(0x100000001n))
  t.throws(() => oracle.committed(0x100000002n), { instanceOf: Violation })
})

test('a leader has its epoch and its history on the disks of a majority (BROADCAST-28, BROADCAST-39, BROADCAST-47)', (t) => {
  const epochs = (accepted: number, current: number) => ({
    acceptedEpoch: [Buffer.from(String(accepted))],
    currentEpoch: [Buffer.from(String(current))],
  })
  const behind = diskWith(log)
  const ready = diskWith({ ...epochs(2, 2), ...log })
  const sent = diskWith({ ...epochs(2, 2), 'snapshot.100000002': [Buffer.alloc(8)] })
  const rule = (oracle: DurableQuorum, sid = 1n) => {
    const broken = t.throws(() => oracle.leads(sid, 2, 0x100000002n), { instanceOf: Violation })
    return broken.rule
  }
  t.notThrows(() => oracleOf(ready, sent, behind).leads(1n, 2, 0x100000002n))
  t.is(rule(oracleOf(ready, sent, behind), 3n), 'BROADCAST-47')
  t.is(rule(oracleOf(ready, behind, behind)), 'BROADCAST-28')
  t.is(rule(oracleOf(ready, diskWith({ ...epochs(2, 1), ...log }), behind)), 'BROADCAST-39')
  t.is(rule(oracleOf(ready, diskWith(epochs(2, 2)), diskWith({}))), 'BROADCAST-39')
})
