/** Parses an operator's procedure for `zoospec check --model FILE.txt`: one step in each line, such as `restart 1 with 1 2 3 4`. */
import type { Sid } from '../../../../spec/broadcast/zxid.js'
import {
  allOf,
  type OperatorStep,
  type Procedure,
  type Sight,
} from '../../../../spec/reconfiguration/procedure.js'
import type { Members } from '../../../../spec/broadcast/broadcast-types.js'
import { didYouMean, InputError } from '../../model/input-error.js'

/** Each kind of line, with an example. */
const forms = {
  members: 'members 1 2 3',
  start: 'start 4 with 1 2 3 4',
  restart: 'restart 1 with 1 2 3 4',
  stop: 'stop 3',
  wipe: 'wipe 3',
  delete: 'delete the logs of 3',
  restore: 'restore 3',
  override: 'override 3',
  wait: 'wait until 4 follows',
  expect: 'expect 3 to come back',
} as const
type Verb = keyof typeof forms
const verbs = Object.keys(forms) as readonly Verb[]

/** Hints for verbs that users may try, but that procedures don't have. */
const elsewhere: Readonly<Record<string, string>> = {
  crash: 'crashes can happen at any time: add --bounds crashes=1',
  write: 'clients write at any time: --bounds writes=2 adds a write',
  reconfig:
    'a procedure restarts servers with other lists; --model reconfiguration checks changes by reconfig',
  add: 'write the whole list that a server gets, as in "restart 1 with 1 2 3 4"',
  remove: 'write the whole list that a server gets, as in "restart 1 with 1 2"',
}

/** The conditions of `wait until`, by their accepted spellings. */
const sights: Readonly<Record<string, Sight>> = {
  serves: 'serve',
  serve: 'serve',
  follows: 'follow',
  follow: 'follow',
  'have a leader': 'have a leader',
  'has a leader': 'have a leader',
  'have the same zxid': 'have the same zxid',
  'have a write': 'have a write',
  'has a write': 'have a write',
}

