/** Warnings that `verdict.ts` adds to a post-mortem even for healthy servers: records above the default size limit, and past fatal errors. */
import { amount } from '../base/text/format-numbers.js'
import { maxRecordSize } from './files/scan-server.js'
import { logsOfStart } from './findings/failing-starts.js'
import type { DiagnosedEvidence } from './kept-tree.js'
import { findFatalLines } from './server-logs/fatal-lines.js'

export function* findCaveats({
  servers,
  events,
  findings,
  maxDataLength,
}: DiagnosedEvidence): Generator<string> {
  // The largest item that a start must read: a znode's data, or an unusual record (`notables`) in the logs that it replays.
  let size = maxDataLength
  for (const server of servers) {
    const read = logsOfStart(server)
    for (const each of server.notables) if (read.includes(each.file)) size = Math.max(size, each.size)
  }
  if (
    size > maxRecordSize &&
    !findings.some(({ kind }) => kind === 'too long' || kind === 'long closeSession')
  )
    yield `a record has ${amount(size)} bytes, and the files don't show the servers' limit. Apache needs a Java option such as -Djute.maxbuffer=${2 * size} to start`
  for (const server of findings.length === 0 ? servers : []) {
    const [line] = findFatalLines(server, events)
    if (line !== undefined) yield `server ${server.name} reported "${line.text}", and has run again since`
  }
}
