/** The story of one znode: its changes, who made them from where, and which servers have them. */
import type { Traces } from './causes.js'
import type { States } from './compare-servers.js'
import { groupsOf } from './explain-differences.js'
import type { Reading } from './files/server-files.js'
import { byZxid, contains } from './ranges.js'
import type { StoryLine, ZnodeStory } from './report.js'
import { inOrder } from './server-names.js'
import { type Change, storiesOf } from './znode-stories.js'

const mostChanges = 10_000

export function tellStory(
  path: string,
  states: States,
  { servers, history, repetitions }: Traces,
  reading: Reading,
): ZnodeStory {
  const runs = servers.flatMap((server) => [...server.runs, ...server.dropped])
  const { changes, omitted } = storiesOf([path], runs, { most: mostChanges, wanted: new Set() }, reading).get(
    path,
  )!
  const lineOf = (change: Change): StoryLine => {
    const { zxid, session } = change
    const again = repetitions.find(
      (each) =>
        contains(each, zxid) && changes.some((next) => next.zxid > each.last && next.zxid <= each.after),
    )
    const epoch = history.excludedBy(zxid)
    return {
      ...change,
      address:
        servers.map(({ log }) => log?.addresses.get(session)).find((each) => each !== undefined) ?? null,
      servers: inOrder(runs.filter((run) => contains(run, zxid)).map(({ server }) => server.name)),
      remark:
        epoch !== undefined
          ? `discarded by epoch ${epoch}`
          : again !== undefined
            ? `server ${again.server.name} logged it a second time, so that a start replays it after the later changes`
            : null,
    }
  }
  const logsBegin = runs.map(({ first }) => first).sort(byZxid)[0] ?? null
  return { path, changes: changes.map(lineOf), omitted, logsBegin, states: groupsOf(states) }
}