/** Throws an {@link InputError} that names the line. @param file its name, for messages */
export function readProcedure(text: string, file: string): Procedure {
  const lines = text.split(/\r?\n/).map((line) => line.trim().replace(/\s+/g, ' '))
  const title = lines.find((line) => line.startsWith('#'))?.replace(/^#+ ?/, '')
  const reader = new ProcedureReader()
  lines.forEach((line, at) => {
    if (line !== '' && !line.startsWith('#'))
      reader.read(line, (mistake) => {
        throw new InputError(`${file}:${at + 1}: ${mistake}`)
      })
  })
  const { members, steps } = reader
  if (steps.length === 0)
    throw new InputError(
      `${file}: there is no step; write lines such as "${forms.members}" and "${forms.restart}"`,
    )
  return { title: title ?? file, members, steps }
}

const wordsIn = (list: string): readonly string[] => list.split(/[ ,]+/).filter((word) => word !== '')

class ProcedureReader {
  members: Members = { participants: [], observers: [] }
  readonly steps: OperatorStep[] = []
  /** The servers that the operator has running. */
  private readonly running = new Set<Sid>()
  /** The servers that have run so far. */
  private readonly known = new Set<Sid>()

  read(line: string, refuse: MistakeThrower): void {
    const [word = ''] = line.split(' ')
    const verb = verbs.find((each) => each === word)
    if (verb === undefined)
      return refuse(
        `there is no step "${word}", only ${verbs.join(', ')}${didYouMean(word, verbs)}${Object.hasOwn(elsewhere, word) ? `; ${elsewhere[word]}` : ''}`,
      )
    if (verb !== 'members' && !this.hasBegun)
      return refuse(`begin with the initial members, as in "${forms.members}"`)
    const rest = line.slice(verb.length + 1)
    const malformed = (): never => refuse(`expected a line like "${forms[verb]}", found "${line}"`)
    const sidsIn = (list: string) => readSids(wordsIn(list), malformed, refuse)
    const membersIn = (list: string) => readList(list, malformed, refuse)
    switch (verb) {
      case 'members':
        return this.begin(membersIn(rest), refuse)
      case 'wait': {
        const [, list = '', sight = ''] = /^until ([\d ,]+) (\D+)$/.exec(rest) ?? malformed()
        return this.wait(sidsIn(list), sight, line, refuse)
      }
      case 'expect': {
        const [, list = ''] = /^([\d ,]+) to come back$/.exec(rest) ?? malformed()
        return this.expect(sidsIn(list), line, refuse)
      }
      case 'stop':
      case 'wipe':
      case 'restore':
      case 'override':
        return this.leaveStopped({ do: verb, servers: sidsIn(rest), text: line }, refuse)
      case 'delete': {
        const [, list = ''] = /^the logs of ([\d ,]+)$/.exec(rest) ?? malformed()
        return this.leaveStopped({ do: 'delete logs', servers: sidsIn(list), text: line }, refuse)
      }
      case 'start':
      case 'restart': {
        const [, servers = '', list = ''] = /^([\d ,]+) with (\d.*)$/.exec(rest) ?? malformed()
        return this.start(verb, sidsIn(servers), membersIn(list), list, refuse)
      }
    }
  }

  private get hasBegun(): boolean {
    return this.members.participants.length > 0
  }

  private begin(members: Members, refuse: MistakeThrower): void {
    if (this.hasBegun) refuse('the line "members" comes once, before all steps')
    const all = allOf(members)
    if (all.some((sid, at) => sid !== at + 1))
      refuse(`number the initial members from 1: expected 1 2 3, found ${all.join(' ')}`)
    this.members = members
    for (const sid of all) this.run(sid)
  }

  /** Adds a step after which its servers don't run. */
  private leaveStopped(step: OperatorStep, refuse: MistakeThrower): void {
    this.requireRunning(step.servers, step.do === 'stop', refuse)
    for (const sid of step.servers) this.running.delete(sid)
    this.steps.push(step)
  }

  private expect(servers: readonly Sid[], text: string, refuse: MistakeThrower): void {
    this.requireRunning(servers, false, refuse)
    const unknown = servers.find((sid) => !this.known.has(sid))
    if (unknown !== undefined) refuse(`server ${unknown} has never run, so it can't come back; start it`)
    for (const sid of servers) this.running.add(sid)
    this.steps.push({ do: 'expect', servers, text })
  }

  private wait(servers: readonly Sid[], sight: string, text: string, refuse: MistakeThrower): void {
    const until = sights[sight]
    if (until === undefined)
      return refuse(
        `you can wait until servers ${[...new Set(Object.values(sights))].join(', ')}, not "${sight}"`,
      )
    this.requireRunning(servers, true, refuse)
    this.steps.push({ do: 'wait', servers, until, text })
  }

  private start(
    verb: 'start' | 'restart',
    servers: readonly Sid[],
    list: Members,
    text: string,
    refuse: MistakeThrower,
  ): void {
    this.requireRunning(servers, verb === 'restart', refuse)
    const missing = servers.find((sid) => !allOf(list).includes(sid))
    if (missing !== undefined) refuse(`server ${missing} is not in the list that it gets: ${text}`)
    if (verb === 'restart')
      this.steps.push({ do: 'stop', servers, text: `stop ${servers.join(' ')} to restart` })
    for (const sid of servers) this.run(sid)
    this.steps.push({ do: 'start', servers, list, text: `start ${servers.join(' ')} with ${text}` })
  }

  private run(sid: Sid): void {
    this.running.add(sid)
    this.known.add(sid)
  }

  private requireRunning(servers: readonly Sid[], isRunning: boolean, refuse: MistakeThrower): void {
    const odd = servers.find((sid) => this.running.has(sid) !== isRunning)
    if (odd !== undefined)
      refuse(
        isRunning ? `server ${odd} doesn't run at this point` : `server ${odd} still runs; stop it first`,
      )
  }
}

// Reads a list of servers in a procedure: voters, then perhaps observers, groups and weights, as `zoo.cfg` has them.

/** More servers have too many states. */
const maxServers = 7

const listExample = '1 2 3 observers 4 groups 1:2 3 weights 3=2'

type MistakeThrower = (mistake: string) => never

const parts = ['observers', 'groups', 'weights'] as const
type Part = (typeof parts)[number]

/** @param malformed reports that the text is no list at all */
function readList(text: string, malformed: () => never, refuse: MistakeThrower): Members {
  const words = text.split(/[ ,]+/).filter((word) => word !== '')
  const given: Partial<Record<Part, readonly string[]>> = {}
  const starts = words.flatMap((word, at) => (/^\p{L}/u.test(word) ? [at] : []))
  starts.forEach((at, index) => {
    const word = words[at]!
    const part = parts.find((each) => each === word)
    if (part === undefined)
      return refuse(
        `a list has servers, then ${parts.join(', ')}, not "${word}"${didYouMean(word, parts)}; write for example "${listExample}"`,
      )
    if (given[part] !== undefined) refuse(`"${part}" comes once in a list`)
    given[part] = words.slice(at + 1, starts[index + 1])
    if (given[part].length === 0) refuse(`name servers after "${part}", as in "${listExample}"`)
  })
  const participants = readSids(words.slice(0, starts[0]), malformed, refuse)
  const observers = given.observers === undefined ? [] : readSids(given.observers, malformed, refuse)
  const both = observers.find((sid) => participants.includes(sid))
  if (both !== undefined) refuse(`server ${both} is a voter and an observer; name it once`)
  if (observers.length > 0 && participants.length === 1)
    refuse('a list with observers needs at least two voters')
  if (given.groups === undefined && given.weights === undefined) return { participants, observers }
  return { participants, observers, groups: readGroups(participants, given, refuse) }
}

/** Parses hierarchical quorums (QUORUM-20, QUORUM-22). By default, all voters form one group, and each has weight 1. */
function readGroups(
  participants: readonly Sid[],
  { groups = [participants.join(':')], weights = [] }: Partial<Record<Part, readonly string[]>>,
  refuse: MistakeThrower,
): NonNullable<Members['groups']> {
  const weightOf = new Map<Sid, number>()
  for (const word of weights) {
    const [, sid, weight] = /^(\d+)=(\d+)$/.exec(word) ?? refuse(`write a weight as "3=2", not "${word}"`)
    if (!participants.includes(Number(sid)))
      refuse(`server ${sid} has a weight, but is not a voter in the list`)
    weightOf.set(Number(sid), Number(weight))
  }
  const split = groups.map((word) =>
    /^\d+(:\d+)*$/.test(word) ? word.split(':').map(Number) : refuse(`write a group as "1:2", not "${word}"`),
  )
  const grouped = split.flat()
  const stranger = grouped.find((sid) => !participants.includes(sid))
  if (stranger !== undefined) refuse(`server ${stranger} is in a group, but is not a voter in the list`)
  const odd = participants.find((sid) => grouped.filter((other) => other === sid).length !== 1)
  if (odd !== undefined) refuse(`server ${odd} must be in exactly one group`)
  if (participants.every((sid) => weightOf.get(sid) === 0))
    refuse('no voter has weight, so there is no quorum; give one a weight above 0')
  return split.map((group) => group.map((sid) => ({ sid, weight: weightOf.get(sid) ?? 1 })))
}

function readSids(words: readonly string[], malformed: () => never, refuse: MistakeThrower): readonly Sid[] {
  if (words.length === 0 || !words.every((word) => /^\d+$/.test(word))) malformed()
  const sids = words.map(Number)
  const odd = sids.find((sid) => sid < 1 || sid > maxServers)
  if (odd !== undefined) refuse(`number your servers from 1 to ${maxServers}, found ${odd}`)
  const twice = sids.find((sid, at) => sids.indexOf(sid) !== at)
  if (twice !== undefined) refuse(`server ${twice} is named twice`)
  return sids.sort((a, b) => a - b)
}
