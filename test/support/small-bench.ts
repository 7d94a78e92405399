/** A core with small limits, and the requests that reach them. */
import { AddWatchMode, openAcl, type Request } from '../../spec/vocabulary/index.js'
import { JuteWriter, writeRequest } from '../../src/core/wire/index.js'
import { deriveLimits } from '../../src/server/limits.js'
import { Bench } from './bench.js'

export const unit = 1 << 14
const config = { juteMaxBuffer: unit, tickTime: 2000, maxClientCnxns: 0 }
export const limits = deriveLimits(config, { unit, clientSliceMs: 1 })
export const long = unit - 100
export const times = <T>(count: number, make: (at: number) => T): T[] =>
  Array.from({ length: count }, (_, at) => make(at))
export const numbers = (count: number, first = 1) => times(count, (at) => first + at)
export const set = (path: string, size = 1): Request => ({
  op: 'setData',
  path,
  data: Buffer.alloc(size),
  version: -1,
})
export const ping: Request = { op: 'ping' }
export const watchAll: Request = { op: 'addWatch', path: '/', mode: AddWatchMode.persistentRecursive }

/** Clients from 1 on, and long znodes from `/0` on. */
export function benchWith({
  clients = 2,
  znodes = 1,
  clientSliceMs = 1,
  globalOutstandingLimit = 1000,
} = {}): Bench {
  const bench = new Bench({ ...config, globalOutstandingLimit, scale: { unit, clientSliceMs } })
  for (const id of numbers(clients)) bench.connect(id)
  for (let at = 0; at < znodes; at++) {
    bench.send(1, 1, { op: 'create', path: `/${at}`, data: Buffer.alloc(long, at), acl: openAcl, flags: 0 })
    bench.work()
    bench.durable()
  }
  bench.sent.clear()
  return bench
}

export function readAll(bench: Bench, id: number): void {
  bench.stalled.delete(id)
  bench.drain(id)
}

export function encode(...requests: Request[]): Buffer {
  const writer = new JuteWriter()
  requests.forEach((request, at) => writeRequest(writer, 1 + at, request))
  return writer.take()
}

export function receive(bench: Bench, id: number, bytes: Buffer): void {
  bench.core.bytesReceived(id, bytes)
  bench.core.flush()
}
