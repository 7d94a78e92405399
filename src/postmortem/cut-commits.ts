/** Apache's TRUNC leaves no file with what it cuts. A server's own log can still show that those writes were committed. */
import type { Zxid } from '../../spec/vocabulary/index.js'
import { formatHex } from '../core/tree/zxid.js'
import type { Traces } from './causes.js'
import type { Scanned } from './files/scan-server.js'
import { contains } from './ranges.js'
import type { Cause } from './report.js'

/** BROADCAST-77: no leader lacks a committed write. */
export const ofCutCommits = ({ servers, events }: Traces): Cause[] =>
  servers.flatMap((server) => {
    const own = events.filter((event) => event.server === server.name)
    const lines = server.log?.lines.toSorted((a, b) => a.time - b.time) ?? []
    let [isAlone, isObserver] = [false, false]
    let logged: { zxid: Zxid; isAlone: boolean } | undefined
    for (const line of lines) {
      if (line.kind === 'start') isAlone = line.isStandalone === true
      if (line.kind === 'looking' && line.isObserver === true) isObserver = true
      else if (line.kind === 'looking' && line.zxid !== undefined) isObserver = false
      if (line.kind === 'new log') logged = { zxid: line.zxid, isAlone }
      if (line.kind !== 'sync') continue
      const [before, { by, to }] = [logged, line]
      logged = undefined
      if (by !== 'TRUNC' || to === undefined) continue
      if (before?.isAlone === true && before.zxid > to && !isSetAside(before.zxid, server))
        return [ofStandalone(server.name, to)]
      const reported = own.some(
        (event) => event.kind === 'sync' && event.by === by && event.to === to && (event.from ?? 0n) > to,
      )
      if (isObserver && (reported || (before?.zxid ?? 0n) > to)) return [ofObserver(server.name, to)]
    }
    return []
  })

/** Files that still have the writes give a cause of their own. */
const isSetAside = (zxid: Zxid, { dropped }: Scanned): boolean => dropped.some((run) => contains(run, zxid))

const about = (server: string, to: Zxid) => ({
  rule: 'BROADCAST-77',
  servers: [server],
  zxid: to + 1n,
  bugs: [],
  isLikely: false,
  warning: `Look for the writes after ${formatHex(to)} in backups of server ${server}.`,
})

const ofStandalone = (server: string, to: Zxid): Cause => ({
  trace: `by its log, server ${server} had committed writes after ${formatHex(to)} by itself, and a leader had it cut them off`,
  ...about(server, to),
  act: `server ${server} ran standalone, without the other members`,
})

const ofObserver = (server: string, to: Zxid): Cause => ({
  trace: `by its log, the observer ${server} had writes after ${formatHex(to)}, and a leader had it cut them off`,
  ...about(server, to),
  doubt: 'the voters were rolled back or restored, unless it had them from a leader that never got a quorum',
})
