/** The measured loads, and the ratio to Apache ZooKeeper that each must reach. */

/** The requests of loads. */
export type LoadRequest = 'getData' | 'getProtected' | 'exists' | 'setData' | 'create' | 'mixed'

/** A load: a number of connections, each with a number of outstanding requests. */
export interface Load {
  readonly name: string
  readonly request: LoadRequest
  readonly connections: number
  readonly outstanding: number
  /** Throughput, as a multiple of Apache's. */
  readonly target: number
  /** Whether the 99th percentile of latency must not be worse than Apache's. */
  readonly boundsP99: boolean
}

function pipelined(request: LoadRequest, target: number): Load {
  return {
    name: `${request} 16x32`,
    request,
    connections: 16,
    outstanding: 32,
    target,
    boundsP99: false,
  }
}

function single(request: LoadRequest, target: number): Load {
  return { name: `${request} 32x1`, request, connections: 32, outstanding: 1, target, boundsP99: true }
}

/** Loads of one server, in the order of running. */
export const loads: readonly Load[] = [
  pipelined('getData', 4),
  { ...pipelined('getProtected', 4), name: 'getData 16x32, digest ACL' },
  pipelined('exists', 4),
  single('getData', 1.2),
  pipelined('setData', 5),
  single('setData', 1.8),
  pipelined('create', 4),
]

function onEnsemble(request: LoadRequest, target: number): Load {
  return { name: `${request} 18x32`, request, connections: 18, outstanding: 32, target, boundsP99: true }
}

/** Loads of an ensemble of three: connections to each server in turn. */
export const ensembleLoads: readonly Load[] = [
  onEnsemble('getData', 2.5),
  onEnsemble('setData', 6),
  { ...single('setData', 1), name: 'setData 1x1', connections: 1 },
  { ...single('setData', 1), name: 'setData 9x1', connections: 9 },
  { ...onEnsemble('mixed', 2), name: '3 of 32 write 18x32' },
  onEnsemble('create', 2),
]

/** Other measurements of an ensemble: the factor by which each must be better than Apache's. */
export const ensembleTargets = { failover: 2, catchUp: 3, memory: 1.2 }
/** Znodes in the ensemble while memory and the return of followers and leaders are measured: the same for all servers. */
export const ensembleZnodes = 50_000
/** Transactions that a returning follower has missed. */
export const behind = 100_000

/** Idle sessions and watches for the measurement of memory, and the allowed share of Apache's memory. */
export const idle = { sessions: 10_000, watches: 100_000, target: 1 / 3 }

/** Znodes in the data directory for the measurement of a start, and the factor by which it must be faster than Apache's. */
export const startup = { znodes: 100_000, target: 4 }

/** Znodes of a large server, and the factors by which it must be better than Apache's. */
export const large = { znodes: 1_000_000, start: 1, memory: 2, pause: 1 }

/** The parent of the znodes that loads use. */
export const root = '/bench'
/** Bytes of data in each znode. */
export const dataSize = 100
