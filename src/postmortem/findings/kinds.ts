/** The message catalogue of the post-mortem: the text, violated rule and repair of each kind of finding. Reports list the kinds in this order. */
import { amount, bytes } from '../../base/text/format-numbers.js'
import { shellWord } from '../../base/text/shell-word.js'
import { epochOf, formatHex } from '../../core/tree/zxid.js'
import { fileName } from '../../server/storage/names.js'
import { formatRange } from '../ranges.js'
import { type Step, step } from '../report.js'
import { doing, named } from '../server-names.js'
import type { Finding, Kind } from './finding.js'

export interface Description {
  readonly rule: string
  readonly trace: string
  /**
   * `damaged`: the servers need another tree. `forked`: they have writes outside of the ensemble's history.
   * `gone`: they had writes that no file may have.
   */
  readonly data?: 'damaged' | 'forked' | 'gone'
  /** The harmless reading of an uncertain finding. */
  readonly doubt?: string
  readonly warning?: string
  readonly repair?: Step
}

/** The servers and the range of a finding, in words. */
type Words = Readonly<Record<'who' | 'whoHas' | 'zxids', string>>

const whileCopied = 'a copy of a running server can look the same'
const onlyApache = 'only Apache refuses that'
const inMemory =
  'A server that still runs may have writes in memory only. Save its tree first, from its admin server (docs/backup.md) or with a client.'
const flaws = {
  empty: 'has no number',
  blank: 'has a blank beside its number',
  low: 'has too early an epoch',
}

const baseName = (file: string): string => file.split(/[\\/]/).at(-1)!
export const move = (from: string, to: string): string => `mv ${shellWord(from)} ${shellWord(to)}`

const damaged = (rule: string, trace: string): Description => ({ rule, trace, data: 'damaged' })
const forked = (rule: string, trace: string): Description => ({ rule, trace, data: 'forked' })
const gone = (rule: string, trace: string): Description => ({ rule, trace, data: 'gone' })
const noStart = (who: string, reason: string, action: string, ...commands: string[]): Description => ({
  rule: 'BROADCAST-80',
  trace: `${who} can't start: ${reason}`,
  repair: step(`Stop ${who}, and ${action}${commands.length > 0 ? ':' : '.'}`, ...commands),
})

