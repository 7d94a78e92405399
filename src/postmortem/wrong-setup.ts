/** Mistakes in a server's zoo.cfg, `myid` and folders that keep it from starting or joining. Its data is whole. */
import { decodeLeniently } from '../base/text/decode-text.js'
import { shellWord } from '../base/text/shell-word.js'
import { inFolder } from '../server/storage/disk.js'
import { sorted } from '../server/storage/names.js'
import type { Scanned } from './files/scan-server.js'
import { portsIn, settingIn, sidsIn } from './members.js'
import type { Cause } from './report.js'

/** A reason that the files of one server show. */
export type Reason = Pick<Cause, 'trace' | 'doubt' | 'repair' | 'warning'> & { readonly rule?: string }

export function ofSetup(server: Scanned, servers: readonly Scanned[]): Reason[] {
  const others = servers.filter((other) => other !== server)
  return [
    ...ofFolders(server),
    ...ofMyid(server, others),
    ...ofBlanks(server),
    ...ofKeys(server, others),
    ...ofPorts(server, others),
  ]
}

const stopAnd = ({ name }: Scanned, action: string, ...commands: string[]) => ({
  text: `Stop server ${name}, and ${action}${commands.length > 0 ? ':' : '.'}`,
  commands,
})

const move = (from: string, to: string): string => `mv ${shellWord(from)} ${shellWord(to)}`

function ofFolders(server: Scanned): Reason[] {
  const { name, disk, snapshots, logs, isSwapped } = server
  if (logs === snapshots) return []
  if (isSwapped === true) {
    const aside = `${logs}.swap`
    return [
      {
        trace: `server ${name} can't start: its logs are beside its myid, and its snapshots are not`,
        repair: stopAnd(
          server,
          'swap the two folders',
          move(logs, aside),
          move(snapshots, logs),
          move(aside, snapshots),
        ),
      },
    ]
  }
  const stray = sorted('snapshot', disk.list(logs)).map((file) => file.name)
  if (stray.length === 0) return []
  const commands = stray.map((file) => move(inFolder(logs, file), inFolder(logs, `../${file}`)))
  return [
    {
      trace: `server ${name} can't start: its dataLogDir has a snapshot, ${stray[0]}`,
      repair: stopAnd(server, 'move the snapshots out of that folder', ...commands),
    },
  ]
}

function ofMyid(server: Scanned, others: readonly Scanned[]): Reason[] {
  const { name, sid, configuration } = server
  const listed = sidsIn(configuration)
  if (listed.length === 0) return []
  if (sid !== undefined) {
    const trace = `server ${name} can't start: its list of members lacks its myid ${sid}`
    return listed.includes(sid) ? [] : [{ trace, doubt: 'that is right for a server that was removed' }]
  }
  if (others.every((other) => other.sid === undefined)) return []
  return [
    {
      trace: `server ${name} can't start: it has no file myid with a number`,
      doubt: 'the file may be missing only from this copy',
      repair: stopAnd(server, 'write into its file myid the N of the line server.N with its own address'),
    },
  ]
}

/** Apache reads the first line of these files as a number, and trims nothing. */
function ofBlanks(server: Scanned): Reason[] {
  const { name, disk, snapshots, myidFile } = server
  const epochFiles = disk.list(snapshots).filter((file) => /^(current|accepted)Epoch$/.test(file))
  const files = [
    ...(myidFile === undefined ? [] : [myidFile]),
    ...epochFiles.map((file) => inFolder(snapshots, file)),
  ]
  return files.flatMap((file) => {
    const text = decodeLeniently(disk.read(file))
    if (!/^\s*\d+\s*$/.test(text) || /^\d+(\r|\n|$)/.test(text)) return []
    return {
      trace: `Apache can't start on server ${name}: ${file} has a blank beside its number`,
      doubt: 'zoospec’s server accepts that',
      repair: stopAnd(server, 'write that number again', `echo ${text.trim()} > ${shellWord(file)}`),
    }
  })
}

function ofKeys(server: Scanned, others: readonly Scanned[]): Reason[] {
  const { name, configuration } = server
  if (settingIn(configuration, 'dataDir') === undefined || sidsIn(configuration).length === 0) return []
  return ['initLimit', 'syncLimit']
    .filter((key) => settingIn(configuration, key) === undefined)
    .filter((key) => others.some((other) => settingIn(other.configuration, key) !== undefined))
    .map((key) => ({
      trace: `Apache can't start on server ${name}: its zoo.cfg lacks ${key}`,
      doubt: 'it may start with another file',
      repair: stopAnd(server, `give it the ${key} of the other servers`),
    }))
}

/** Hosts have several names, so only ports are compared, and only with lists that agree. */
function ofPorts(server: Scanned, others: readonly Scanned[]): Reason[] {
  const lists = others.map(({ configuration }) => portsIn(configuration)).filter(({ size }) => size > 0)
  if (lists.length < 2) return []
  const [sid, ports] =
    [...portsIn(server.configuration)].find(([id, own]) => {
      const [first, ...more] = new Set(lists.map((list) => list.get(id)))
      return first !== undefined && first !== own && more.length === 0
    }) ?? []
  if (sid === undefined) return []
  return [
    {
      trace: `server ${server.name} can't join: its line server.${sid} has the ports ${ports}, and the others have ${lists[0]!.get(sid)}`,
      rule: 'BROADCAST-85',
      doubt: 'that is right behind a proxy, or if it has missed a reconfig',
      repair: stopAnd(server, 'compare its list of members with that of the others'),
    },
  ]
}
