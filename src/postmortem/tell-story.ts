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

/** @param sides the servers of each history, if one zxid stands for several transactions */
export function tellStory(
  path: string,
  states: States,
  sides: readonly (readonly string[])[],
  { servers, history, repetitions }: Traces,
  reading: Reading,
): ZnodeStory {
  const runs = servers.flatMap((server) => [...server.runs, ...server.dropped])
  const histories =
    sides.length === 0 ? [runs] : sides.map((side) => runs.filter(({ server }) => side.includes(server.name)))
  const holders = new Map<string, { change: Change; names: string[] }>()
  let omitted = 0
  for (const own of histories) {
    const story = storiesOf([path], own, { most: mostChanges, wanted: new Set() }, reading).get(path)!
    omitted = Math.max(omitted, story.omitted)
    for (const change of story.changes) {
      const key = Object.values(change).join()
      const names = own.filter((run) => contains(run, change.zxid)).map(({ server }) => server.name)
      holders.set(key, { change, names: [...(holders.get(key)?.names ?? []), ...names] })
    }
  }
  const lines = [...holders.values()].sort((a, b) => byZxid(a.change.zxid, b.change.zxid))
  const changes = lines.map(({ change }) => change)
  const lineOf = ({ change, names }: (typeof lines)[number]): StoryLine => {
    const { zxid, session } = change
    const again = repetitions.find(
      (each) =>
        contains(each, zxid) && changes.some((next) => next.zxid > each.last && next.zxid <= each.after),
    )
    const epoch = sides.length === 0 ? history.excludedBy(zxid) : undefined
    return {
      ...change,
      address:
        servers.map(({ log }) => log?.addresses.get(session)).find((each) => each !== undefined) ?? null,
      servers: inOrder(names),
      remark:
        epoch !== undefined
          ? `discarded by epoch ${epoch}`
          : again !== undefined
            ? `server ${again.server.name} logged it a second time, so that a start replays it after the later changes`
            : null,
    }
  }
  const logsBegin = runs.map(({ first }) => first).sort(byZxid)[0] ?? null
  return { path, changes: lines.map(lineOf), omitted, logsBegin, states: groupsOf(states) }
}
