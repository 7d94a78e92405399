/** Servers that would not start (BROADCAST-80), or would not join their leader (BROADCAST-85), with the reason and the repair. */
import { bytes } from '../base/text/format-numbers.js'
import { shellWord } from '../base/text/shell-word.js'
import { epochOf, formatHex } from '../core/tree/zxid.js'
import { inFolder } from '../server/storage/disk.js'
import { logsAfter, type NamedFile, sorted } from '../server/storage/names.js'
import type { Traces } from './causes.js'
import type { Scanned } from './files/scan-server.js'
import { logsAmong, unpackedName } from './files/server-files.js'
import { knownBugs as bugs } from './known-bugs.js'
import { sidsIn, votersIn } from './members.js'
import { areOfOneServer, sharingIds } from './operator-acts.js'
import type { Cause } from './report.js'
import { doing, inOrder, named } from './server-names.js'
import { ofSetup, type Reason } from './wrong-setup.js'

const whileCopied = 'a copy of a running server can look the same, so stop it and copy again'

export function failingStarts(traces: Traces): Cause[] {
  const known = ofKnownBugs(traces)
  const twins = ofSharedIds(traces)
  const others = traces.servers.flatMap((server): Cause[] => {
    if (known.some(({ servers }) => servers.includes(server.name))) return []
    const fatal = lastFatalLine(server, traces)
    const reasons = [
      ...ofEpochs(server, traces),
      ...ofLogs(server),
      ...ofPackedLogs(server),
      ...ofSetup(server, traces.servers),
    ]
    const isTwin = twins.some(({ servers }) => servers.includes(server.name))
    if (reasons.length === 0 && !isTwin && fatal !== undefined) reasons.push(ofFatalLine(server, fatal))
    return reasons.map(({ doubt, ...reason }) => ({
      rule: 'BROADCAST-80',
      servers: [server.name],
      zxid: server.last,
      bugs: [],
      isLikely: false,
      ...reason,
      // The server itself has confirmed the failure.
      ...(doubt === undefined || fatal !== undefined ? {} : { doubt }),
    }))
  })
  return [...known, ...twins, ...others]
}

function logsOfStart({ disk, logs, snapshotFiles }: Scanned): string[] {
  const read = logsAfter(logsAmong(disk.list(logs)), snapshotFiles.at(-1)?.zxid ?? -1n)
  return read.map(({ name }) => inFolder(logs, name))
}

const nameOf = (file: string): string => file.split(/[\\/]/).at(-1)!

/** The first fatal line after which the server has neither served nor logged a transaction. */
function lastFatalLine({ name, runs }: Scanned, { events }: Traces): string | undefined {
  const own = events.filter(({ server }) => server === name)
  const served = own.findLastIndex(({ kind }) => kind === 'follows' || kind === 'leads')
  const logged = runs.reduce((latest, { lastTime }) => Math.max(latest, lastTime), -Infinity)
  const started = own.findLastIndex(({ kind }) => kind === 'start')
  const found = own
    .slice(Math.max(served, started) + 1)
    .find(({ kind, time }) => kind === 'fatal' && time > logged)
  return found?.kind === 'fatal' ? found.text : undefined
}

const ofFatalLine = ({ name }: Scanned, text: string): Reason => ({
  trace: `server ${name} doesn't serve: its log ends with "${text}"`,
  repair: {
    text: `The lines around that one in the log of server ${name} name the reason. Read them, and keep its files as they are.`,
    commands: [],
  },
})

