/** Runs a recovery test for `run-once.ts`: kills the server, replaces its snapshots and logs, restarts it, and checks its tree. */
import { zxidOf } from '../../../server/storage/names.js'
import type { DataFolder } from '../../io/data-folder.js'
import type { Case } from '../case.js'
import { DeviationError, deviationOf } from '../oracle/deviation.js'
import type { StepsResult } from '../run/run-steps.js'
import type { TargetServers } from '../target/target-servers.js'
import { holdsWithin } from '../wait-until.js'
import { expectHistory } from './expect-history.js'
import type { Files } from './files.js'
import { otherFiles } from './prepare-restart.js'
import { purging } from './settings.js'
import { type Skip, unsuitable } from '../skip.js'

export interface FilesOptions {
  /** A single server, which runs. */
  readonly servers: TargetServers
  readonly folder: DataFolder
  /** A znode that was just created. */
  readonly root: string
  /** Time limit for answers, in milliseconds. */
  readonly replyTimeout: number
}

/** How long a server that serves may take to begin its purge, or to remove the next file, in milliseconds. */
const purgeTime = 2000

export async function runFiles({ rules }: Case, given: Files, options: FilesOptions): Promise<StepsResult> {
  const { servers, folder, root, replyTimeout } = options
  const transcript: string[] = []
  const skip = (skipped: Skip): StepsResult => ({ deviation: undefined, skipped, transcript })
  if (!folder.hasLogged(root)) return skip(otherFiles)
  const { history, snapshot, files, retained } = given
  const rule = rules[0]!
  const note = (text: string) => void transcript.push(`  ${text}`)
  const startAndCompare = async (): Promise<void> => {
    transcript.push('> the server starts')
    await servers.apply('start', [1]).catch((error: unknown) => {
      if (!(error instanceof DeviationError)) throw error
      for (const line of servers.lastOutputOf(1)) transcript.push(`< ${line}`)
      throw new DeviationError(rule, 'does-not-start', 'the server does not start on these files', [
        'it serves their tree',
      ])
    })
    await expectHistory(servers.clientOn(1)!, { history, snapshot, rule, replyTimeout, note })
  }
  try {
    await servers.apply('kill', [1])
    folder.clear()
    transcript.push(
      `> the server is killed, and gets these files with ${history.transactions.length} transactions:`,
    )
    for (const { name, bytes, damage } of files) {
      folder.write(name, bytes)
      note(damage === undefined ? name : `${name}: ${damage}`)
    }
    if (retained !== undefined) servers.configure(purging)
    await startAndCompare()
    if (retained === undefined) return { deviation: undefined, transcript }
    if (!(await awaitPurge(folder, given)))
      return skip(unsuitable('the server does not purge when it starts'))
    servers.configure([])
    await servers.apply('kill', [1])
    const left = folder.list()
    transcript.push(`> the server is killed after its purge, which has left ${left.join(', ')}`)
    const oldest = retained.find((name) => left.includes(name))
    if (oldest !== undefined) {
      folder.remove(left.filter((name) => (zxidOf('snapshot', name) ?? 0n) > zxidOf('snapshot', oldest)!))
      transcript.push(`> the snapshots after ${oldest} are lost`)
    }
    await startAndCompare()
    return { deviation: undefined, transcript }
  } catch (error) {
    if (!(error instanceof DeviationError)) throw error
    return { deviation: deviationOf(error, undefined), transcript }
  }
}

/** Waits until the server has stopped removing files. A kill before that would hide wrong removals. @returns whether it purges */
async function awaitPurge(folder: DataFolder, { files }: Files): Promise<boolean> {
  if (!(await holdsWithin(() => !folder.list().includes(files[0]!.name), purgeTime))) return false
  const countLeft = () => folder.list().filter((name) => files.some((file) => file.name === name)).length
  for (;;) {
    const left = countLeft()
    if (!(await holdsWithin(() => countLeft() < left, purgeTime))) return true
  }
}
