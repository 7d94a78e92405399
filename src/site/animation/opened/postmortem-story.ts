/** Converts the output of `zoospec postmortem --json` to an animation (a "story"): the finding, a scene for each epoch, and the verdict. */
import type { Epoch, Moment, Report } from '../../../postmortem/report.js'
import { utcTime } from '../../../base/text/utc-time.js'
import type { Scene, Story } from '../chapters/chapter.js'
import { type Frame, type ServerPicture, plainServer } from '../picture.js'
import { RecordedAnimation } from './recorded-animation.js'
import { capitalize } from '../../../base/text/capitalize.js'

/** Seconds between two moments. */
const gap = 1.5
/** The epochs that an animation has: those around the first fault, or the last ones. */
const maxEpochs = 6

export function postmortemStory(text: string): Story {
  const report = JSON.parse(text) as Report
  const { epochs, servers, sentence } = report
  const names = servers.map(({ name }) => name)
  let pictures = names.map((name) => ({
    ...plainServer(name, 'looking'),
    machine: 'election',
    state: 'looking',
  }))
  const frames: Frame[] = []
  const scenes: Scene[] = []
  const damaged = damagedServers(report)
  const committed: string[] = []
  const show = (caption: string, server: string | null, isFault = false): void => {
    const picture = { servers: pictures, clients: [], cut: [], committed: [...committed] }
    const actor =
      server === null || !names.includes(server) ? null : (`server ${names.indexOf(server)}` as const)
    frames.push({ at: gap * frames.length, text: caption, rules: [], actor, picture, isFault })
  }
  const mark = (some: readonly string[]): void => {
    pictures = pictures.map((each) => (some.includes(each.name) ? { ...each, isDamaged: true } : each))
  }
  show('', null)
  const faulty = epochs.findIndex(({ moments }) => moments.some(({ kind }) => kind === 'fault'))
  for (const epoch of faulty === -1
    ? epochs.slice(-maxEpochs)
    : epochs.slice(Math.max(0, faulty - 2)).slice(0, maxEpochs)) {
    const led =
      epoch.leader === null ? 'No log of a server tells who led it.' : `Server ${epoch.leader} leads it.`
    scenes.push({
      from: frames.at(-1)!.at,
      title: `Epoch ${epoch.epoch}`,
      text: `${led} A block stands for all its transactions.`,
    })
    for (const moment of epoch.moments) {
      if (moment.kind === 'writes') committed.push(blockOf(epoch))
      pictures = pictures.map((picture) => after(picture, moment, epoch, names))
      const isFault = moment.kind === 'fault'
      if (isFault)
        mark(
          report.causes
            .find(({ trace }) => trace === moment.text)
            ?.servers.filter((name) => damaged.includes(name)) ?? [],
        )
      show(
        `${moment.time === null ? '' : `${utcTime(moment.time)}: `}${asSentence(moment.text)}`,
        moment.server,
        isFault,
      )
    }
  }
  const cause = report.causes.find(({ trace }) => sentence.includes(trace)) ?? report.causes[0]
  const finding = { title: 'What the files say', text: sentence }
  scenes.push({ from: frames.at(-1)!.at, ...finding })
  mark(damaged)
  show(cause === undefined ? '' : asSentence(cause.trace), null, cause !== undefined)
  // The animation opens with its last picture, which the first epoch replaces at once.
  frames.splice(0, 1, { ...frames.at(-1)!, at: 0 }, { ...frames[0]!, at: 0.01 })
  return {
    maker: new RecordedAnimation({ frames, flights: [] }),
    scenes: [{ from: 0, ...finding }, ...scenes],
  }
}

const asSentence = (text: string): string => `${capitalize(text)}.`

/**
 * The servers to draw as damaged. Doubtful causes, lost writes and open choices don't count: those servers may have the only good
 * copy.
 */
function damagedServers({ differences, causes, lost, sides }: Report): string[] {
  const own = causes.filter(
    ({ doubt, needsChoice, zxid }) =>
      sides.length === 0 &&
      doubt === undefined &&
      needsChoice !== true &&
      !lost.some(({ first }) => first === zxid),
  )
  return [...differences.flatMap(({ wrong }) => wrong), ...own.flatMap(({ servers }) => servers)]
}

const blockOf = ({ epoch }: Epoch): string => `e${epoch}`

function after(
  server: ServerPicture,
  { kind, server: name }: Moment,
  epoch: Epoch,
  names: readonly string[],
): ServerPicture {
  const leader = epoch.leader === null ? null : names.indexOf(epoch.leader)
  const following = {
    role: 'following',
    leader,
    machine: 'follower',
    state: 'broadcast',
    epoch: epoch.epoch,
  } as const
  if (kind === 'writes') {
    if (!epoch.loggedBy.includes(server.name)) return server
    const log = [
      ...server.log,
      { write: blockOf(epoch), isOnDisk: true, isApplied: true, epoch: epoch.epoch },
    ]
    // Without the servers' own logs, only their files show that they took part.
    return epoch.leader === null ? { ...server, ...following, isServing: true, log } : { ...server, log }
  }
  if (name !== server.name) return server
  const alone = { ...server, leader: null, isServing: false, machine: 'election', state: 'looking' }
  if (kind === 'stop') return { ...alone, role: 'down' }
  if (kind === 'start' || kind === 'looking') return { ...alone, role: 'looking' }
  if (kind === 'leads')
    return {
      ...alone,
      role: 'leading',
      machine: 'leader',
      state: 'broadcast',
      epoch: epoch.epoch,
      isServing: true,
    }
  return kind === 'sync' || kind === 'follows'
    ? { ...server, ...following, isServing: kind === 'follows' }
    : server
}