/** PROOF-32: a server has accepted its currentEpoch and the epochs of its writes. */
function ofEpochs(server: Scanned, { servers, history }: Traces): Reason[] {
  const { name, snapshots, epochFiles, defects, last } = server
  const { current, accepted } = epochFiles
  const others = servers.filter((other) => other !== server)
  const leaders = Math.max(...others.map(({ currentEpoch }) => currentEpoch))
  // The lowest epoch that is true for its writes, and the latest that it can have promised.
  const numbers = { currentEpoch: server.currentEpoch, acceptedEpoch: Math.max(server.currentEpoch, leaders) }
  const writing = (file: keyof typeof numbers) => ({
    text: `Stop server ${name}, and write its ${file} again:`,
    commands: [`echo ${numbers[file]} > ${shellWord(inFolder(snapshots, file))}`],
  })
  const damaged = defects
    .filter(({ kind }) => kind === 'epoch file')
    .map(({ file }) => nameOf(file) as keyof typeof numbers)
  const cannotStart = `server ${name} can't start`
  if (damaged.length > 0)
    return damaged.map((file) => ({
      trace: `${cannotStart}: its file ${file} has no number`,
      repair: writing(file),
    }))
  if (current !== undefined && current < epochOf(last))
    return [
      {
        trace: `Apache can't start on server ${name}: its currentEpoch ${current} is before its zxid ${formatHex(last)}`,
        doubt: whileCopied,
        repair: writing('currentEpoch'),
      },
    ]
  if (current !== undefined && (accepted ?? epochOf(last)) < current)
    return [
      {
        trace: `${cannotStart}: its acceptedEpoch is before its currentEpoch ${current}`,
        doubt: whileCopied,
        repair: writing('acceptedEpoch'),
      },
    ]
  const promised = Math.max(...others.map((other) => other.epochFiles.accepted ?? other.currentEpoch))
  const isObserver = votersIn(server.configuration)?.includes(name) === false
  if (!isObserver && server.currentEpoch > promised && history.upTo(last) < history.head)
    return [
      {
        trace: `server ${name} is behind, and would win an election with the epoch ${server.currentEpoch}, which no other server has accepted`,
        rule: 'BROADCAST-47',
        doubt: 'its epoch files were changed, unless it was copied after a later election',
        warning: `Don't start server ${name}: the others would drop what it lacks.`,
      },
    ]
  if (accepted === undefined || others.length === 0 || accepted <= Math.max(promised, server.currentEpoch))
    return []
  const trace = `server ${name} can't join the leader of epoch ${leaders}: its acceptedEpoch is ${accepted}`
  return [
    { trace, rule: 'BROADCAST-26', doubt: 'an election may have been under way, so copy the folders again' },
  ]
}

function ofLogs(server: Scanned): Reason[] {
  const { name, defects, runs, snapshotFiles, log } = server
  const read = logsOfStart(server)
  const reasons = defects.flatMap(({ kind, file }): Reason[] => {
    if (kind === 'logs in dataDir') {
      const text = `Stop server ${name}, and move its logs to its dataLogDir:`
      const commands = [`mv ${shellWord(server.logs)}/log.* ${shellWord(file)}`]
      const trace = `server ${name} can't start: it has a dataLogDir, and its logs are still in dataDir`
      return [{ trace, repair: { text, commands } }]
    }
    if (kind === 'epoch file' || (kind !== 'unreadable' && !read.includes(file))) return []
    if (kind === 'last record') {
      const trace = `Apache can't start on server ${name}: the last record of ${nameOf(file)} has a wrong checksum`
      return [
        { trace, rule: 'SERVICE-71', doubt: 'a power loss can do that, and zoospec’s server cuts it off' },
      ]
    }
    if (kind === 'unreadable') {
      const trace = `${nameOf(file)} of server ${name} has bytes that can't be read`
      return read.includes(file)
        ? [
            {
              trace,
              rule: 'SERVICE-71',
              doubt: `server ${name} may refuse to start, and its tree is not known`,
            },
          ]
        : [
            {
              trace,
              rule: 'FILES-32',
              doubt: 'no start reads that file, but its transactions were not checked',
            },
          ]
    }
    const repair = {
      text: `Stop server ${name}, and remove that empty file:`,
      commands: [`rm ${shellWord(file)}`],
    }
    return [
      { trace: `Apache can't start on server ${name}: ${nameOf(file)} is empty`, doubt: whileCopied, repair },
    ]
  })
  const releases = [...(log?.releases ?? [])]
  const isOld = releases.length > 0 && releases.every((release) => release.startsWith('3.4.'))
  if (snapshotFiles.length > 0 || runs.length === 0 || isOld) return reasons
  const trace = `server ${name} can't start: it has logs, and no snapshot`
  return [
    ...reasons,
    {
      trace,
      rule: 'SERVICE-71',
      doubt: 'its dataDir may be missing from this copy, or it is of release 3.4',
    },
  ]
}

