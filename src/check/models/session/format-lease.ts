/** Formats the steps and states of the checker's model `lease` (session expiry in an ensemble), for counterexamples. */
import { isAlive } from '../../../../spec/session/lease/leader-session.js'
import type { LeaseStepper } from '../../../../spec/session/lease/lease-step.js'
import {
  type LeaseStep,
  type LeaseWorld,
  type Packet,
  serverOf,
} from '../../../../spec/session/lease/lease-world.js'
import type { StepDescription } from '../../model/model.js'
import type { ShownState } from '../../model/shown.js'

/** The phrases for the machines' actions. Other actions are not shown. */
const effects: Readonly<Record<string, string>> = {
  sendPing: 'the client pings',
  sendSync: 'the client syncs',
  sendWrite: 'the client writes',
  welcome: 'the client is welcomed',
  refuse: 'the client is refused',
  renew: 'its lease is renewed',
  orderWrite: 'the write is accepted',
  failExpired: 'SessionExpired',
  failMoved: 'SessionMoved',
  orderCloseSession: 'closeSession is ordered',
}

export function tellLeaseStep(world: LeaseWorld, step: LeaseStep, { taken }: LeaseStepper): StepDescription {
  const [text, process] = describe(world, step)
  const caused = taken.flatMap(({ actions }) => actions.flatMap((action) => effects[action] ?? []))
  if (step.stalls !== undefined) caused.push(`the ${step.stalls} is delayed`)
  const rules = step.kind === 'half tick' ? [] : [...new Set(taken.flatMap((each) => each.rules))]
  return { text: [text, ...caused].join('; '), rules, ...(process === undefined ? {} : { process }) }
}

function describe(world: LeaseWorld, step: LeaseStep): readonly [text: string, process?: number] {
  const sid = 'sid' in step ? step.sid : world.leader
  const { down, up, log, leader } = serverOf(world, sid)
  const texts = {
    'half tick': ['half a tick passes'],
    connect: [`the client connects to server ${sid}`, 0],
    'keep alive': ['a request is due', 0],
    acquire: ['the client wants a lock', 0],
    release: ['the client releases its lock', 0],
    arrive: [`the delayed ${world.connection?.stalled?.toLowerCase()} arrives`, 0],
    disconnect: ["the client's connection ends", 0],
    die: ['the client dies', 0],
    down: [`server ${sid} receives ${down[0]?.type}`, sid],
    up: [`server ${leader} receives ${up[0]?.type} from server ${sid}`, leader ?? sid],
    expire: [`server ${sid} finds the session overdue`, sid],
    commit: [`a quorum commits ${log[0]?.type === 'ENDED' ? 'closeSession' : 'the request'}`, sid],
    cut: [`server ${sid} is cut off from the others`, sid],
    heal: ['the partition heals'],
    crash: [`server ${sid} crashes and restarts`, sid],
    elect: [`server ${sid} is elected`, sid],
    join: [`server ${sid} follows server ${world.leader}`, sid],
  } as const
  return texts[step.kind]
}

const ticks = (halves: number): string => (halves === 2 ? '1 tick' : `${halves / 2} ticks`)
const names = (packets: readonly Packet[]): string => packets.map(({ type }) => type).join(' ') || 'nothing'

export function showLeaseWorld({ client, servers }: LeaseWorld): ShownState {
  const shown = servers.map(({ value, down, up, session }) => ({
    state: value,
    'from leader': names(down),
    'to leader': names(up),
    session:
      session !== null && isAlive(session)
        ? ticks(Math.max(0, session.expiresIn - 1))
        : (session?.value ?? 'unknown'),
  }))
  return {
    client: { state: client.value, lease: ticks(client.context.left) },
    ...Object.fromEntries(shown.map((server, at) => [`server ${at + 1}`, server])),
  }
}