const kinds: { readonly [K in Kind]: (finding: Finding<K> & Words) => Description } = {
  overwritten: ({ who, zxids }) => ({
    ...forked('PROOF-34', `another history has replaced that of ${who}, from ${zxids}`),
    warning: 'Stop all purging: only older files have the replaced history.',
  }),
  conflict: ({ zxids, sides }) =>
    forked('BROADCAST-70', `${zxids} is one transaction on ${sides.map(named).join(', and another on ')}`),
  lost: ({ who, zxids, epoch }) =>
    forked('BROADCAST-77', `epoch ${epoch} began without ${zxids}, which ${who} had committed`),
  repetition: ({ who, zxids }) => ({ rule: 'BROADCAST-63', trace: `${who} logged ${zxids} a second time` }),
  hole: ({ who, zxids }) => ({
    ...damaged('BROADCAST-43', `the log of ${who} lacks ${zxids}`),
    doubt: 'the file is damaged there, as a power loss can leave it',
    warning: inMemory,
  }),
  missed: ({ who, zxids }) => damaged('BROADCAST-74', `the tree of ${who} lacks writes of ${zxids}`),
  extra: ({ who, zxids, epoch, isLogged }) =>
    isLogged
      ? forked('BROADCAST-63', `the log of ${who} keeps ${zxids}, although epoch ${epoch} began without it`)
      : forked('BROADCAST-58', `a snapshot of ${who} has ${zxids}, although epoch ${epoch} began without it`),
  unexplained: () => forked('BROADCAST-74', 'no log has the transaction at which the trees parted'),
  forgotten: ({ who, zxids, has, log }) => {
    const had = log === undefined ? `had ${zxids}` : `wrote ${fileName('log', log)}`
    const trace = `${who} ${had}, and started again ${has === 0n ? 'with nothing' : `at ${formatHex(has)}`}`
    return { ...gone('PROOF-38', trace), doubt: 'it may have had no committed write' }
  },
  cut: ({ who, zxids }) => ({
    ...gone('BROADCAST-77', `a leader had ${who} cut off committed writes from ${zxids} on`),
    doubt: 'an observer can have them from a leader that never got a quorum',
  }),
  'missing log': ({ who, range }) => ({
    ...gone('PROOF-38', `${fileName('log', range.first)} is missing, which ${who} created`),
    doubt: 'this copy may lack dataLogDir, or be older than the server’s own log',
    warning: `${inMemory} Its next restart needs that tree, or the missing file.`,
  }),
  'beyond files': ({ who, zxids }) => ({
    ...gone('PROOF-38', `by its own log, ${who} reached ${zxids}, which no file has`),
    doubt: 'the directories may have been copied before that log',
  }),
  unproven: ({ whoHas, zxids }) => ({
    ...forked('PROOF-41', `a later epoch began without ${zxids}, which ${whoHas}`),
    doubt: 'a change of leader leaves uncommitted proposals that look the same',
  }),
  unshown: ({ who, path, zxids }) => ({
    ...forked(
      'PROOF-41',
      `files of ${who} have ${path ? `a change of ${path}` : zxids}, which the newest tree doesn't show`,
    ),
    doubt: 'no remaining log tells whether it was uncommitted, undone or lost',
  }),
  minority: ({ who, zxids, holders }) => ({
    rule: 'PROOF-41',
    trace: `a quorum (${who}) lacks the writes from ${zxids} on, which ${doing(holders, 'has', 'have')}`,
    doubt: 'copies of different times can look the same',
    warning: `Don't let ${who} elect a leader without ${named(holders)}.`,
    repair: step(`If ${who} already did elect a leader without ${named(holders)}, shut down ${who}.`),
  }),
  digest: ({ who, zxids }) => ({
    ...damaged('PROOF-38', `by the digest in ${zxids}, the leader had another tree than the files of ${who}`),
    doubt:
      'this copy may lack files, or the leader’s own tree was wrong. Apache also computes other digests for names that are not ASCII if its locale lacks UTF-8, and then nothing is damaged',
    warning: inMemory,
  }),
  'no logs': ({ zxids }) => ({
    rule: 'PROOF-38',
    trace: `no directory has a transaction log after the snapshot ${zxids}`,
    doubt: 'this copy may lack dataLogDir, or no client has connected since',
    warning: inMemory,
  }),
  'epoch twice': ({ who, range }) => ({
    ...gone('PROOF-34', `by the servers’ logs, epoch ${epochOf(range.first)} began twice, led by ${who}`),
    doubt: 'it may have had no writes the first time',
  }),
  'epoch without history': ({ who, zxids, epoch }) => ({
    ...damaged('BROADCAST-47', `${who} votes with epoch ${epoch} and lacks ${zxids} from before it`),
    doubt: whileCopied,
  }),
  'epoch ahead': ({ who, epoch }) => ({
    ...damaged('BROADCAST-47', `${who} is behind, and would win an election with the epoch ${epoch}`),
    doubt: 'it may have been copied after a later election',
    warning: `Don't start ${who}: the others would drop what it lacks.`,
  }),
  'accepted ahead': ({ who, epoch, accepted, isCertain }) => ({
    rule: 'BROADCAST-26',
    trace: `${who} can't join the leader of epoch ${epoch}: its acceptedEpoch is ${accepted}`,
    doubt: 'an election may have been under way',
    ...((isCertain || accepted > epoch + 1) && { data: 'damaged' }),
  }),
  'bad number': ({ who, file, flaw, right }) => {
    const reason = `its file ${baseName(file)} ${flaws[flaw]}`
    // BROADCAST-14a: zoospec's server raises a currentEpoch that is too early.
    const isRaised = flaw === 'low' && baseName(file) === 'currentEpoch'
    const doubt = flaw === 'blank' ? onlyApache : isRaised ? `${onlyApache}, and ${whileCopied}` : whileCopied
    return { ...noStart(who, reason, 'write that file again', `echo ${right} > ${shellWord(file)}`), doubt }
  },
  'lone check': ({ who, zxids }) =>
    damaged('BROADCAST-80', `${who} logged a record (${zxids}) of a type that Apache can't read`),
  'long closeSession': ({ who, size }) => ({
    rule: 'BROADCAST-80',
    trace: `${who} logged the end of a session in ${bytes(size)}, more than the default jute.maxbuffer`,
    repair: step(`Give all servers -Djute.maxbuffer=${2 * size} and closeSessionTxn.enabled=false.`),
  }),
  'too long': ({ who, size }) => ({
    rule: 'BROADCAST-80',
    trace: `${who} can't serve: a record of ${amount(size)} bytes exceeds jute.maxbuffer`,
    repair: step(`Give all servers the Java option -Djute.maxbuffer=${2 * size}, or its earlier value.`),
  }),
  'failed truncation': ({ who, zxids }) =>
    damaged('BROADCAST-41', `${who} ends at each start, because it can't cut its log back to ${zxids}`),
  unreadable: ({ who, file }) => ({
    ...damaged('SERVICE-71', `${baseName(file)} of ${who} has bytes that can't be read`),
    doubt: 'only this copy may be damaged',
    warning: inMemory,
  }),
  'last record': ({ who, file }) => ({
    ...damaged('SERVICE-71', `${who} can't start: the last record of ${baseName(file)} has a wrong checksum`),
    doubt: 'a power loss can do that, and only Apache refuses it',
  }),
  'old damage': ({ who, file }) => ({
    rule: 'FILES-32',
    trace: `${baseName(file)} of ${who} has bytes that can't be read`,
    doubt: 'no start reads that file',
  }),
  'empty log': ({ who, file }) => ({
    ...noStart(who, `${baseName(file)} is empty`, 'remove that empty file', `rm ${shellWord(file)}`),
    doubt: whileCopied,
  }),
  'no snapshot': ({ who }) => ({
    ...damaged('SERVICE-71', `${who} can't start: it has logs, and no snapshot`),
    doubt: 'its dataDir may be missing from this copy, or it is of release 3.4',
  }),
  compressed: ({ who, file, logs }) => ({
    rule: 'BROADCAST-80',
    trace: `${file} of ${who} is compressed, and was not read`,
    doubt: 'no start needs it',
    repair: step(
      `Unpack the logs of ${who}, and run this command again:`,
      `gunzip ${shellWord(logs)}/log.*.gz`,
    ),
  }),
  'logs in dataDir': ({ who, from, to }) => {
    const command = `mv ${shellWord(from)}/log.* ${shellWord(to)}`
    return noStart(who, 'it has a dataLogDir, and its logs are still in dataDir', 'move them', command)
  },
  swapped: ({ who, logs, snapshots }) => {
    const swap = [move(logs, `${logs}.swap`), move(snapshots, logs), move(`${logs}.swap`, snapshots)]
    return noStart(who, 'its logs are beside its myid, and its snapshots are not', 'swap them', ...swap)
  },
  'stray snapshot': ({ who, logs }) => {
    const command = `mv ${shellWord(logs)}/snapshot.* ${shellWord(`${logs}/..`)}`
    return noStart(who, 'its dataLogDir has a snapshot', 'move the snapshots out of that directory', command)
  },
  'same myid': ({ who, sid, unused }) => ({
    rule: 'ELECTION-10',
    trace: `${who} have the same myid ${sid}, so only one of them can join`,
    doubt: 'they may be two copies of one server',
    repair: step(
      `Stop ${who}, and write into each file myid the N of its own line server.N.${unused.map((id) => ` No directory has the id ${id}.`).join('')} Check the myid of the other servers too.`,
    ),
  }),
  'two dataDirs': ({ sid, servers }) => ({
    rule: 'ELECTION-10',
    trace: `server ${sid} has several data directories (${servers.join(', ')})`,
    doubt: 'one may be a copy',
  }),
  'no myid': ({ who }) => ({
    ...noStart(who, 'it has no file myid with a number', 'write the N of its own line server.N into myid'),
    doubt: 'the file may be missing only from this copy',
  }),
  unlisted: ({ who }) => ({
    rule: 'BROADCAST-80',
    trace: `${who} can't start: its list of members lacks its myid`,
    doubt: 'that is right for a server that was removed',
  }),
  // It writes under zxids that the ensemble uses too, and a leader can't tell.
  standalone: ({ who }) => ({
    ...forked('BROADCAST-85', `the zoo.cfg of ${who} lists no members, so it runs standalone`),
    repair: step(
      `Stop ${who}, and add the lines server.N of the other servers. Check that their lists have all members.`,
    ),
  }),
  lists: ({ lists }) => ({
    rule: 'RECONFIGURATION-84',
    trace: `the lists of members differ: ${lists.map(({ servers, voters }) => `${doing(servers, 'lists', 'list')} ${voters.join(', ')}`).join('; ')}`,
    doubt: 'that is safe during a rolling change in which any two quorums share a server',
    repair: step('Give all servers one list of members, and restart one at a time.'),
  }),
  setting: ({ who, key, own, usual }) => ({
    rule: 'BROADCAST-85',
    trace: `${who} can't join: its zoo.cfg has ${own ?? 'nothing'} for ${key}, and the others have ${usual}`,
    doubt: 'it may use another file or a proxy, or have missed a reconfig',
    repair: step(`Compare the zoo.cfg of ${who} with that of the others.`),
  }),
  fatal: ({ who, text, zxids, mayServe }) => ({
    rule: 'BROADCAST-80',
    trace: mayServe
      ? `${who} reported "${text}", and its files end at ${zxids}`
      : `${who} doesn't serve: its log ends with "${text}"`,
    doubt: 'it may have recovered since',
    ...(mayServe && { warning: inMemory }),
    repair: step(
      `Read the lines around that one in the log of ${who}, and remove the cause. Keep its files as they are${mayServe ? ', and stop it if it still runs' : ''}.`,
    ),
  }),
  empty: ({ whoHas }) => ({ rule: 'PROOF-41', trace: `${whoHas} no data`, doubt: 'a new member has none' }),
  orphan: ({ who, path, session }) => ({
    rule: 'SERVICE-59',
    trace: `${path} outlives its session ${formatHex(session)} on ${who}`,
    repair: step('Delete the ephemeral znodes whose session has ended, with any client.'),
  }),
}

export function describe<K extends Kind>(finding: Finding<K>): Description {
  const { servers, range } = finding
  const words = { who: named(servers), whoHas: doing(servers, 'has', 'have'), zxids: formatRange(range) }
  return kinds[finding.kind]({ ...finding, ...words })
}

const order = Object.keys(kinds)

export const worstFirst = (one: Finding, other: Finding): number =>
  Number(other.isCertain) - Number(one.isCertain) || order.indexOf(one.kind) - order.indexOf(other.kind)
