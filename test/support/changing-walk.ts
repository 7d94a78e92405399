/** Random changes of an ensemble's members while clients write, servers crash and the network fails. */
import { CreateMode } from '../../spec/vocabulary/index.js'
import type { Client } from '../../src/client/recording-client.js'
import type { Logger } from '../../src/base/platform/logger.js'
import { Random } from '../../src/base/random/random.js'
import { ChangingMembers, line } from './changing-members.js'
import { reconfigOf } from './reconfig-requests.js'
import { create } from './requests.js'

const max = 6

interface WalkResult {
  readonly members: ChangingMembers
  /** How often each kind of step was taken, and each answer to a `reconfig`. */
  readonly counts: Readonly<Record<string, number>>
  readonly written: number
}

/** To look into a walk that fails. */
interface WalkHooks {
  readonly logger?: (sid: number) => Logger
  readonly made?: (members: ChangingMembers) => void
}

/** Throws if the ensemble doesn't recover, or has lost an acknowledged write. */
export async function walk(
  seed: number,
  steps: number,
  { logger, made }: WalkHooks = {},
): Promise<WalkResult> {
  const random = new Random(seed, 7)
  const members = new ChangingMembers(seed, {}, logger)
  made?.(members)
  const counts: Record<string, number> = {}
  const count = (what: string) => void (counts[what] = (counts[what] ?? 0) + 1)
  const acknowledged: string[] = []
  const pick = <T>(from: readonly T[]): T => from[random.below(from.length)]!
  const servers = () => [...members.members.values()]
  const up = () => servers().filter(({ isUp }) => isUp)
  const serving = () => up().filter(({ server }) => server!.core !== undefined)
  const newest = () => {
    const lists = servers().map(({ kept }) => kept.active)
    return lists.reduce((one, other) => ((other.version ?? 0n) > (one.version ?? 0n) ? other : one))
  }
  let isOver = false

  members.start([1, 2, 3])
  await members.until('a leader', () => serving().length === 3)

  async function write(client: Client, path: string): Promise<void> {
    const request = create(path, CreateMode.persistent)
    const { err } = await client.request(request)
    if (err === 0) acknowledged.push(path)
  }

  /** Writes through one server after the other, as long as the walk lasts. */
  async function writeOn(name: string): Promise<void> {
    for (let at = 0; !isOver; at++) {
      const through = serving()
      const client = through.length === 0 ? undefined : await connect(Number(pick(through).sid))
      for (let next = 0; client !== undefined && next < 50 && !isOver; next++)
        if (!(await settles(write(client, `/${name}-${at}-${next}`).then(() => later(100))))) break
      client?.destroy()
      await later(50)
    }
  }

  const later = (ms: number) => new Promise<void>((resolve) => members.queue.after(ms, resolve))
  const settles = (work: Promise<unknown>) =>
    Promise.race([work.then(() => true), later(3000).then(() => false)]).catch(() => false)

  async function connect(sid: number): Promise<Client | undefined> {
    let client: Client | undefined
    const opening = members.connect(sid).then((made) => (client = made))
    return (await settles(opening)) && (await settles(client!.greet({ timeOut: 10_000 })))
      ? client
      : undefined
  }

  async function reconfigure(): Promise<void> {
    const through = serving()
    const client = through.length === 0 ? undefined : await connect(Number(pick(through).sid))
    if (client === undefined) return
    const list = up().filter(() => random.below(4) > 0)
    const lines = list.map(({ sid }) => line(Number(sid), random.below(5) === 0 ? 'observer' : 'participant'))
    const asked = client.request(reconfigOf({ newMembers: lines.join() }))
    await settles(asked.then(({ err }) => count(`reconfig ${err}`)))
    client.destroy()
  }

  function restart(): void {
    const down = servers().filter(({ isUp }) => !isUp)
    if (down.length === 0) return
    const member = pick(down)
    const sid = Number(member.sid)
    const { active, pending } = member.kept
    // An operator writes a new `zoo.cfg` for a server that its old one doesn't have.
    if (!active.members.has(member.sid) && pending?.members.has(member.sid) !== true)
      member.zooCfg.active = members.listWith(newest(), sid)
    member.start()
  }

  function join(): void {
    const sid = members.members.size + 1
    if (sid <= max) members.start([sid], members.listWith(newest(), sid))
  }

  const kinds: Readonly<Record<string, () => void>> = {
    reconfigure: () => void reconfigure(),
    join,
    restart,
    crash: () => {
      if (up().length > 2) members.crash(Number(pick(up()).sid), pick(['kill', 'ordered'] as const))
    },
    cut: () => members.network.cut(`server${1 + random.below(max)}`, `server${1 + random.below(max)}`),
    heal: () => members.network.healAll(),
  }
  const often = [
    'reconfigure',
    'reconfigure',
    'reconfigure',
    'join',
    'restart',
    'restart',
    'crash',
    'cut',
    'heal',
    'heal',
  ]

  const writers = ['a', 'b'].map((name) => writeOn(name))
  for (let step = 0; step < steps && members.failures.length === 0; step++) {
    const kind = pick(often)
    count(kind)
    kinds[kind]!()
    await members.pass(20 + random.below(random.below(3) === 0 ? 4000 : 300))
  }
  isOver = true
  members.network.healAll()
  while (servers().some(({ isUp }) => !isUp)) restart()
  await members.until(
    'all serve again',
    () => members.failures.length > 0 || serving().length === servers().length,
  )
  await members.finish(Promise.all(writers))
  if (members.failures.length > 0) throw members.failures[0]!
  const { tree } = serving().find(({ server }) => server!.mode === 'leading')!.server!
  const lost = acknowledged.filter((path) => tree.get(path) === undefined)
  if (lost.length > 0) throw new Error(`${lost.length} of ${acknowledged.length} writes are lost: ${lost[0]}`)
  return { members, counts, written: acknowledged.length }
}
