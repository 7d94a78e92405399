/** `npm run bench -- large`: a server with a million znodes: its start, its memory, and how long reads wait during a snapshot. */
import { appendFileSync, cpSync, mkdirSync, mkdtempSync, readdirSync, rmSync, statSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { OpCode, openAcl } from '../../spec/vocabulary/index.js'
import { connectClient } from '../../src/client/io/client-socket.js'
import { fileName, sorted } from '../../src/server/storage/names.js'
import { writeSnapshot } from '../../src/server/storage/snapshot/snapshot-format.js'
import { DataTree } from '../../src/core/tree/data-tree.js'
import { type ContenderName, startContender } from './contenders.js'
import { megabytes, type WarmUp } from './figures.js'
import { dataSize, large, root } from './loads.js'
import { type Row, row } from './report.js'
import { type BenchOptions, expectNodes } from './rounds.js'
import { warmUpServer } from './run-generators.js'
import { target } from './traffic.js'

/** Writes after which both servers have begun a snapshot. */
const snapCount = 200
const data = Buffer.alloc(dataSize, 'x')

interface RoundFigures {
  readonly start: number
  readonly memory: number
  readonly pause: number
}

export async function benchLarge(plan: BenchOptions): Promise<Row[]> {
  const znodes = Math.round(large.znodes * plan.scale)
  const folder = mkdtempSync(join(tmpdir(), 'zoospec-bench-'))
  const rounds = new Map<ContenderName, RoundFigures[]>(plan.contenders.map((name) => [name, []]))
  const warmUps: Partial<Record<ContenderName, WarmUp>> = {}
  try {
    const size = writeData(join(folder, 'written'), znodes)
    for (let round = 0; round < plan.rounds; round++)
      for (const name of plan.contenders) {
        const own = join(folder, name)
        cpSync(join(folder, 'written'), join(own, 'data/version-2'), { recursive: true })
        const { start, memory, pause, warmUp } = await measure(name, own, { znodes, size }, plan)
        if (warmUps[name]?.isSteady !== false) warmUps[name] = warmUp
        rmSync(own, { recursive: true })
        rounds.get(name)!.push({ start, memory, pause })
        plan.progress(
          `round ${round + 1}/${plan.rounds}  ${name.padEnd(8)} start ${start.toFixed(0)} ms, ${megabytes(memory)}, pause ${pause.toFixed(0)} ms`,
        )
      }
  } finally {
    rmSync(folder, { recursive: true, force: true })
  }
  const line = (name: string, key: keyof RoundFigures): Row => {
    const of = (contender: ContenderName) => rounds.get(contender)?.map((each) => each[key])
    const title = `${name}, ${znodes.toLocaleString('en-US')} znodes`
    return row(title, key === 'memory' ? 'bytes' : 'ms', of('apache'), of('zoospec'), large[key])
  }
  return [
    line('start', 'start'),
    line('memory', 'memory'),
    { ...line('longest read in a snapshot', 'pause'), warmUp: warmUps },
  ]
}

/** A snapshot with a thousand children in each folder. @returns its size */
function writeData(folder: string, znodes: number): number {
  const tree = new DataTree()
  const create = (path: string): void => {
    const zxid = tree.lastProcessedZxid + 1n
    const header = { clientId: 1n, cxid: 0, zxid, time: Date.now(), type: OpCode.create }
    const txn = { op: 'create', path, data, acl: openAcl, ephemeral: false, parentCVersion: -1 } as const
    tree.apply({ header, txn }, () => {})
  }
  for (const path of [root, target]) create(path)
  for (let at = 0; at < znodes; at++) {
    const parent = `${root}/folder-${Math.floor(at / 1000)}`
    create(at % 1000 === 0 ? parent : `${parent}/znode-${at}`)
  }
  mkdirSync(folder)
  const file = join(folder, fileName('snapshot', tree.lastProcessedZxid))
  for (const chunk of writeSnapshot(tree, [])) appendFileSync(file, chunk)
  return statSync(file).size
}

async function measure(
  name: ContenderName,
  folder: string,
  { znodes, size }: Readonly<Record<'znodes' | 'size', number>>,
  plan: BenchOptions,
): Promise<RoundFigures & { readonly warmUp: WarmUp }> {
  const contender = await startContender(name, folder, [`snapCount=${snapCount}`])
  try {
    const memory = await contender.memory()
    await expectNodes(contender.port, znodes)
    const warmUp = await warmUpServer(contender, 'getData', plan)
    const pause = await longestRead(contender.port, join(folder, 'data/version-2'), size)
    return { start: contender.startMs, memory, pause, warmUp }
  } finally {
    await contender.stop()
  }
}

/** Milliseconds, from the writes that cause a snapshot until its file is whole. */
async function longestRead(port: number, folder: string, size: number): Promise<number> {
  const newest = () => sorted('snapshot', readdirSync(folder)).at(-1)!.name
  const before = newest()
  const isWritten = () => newest() !== before && statSync(join(folder, newest())).size >= size
  const [reader, writer] = [await connectClient({ port }), await connectClient({ port })]
  const read = async (): Promise<number> => {
    const began = performance.now()
    await reader.request({ op: 'getData', path: target, watch: false })
    return performance.now() - began
  }
  for (let warming = 0; warming < 500; warming++) await read()
  const write = () => writer.request({ op: 'setData', path: target, data, version: -1 })
  let longest = 0
  while (!isWritten()) {
    // Apache skips a snapshot while an earlier one is being written, so no fixed number of writes is enough.
    const hasBegun = newest() !== before
    for (let reads = 0; reads < 50; reads++) {
      const [took] = await Promise.all([read(), hasBegun ? undefined : write()])
      longest = Math.max(longest, took)
    }
  }
  await Promise.all([reader.close(), writer.close()])
  return longest
}
