/** The rows of `npm run bench -- faults`. Their durations are fixed, so both kinds of server get the same fault. */
import { linkSync, readdirSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { ask, statusOf } from '../../../src/base/io/four-letter-words.js'
import { connectClient } from '../../../src/client/io/client-socket.js'
import { connect } from '../../../src/client/io/connect.js'
import { startTcpProxy } from '../../../src/conform/io/tcp-proxy.js'
import { fileName, sorted } from '../../../src/server/storage/names.js'
import { Relay } from '../../../test/support/relay.js'
import type { FaultyEnsemble, FaultyMember, Setup } from './faulty-ensemble.js'

export interface Fault extends Setup {
  readonly name: string
  /** This member gets no measured client, because a real client would leave it. */
  readonly victim?: 'leader' | 'last'
  /** The number of znodes of 1 MB that it needs, from `/0` on. */
  readonly documents?: number
  /** Runs right before the measured clients connect. */
  prepare?(ensemble: FaultyEnsemble): Promise<void>
  /** Resolves when writes should be possible again, with any finding that the gap doesn't show. */
  inject(ensemble: FaultyEnsemble): Promise<string | void>
}

const host = '127.0.0.1'
const usual = [2000, 10, 5] as const
const officialImage = [2000, 5, 2] as const
const faultMs = 30_000
const readers = 48
const keptSnapshots = 30
const snapCount = 200
const deletedDocuments = 60

export const faults: readonly Fault[] = [
  { name: 'killed leader', limits: usual, victim: 'leader', inject: ({ leader }) => leader.process.kill() },
  {
    name: 'silent leader',
    limits: usual,
    victim: 'leader',
    inject({ leader }) {
      leader.process.pause()
      return sleep(faultMs)
    },
  },
  {
    name: 'network fails four times for 6 s',
    limits: [500, 30_000, 8],
    isRelayed: true,
    async inject({ members }) {
      for (let outage = 0; outage < 4; outage++) {
        if (outage > 0) await sleep(6000)
        await Promise.all(members.flatMap(({ relays }) => relays.map((each) => each.hold(6000))))
      }
    },
  },
  {
    name: "only member's disk hangs twice for 12 s",
    limits: usual,
    voters: 1,
    async inject({ leader }) {
      await hangDisk(leader, 12_000)
      await sleep(10_000)
      await hangDisk(leader, 12_000)
    },
  },
  {
    name: "leader's disk hangs",
    limits: usual,
    victim: 'leader',
    inject: ({ leader }) => hangDisk(leader, faultMs),
  },
  {
    name: "follower's disk hangs",
    limits: usual,
    victim: 'last',
    inject: ({ last }) => hangDisk(last, faultMs),
  },
  {
    name: 'all fsyncs take 1.8 s',
    limits: officialImage,
    async inject({ members }) {
      for (const { disk } of members) disk.setSyncMs(1800)
      await sleep(faultMs)
      for (const { disk } of members) disk.setSyncMs(0)
    },
  },
  {
    name: "leader's write() takes 2 s",
    limits: usual,
    async inject({ leader }) {
      leader.disk.setWriteMs(2000)
      await sleep(faultMs)
      leader.disk.setWriteMs(0)
    },
  },
  {
    name: 'slow observer',
    limits: usual,
    observers: 1,
    isRelayed: true,
    victim: 'last',
    inject: (ensemble) => loadThinLinks(ensemble, [ensemble.last], { link: 100_000, writes: 1_000_000 }),
  },
  {
    name: "leader's links are thin",
    limits: usual,
    isRelayed: true,
    inject: (ensemble) =>
      loadThinLinks(ensemble, ensemble.members.slice(1), { link: 100_000, writes: 200_000 }),
  },
  {
    name: 'follower catches up under writes',
    limits: [1000, 60, 2],
    isRelayed: true,
    victim: 'last',
    documents: 10,
    async inject(ensemble) {
      const { last } = ensemble
      await last.process.kill()
      rmSync(join(last.process.dataFolder, 'version-2'), { recursive: true })
      last.process.start()
      await loadThinLinks(ensemble, [last], { link: 2_000_000, writes: 1_000_000 })
      return (await statusOf(last.port))?.mode === 'follower' ? 'joined' : 'not joined'
    },
  },
  {
    name: 'steady readers behind a relay',
    limits: usual,
    voters: 1,
    documents: readers,
    inject: readSteadily,
  },
  {
    name: 'leader stops while a follower purges',
    limits: usual,
    lines: [
      `snapCount=${snapCount}`,
      'autopurge.purgeInterval=1',
      `autopurge.snapRetainCount=${keptSnapshots}`,
    ],
    victim: 'leader',
    documents: 4,
    prepare: beginSlowPurge,
    inject: ({ leader }) => leader.process.stop(),
  },
  {
    name: 'deletions during snapshots of 30 s',
    limits: officialImage,
    lines: [`snapCount=${snapCount}`],
    documents: deletedDocuments,
    async inject(ensemble) {
      for (const { disk } of ensemble.members) disk.setSnapshotRate(2)
      const client = await beginSnapshots(ensemble)
      const paths = Array.from({ length: deletedDocuments }, (_, at) => `/${at}`)
      await Promise.allSettled([sleep(faultMs), ...paths.map((path) => client.delete(path))])
    },
  },
]

/** Writes until each member has begun a snapshot. @returns the writer */
async function beginSnapshots(ensemble: FaultyEnsemble): ReturnType<typeof connect> {
  const client = ensemble.own(await connect(`${host}:${ensemble.leader.port}`, { sessionTimeout: faultMs }))
  for (let count = 0; count < snapCount; count++) await client.setData('/', 'x')
  return client
}

/** Restarts a follower, which then purges. Links stand for its older snapshots, and each takes 0.8 s to read. */
async function beginSlowPurge(ensemble: FaultyEnsemble): Promise<void> {
  const { disk, port, process } = ensemble.last
  await (await beginSnapshots(ensemble)).close()
  await sleep(3000)
  await process.stop()
  const folder = join(process.dataFolder, 'version-2')
  const newest = join(folder, sorted('snapshot', readdirSync(folder)).at(-1)!.name)
  for (let zxid = 1n; zxid < keptSnapshots; zxid++) linkSync(newest, join(folder, fileName('snapshot', zxid)))
  disk.setSnapshotRate(5)
  process.start()
  const signal = AbortSignal.timeout(4 * faultMs)
  while ((await statusOf(port))?.mode === undefined) await sleep(200, undefined, { signal })
}

/** The next fsync takes this long. The measured clients cause one at once. */
async function hangDisk({ disk }: FaultyMember, ms: number): Promise<void> {
  disk.setSyncMs(ms)
  await sleep(ms / 2)
  disk.setSyncMs(0)
  await sleep(ms / 2)
}

/** Limits the links from the current leader to some learners, and writes meanwhile. Rates are bytes a second. */
async function loadThinLinks(
  ensemble: FaultyEnsemble,
  learners: readonly FaultyMember[],
  rates: { readonly link: number; readonly writes: number },
): Promise<void> {
  const client = ensemble.own(await connect(`${host}:${ensemble.leader.port}`, { sessionTimeout: faultMs }))
  const links = learners
    .flatMap(({ relays }) => relays)
    .filter(({ target }) => target === ensemble.leader.quorumPort)
  for (const link of links) link.rate = rates.link
  const writers = 10
  const data = Buffer.alloc(rates.writes / writers)
  const signal = AbortSignal.timeout(faultMs)
  const writeEachSecond = async (_: unknown, at: number): Promise<void> => {
    await sleep((1000 * at) / writers)
    while (!signal.aborted) await Promise.allSettled([client.setData('/', data, { signal }), sleep(1000)])
  }
  await Promise.all(Array.from({ length: writers }, writeEachSecond))
  for (const link of links) link.rate = Infinity
}

/** Each reader asks for more than all socket buffers hold, and reads 80 kB a second through a proxy. */
async function readSteadily(ensemble: FaultyEnsemble): Promise<string> {
  const { port } = ensemble.leader
  const unobserved = { passed() {}, closed() {}, unreached() {} }
  const proxy = ensemble.own(await startTcpProxy({ host, port: 0 }, { host, port }, unobserved))
  const link = ensemble.own(await Relay.to(proxy.port))
  link.rate = 80_000
  const clients = await Promise.all(
    Array.from({ length: readers }, () => connectClient({ port: link.port, timeOut: faultMs })),
  )
  // A reader would notice its end only after the buffered replies, so the server is asked.
  const countConnections = async () =>
    Number(/Connections: (\d+)/.exec(await ask(port, 'srvr', host, faultMs))?.[1])
  const before = await countConnections()
  const pings = setInterval(() => clients.forEach((client) => void client.ping()), 2000)
  for (const [at, client] of clients.entries()) {
    for (let read = 0; read < 16; read++) void client.request({ op: 'getData', path: `/${at}`, watch: false })
    // Filling all buffers at once would take the processors from the other rows.
    await sleep(200)
  }
  await sleep(faultMs)
  clearInterval(pings)
  return `${before - (await countConnections())} of ${readers} closed`
}
