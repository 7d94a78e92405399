/** Changes each znode that is still watched, so that the test oracle can detect lost watches. `run-client-case.ts` ends each case with it. */
import type { WatchKind } from '../../../spec/watcher/watch-life-machine.js'
import { type Client, ZooKeeperError } from '../../client/io/connect.js'
import { waitUntil } from '../suite/wait-until.js'
import { exists } from './calls.js'
import type { ClientStage } from './client-stage.js'
import { EventOracle } from './oracle/validate-events.js'
import { Watches } from './oracle/watches.js'

/** Milliseconds in which an adapter prints an event whose notification came before an answer. */
const eventTimeout = 5000
/** Milliseconds for events that must not come. */
const quiet = 100

export async function fireWatches(stage: ClientStage): Promise<void> {
  const { all } = new Watches(stage.history())
  if (all.length === 0) return
  const works = async (): Promise<boolean> =>
    (await stage.lastingAnswer(exists('/'), 'CLIENT-66')).type === 'result'
  if (all.some(({ isAlive }) => isAlive) && (await works())) {
    const watches = new Watches(stage.history())
    // A watch that already has its change gets no other: that one would hide a missed event.
    const waiting = watches.all.filter(
      (each) => each.isAlive && !watches.hasFired(each) && watches.due(each).length === 0,
    )
    if (waiting.length > 0) {
      stage.lines.push('  another client changes each watched znode')
      const other = await stage.other()
      await Promise.all(waiting.map(({ kind, path }) => change(other, kind, path).catch(unlessRefused)))
      await works()
    }
    const areReported = () => !new EventOracle(stage.history()).findUnreported(false) || undefined
    await waitUntil(areReported, eventTimeout, quiet)
  }
  await stage.pause(quiet)
}

function change(other: Client, kind: WatchKind, path: string): Promise<unknown> {
  if (kind === 'exist') return other.create(path, '', { parents: true })
  if (kind === 'child') return other.create(`${path.replace(/\/$/, '')}/last-`, '', { sequential: true })
  return other.setData(path, 'last')
}

/** A write that the server refuses changes nothing, so no event is due. */
export function unlessRefused(error: unknown): void {
  if (!(error instanceof ZooKeeperError)) throw error
}