/** Log rotation may take transaction logs for text. */
function ofPackedLogs({ name, disk, logs, snapshotFiles }: Scanned): Reason[] {
  const names = disk.list(logs)
  const all = sorted('log', names.map(unpackedName))
  const isPacked = (log: NamedFile) => !names.includes(log.name)
  const needed = logsAfter(all, snapshotFiles.at(-1)?.zxid ?? -1n).find(isPacked)
  const older = all.find(isPacked)
  const repair = {
    text: `Stop server ${name}, unpack its logs, and run this command again:`,
    commands: [`gunzip ${shellWord(logs)}/log.*.gz`],
  }
  if (needed !== undefined)
    return [{ trace: `server ${name} can't start with all its data: ${needed.name} is compressed`, repair }]
  if (older === undefined) return []
  const trace = `${older.name} of server ${name} is compressed, and was not read`
  return [{ trace, doubt: 'no start needs it, but it may have writes that the others lack', repair }]
}

function ofSharedIds({ servers, history }: Traces): Cause[] {
  return sharingIds(servers).map((twins): Cause => {
    const names = twins.map(({ name }) => name)
    if (areOfOneServer(twins, servers))
      return {
        trace: `server ${twins[0]!.sid} has several data directories (${names.join(', ')})`,
        rule: 'ELECTION-10',
        servers: inOrder(names),
        zxid: history.head,
        bugs: [],
        isLikely: false,
        doubt: 'its dataDir was changed, or one is a copy',
        needsChoice: true,
      }
    const unused = sidsIn(twins[0]!.configuration).filter(
      (sid) => !servers.some((server) => server.sid === sid),
    )
    const free = unused.length === 0 ? '' : ` No folder has the id ${unused.join(' or ')}.`
    return {
      trace: `${doing(names, 'has', 'have')} the same myid ${twins[0]!.sid}, so only one of them can join`,
      rule: 'ELECTION-10',
      servers: inOrder(names),
      zxid: history.head,
      bugs: [],
      isLikely: false,
      ...(unused.length === 0 ? { doubt: 'they may be two copies of one server' } : {}),
      repair: {
        text: `Stop ${named(names)}, and write into each file myid the N of the line server.N with that server's own address.${free} Check the myid of the other servers too.`,
        commands: [],
      },
    }
  })
}

function ofKnownBugs({ servers, events, history }: Traces): Cause[] {
  const unreadable = servers.flatMap((server) => {
    const read = logsOfStart(server)
    return server.notables
      .filter(({ kind, file }) => kind !== 'reconfig' && read.includes(file))
      .map((each) => ({ ...each, name: server.name }))
  })
  const records = [...new Map(unreadable.map((each) => [each.zxid, each])).values()]
    .slice(0, 3)
    .map(({ kind, zxid, size }): Cause => {
      const names = unreadable.filter((each) => each.zxid === zxid).map(({ name }) => name)
      const record =
        kind === 'lone check'
          ? 'a check outside of a multi'
          : `the end of a session in ${bytes(size)}, more than the default jute.maxbuffer`
      const trace = `${doing(names, 'has', 'have')} logged ${record} (${formatHex(zxid)}), which Apache can't read at its next start`
      return {
        trace,
        rule: 'BROADCAST-80',
        servers: inOrder(names),
        zxid,
        bugs: [kind === 'lone check' ? bugs.loneCheck : bugs.longClose],
        isLikely: true,
      }
    })
  const truncations = servers.flatMap((own): Cause[] => {
    const { name } = own
    const last = events.findLast(
      ({ server, kind }) => server === name && ['failed truncation', 'follows', 'leads'].includes(kind),
    )
    if (last?.kind !== 'failed truncation' || wasRepaired(own, last, { servers, history })) return []
    const trace = `server ${name} ends at each start, because it can't cut its log back to ${formatHex(last.to)}`
    return [
      {
        trace,
        rule: 'BROADCAST-41',
        servers: [name],
        zxid: history.head,
        bugs: [bugs.truncFails],
        isLikely: true,
      },
    ]
  })
  return [...records, ...truncations]
}

/** A log at level WARN, or of release 3.4, may lack the lines that a server joined again. Its files show it. */
function wasRepaired(
  server: Scanned,
  { to, time }: { readonly to: bigint; readonly time: number },
  { servers, history }: Pick<Traces, 'servers' | 'history'>,
): boolean {
  const others = servers.filter((other) => other !== server)
  if (others.length === 0) return server.runs.some(({ lastTime }) => lastTime > time)
  // A failed truncation comes before NEWLEADER, so its server has neither the leader's epoch nor its later transactions.
  const isCurrent = others.every(({ currentEpoch }) => currentEpoch <= server.currentEpoch)
  return history.upTo(server.last) > to || (isCurrent && server.last === history.head)
}
