/** Asks the other members of an ensemble for their modes and zxids, at most once a second. */
import type { AskMembers, Reported } from '../../admin/collect-overview.js'
import { statusOf } from '../../../base/io/four-letter-words.js'

const period = 1000

/** By the four-letter word `srvr`, which every server allows. */
export function memberSurvey(): AskMembers {
  let asked: { readonly at: number; readonly answers: Promise<ReadonlyMap<bigint, Reported>> } | undefined
  return (members) => {
    if (asked === undefined || performance.now() - asked.at > period)
      asked = { at: performance.now(), answers: ask(members) }
    return asked.answers
  }
}

async function ask(members: Parameters<AskMembers>[0]): Promise<ReadonlyMap<bigint, Reported>> {
  const answers = new Map<bigint, Reported>()
  await Promise.all(
    members.map(async ([sid, { host, port }]) => {
      const status = await statusOf(port, host)
      if (status !== undefined) answers.set(sid, status)
    }),
  )
  return answers
}
