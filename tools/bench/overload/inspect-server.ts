/** Reads what an overload has done to a server: its memory, elections, writes and log. */
import { createReadStream, readFileSync } from 'node:fs'
import { createInterface } from 'node:readline'
import { setTimeout as sleep } from 'node:timers/promises'
import { ask } from '../../../src/base/io/four-letter-words.js'
import { connect } from '../../../src/client/io/connect.js'
import { wellBehavedFolder } from './well-behaved-client.js'
import { abusiveKinds } from './abusive-clients.js'
import type { Tallies } from './abusive-process.js'

/** Follows the memory of a process until it ends. */
export class MemoryWatch {
  /** Resident bytes. */
  peak = 0
  isAlive = true

  constructor(private readonly pid: number) {}

  sample(): void {
    try {
      const status = readFileSync(`/proc/${this.pid}/status`, 'utf8')
      this.peak = Number(/VmHWM:\s+(\d+)/.exec(status)![1]) * 1024
    } catch {
      // A process that has ended has no such file, or no such field.
      this.isAlive = false
    }
  }
}

/** How often a server has looked for a leader; null if it doesn't answer in time. */
export async function countElections(port: number, signal: AbortSignal): Promise<number | null> {
  for (; !signal.aborted; await sleep(200)) {
    const [, count] = /^zk_looking_count\s+(\d+)/m.exec(await ask(port, 'mntr')) ?? []
    if (count !== undefined) return Number(count)
  }
  return null
}

/** How many of the well-behaved clients' znodes and of the floods' writes a server lacks; null if it doesn't answer in time. */
export async function countLostWrites(
  port: number,
  names: readonly string[],
  tallies: Tallies,
  signal: AbortSignal,
): Promise<number | null> {
  try {
    await using client = await connect(`127.0.0.1:${port}`, { sessionTimeout: 40_000, signal })
    await client.sync('/', { signal })
    const found = new Set((await client.getChildren(wellBehavedFolder, { signal })).children)
    let lost = names.filter((name) => !found.has(name)).length
    for (const { name, sets } of abusiveKinds) {
      if (sets === undefined) continue
      const version = (await client.exists(sets, { signal }))?.version ?? 0
      lost += Math.max(0, (tallies[name]?.done ?? 0) - version)
    }
    return lost
  } catch {
    return null
  }
}

/** Counts the warnings and errors since a time of day, by their text without numbers. A process that dies leaves a line that is no JSON. */
export async function countWarnings(
  files: readonly string[],
  since: number,
): Promise<Record<string, number>> {
  const counts: Record<string, number> = {}
  for (const file of files)
    for await (const line of createInterface(createReadStream(file))) {
      if (Number(/"time":(\d+)/.exec(line)?.[1]) < since) continue
      const [, logged, fatal] =
        /^\{"level":[4-6]0.*"msg":"(.*)"|^(?!\{)(.*(?:error|bad_alloc|out of memory).*)/i.exec(line) ?? []
      const text = (logged ?? fatal)?.replaceAll(/0x[\da-f]+|\d+(?:[.,:]\d+)*/g, 'N').slice(0, 200)
      if (text !== undefined) counts[text] = (counts[text] ?? 0) + 1
    }
  return counts
}
