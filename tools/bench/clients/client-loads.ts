/** What is measured of client libraries, and how much better than the others `zoospec/client` must be. */

/** Clients by the name of their package. */
export const clientNames = ['zoospec', 'node-zookeeper-client', 'zookeeper', 'kazoo'] as const
export type ClientName = (typeof clientNames)[number]

interface Shape {
  readonly name: string
  /** The factor by which `zoospec/client` must be better than some; it must be no worse than all others. */
  readonly targets?: Partial<Record<ClientName, number>>
}

/** The factor that counts as no worse: the rest is noise. */
export const noWorse = 0.95

/** One measurement. Each runs in a process of the client's own. */
export type ClientLoad = Shape &
  (
    | {
        readonly kind: 'requests'
        readonly request: 'getData' | 'setData'
        readonly outstanding: number
      }
    /** Znodes that one client watches, while another one changes all of them again and again. */
    | { readonly kind: 'changes'; readonly znodes: number }
    /** Bytes that the client's process grows by when it watches znodes. */
    | { readonly kind: 'memory'; readonly znodes: number }
    /** Clients, each with a session, that take turns at one lock. */
    | { readonly kind: 'locks'; readonly contenders: number }
  )

const pipelined = 256

export const clientLoads: readonly ClientLoad[] = [
  ...(['getData', 'setData'] as const).flatMap((request): readonly ClientLoad[] => [
    {
      name: `${request}, ${pipelined} outstanding`,
      kind: 'requests',
      request,
      outstanding: pipelined,
      targets: { 'node-zookeeper-client': 5 },
    },
    { name: `${request}, 1 outstanding`, kind: 'requests', request, outstanding: 1 },
  ]),
  { name: 'changes of 1,000 watched znodes', kind: 'changes', znodes: 1000 },
  { name: 'memory of 100,000 watches', kind: 'memory', znodes: 100_000 },
  { name: 'a lock passed on, 50 contenders', kind: 'locks', contenders: 50 },
]

/** The parent of all znodes of a server, and the most of them that a load watches. */
export const folder = '/clients'
export const znodeAt = (index: number): string => `${folder}/${index}`
export const maxZnodes = 100_000
/** The znode of requests. */
export const target = `${folder}-data`
export const lockFolder = `${folder}-lock`

/** What a client's process is told, as JSON. */
export interface ClientOrder {
  readonly client: ClientName
  readonly server: string
  readonly warmUpMs: number
  readonly measureMs: number
  readonly load: ClientLoad
}

/** What it prints, a line of JSON each. */
export type ClientReport =
  /** Requests or handovers in a time. */
  | { readonly count: number; readonly ms: number }
  /** All znodes are watched, and their data of this number has been shown; 0 is that of the beginning. */
  | { readonly shown: number }
  | { readonly bytes: number }
