/** Builds a plain request of any operation from the kinds of its arguments, for probes, models and tests. */
import {
  argumentsOf,
  type ArgumentValues,
  CreateMode,
  openAcl,
  type OperationName,
  type Request,
  WatcherType,
} from '../../../spec/vocabulary/index.js'
import { usualMode } from './scenario-command.js'

/** A request on `path`. If it has further paths, they are siblings that are named after their fields. */
export function sampleRequest(op: OperationName, path: string): Request {
  const samples: ArgumentValues = {
    path,
    prefix: path,
    paths: [path],
    nullablePaths: [path],
    data: Uint8Array.of(120),
    acl: openAcl,
    version: -1,
    createMode: CreateMode[usualMode(op)],
    ttl: 1000n,
    watch: false,
    watchMode: 0,
    watcherType: WatcherType.any,
    int: 1,
    long: 1n,
    boolean: false,
    string: 'x',
    nullableString: null,
    bytes: Uint8Array.of(120),
    writes: [{ op: 'check', path, version: -1 }],
    reads: [{ op: 'getData', path, watch: false }],
  }
  const fields = argumentsOf(op).map(([name, kind]) => [
    name,
    kind === 'path' && name !== 'path' ? `${path}-${name}` : samples[kind],
  ])
  return { op, ...Object.fromEntries(fields) } as Request
}
