/** The interpreter of the ensemble's scenario files (golden tests): runs each command on the spec, and prints the machines' steps. */
import type { Members, Packet } from '../../../spec/broadcast/broadcast-types.js'
import type { EnsembleSetup } from '../../../spec/ensemble/ensemble-network.js'
import type { Server } from '../../../spec/ensemble/ensemble-server.js'
import type { World } from '../../../spec/ensemble/ensemble-world.js'
import { formatMembers, formatTxns } from '../../../spec/ensemble/format-ensemble.js'
import { showServer } from '../../../spec/ensemble/show-ensemble.js'
import { isTimer } from '../../../spec/ensemble/timers.js'
import { serverName } from '../../../spec/quorum/server-name.js'
import { changingNetwork } from '../../../spec/reconfiguration/changing-network.js'
import { restorationMachine } from '../../../spec/restoration/restoration-machine.js'
import { restoringNetwork } from '../../../spec/restoration/restoring-network.js'
import type { Variant } from '../../../spec/variants/variant.js'
import { formatValue } from '../../base/text/changed-part.js'
import type { Scenario } from '../../compare/scenario/scenario-file.js'
import { Coverage } from '../coverage/coverage.js'
import { coveredMachine } from '../coverage/covered-steps.js'
import { changesBetween as changesOfParts } from '../model/changes.js'
import type { PathStep } from '../model/counterexample.js'
import { brokenIn } from '../model/findings.js'
import { inParts } from '../model/in-parts.js'
import { InputError } from '../model/input-error.js'
import type { Model } from '../model/model.js'
import type { NetworkState } from '../model/network.js'
import type { AnyModel } from '../model/space.js'
import { networkModel } from '../spaces/network-model.js'
import { machinesOf, unboundedEnsemble } from '../models/ensemble-model.js'
import {
  commandOf,
  type EnsembleAction,
  type EnsembleCommand,
  EnsembleCommandError,
  parseEnsembleCommand,
} from './ensemble-command.js'

/** A step of a scenario, for diagrams and text. */
interface ExecutedStep {
  readonly step: PathStep
  readonly lines: readonly string[]
  /** The picture that it belongs to, if any. */
  readonly picture: string | undefined
}

/** The outcome of a scenario. */
export interface ScenarioResult {
  /** The model that allows the steps. */
  readonly model: AnyModel
  readonly processes: readonly string[]
  /** By block. */
  readonly blocks: readonly (readonly ExecutedStep[])[]
}

/**
 * Runs a file on the spec or a variant. Throws an {@link InputError} with file and line for an invalid or impossible
 * command.
 */
export function playEnsemble(scenario: Scenario, file: string, variant?: Variant): ScenarioResult {
  const run = new Script(variant)
  const blocks = scenario.blocks.map(({ commands, line }) => {
    const steps = commands.flatMap((text, at) => {
      try {
        return run.perform(parseEnsembleCommand(text))
      } catch (error) {
        if (!(error instanceof EnsembleCommandError)) throw error
        throw new InputError(`${file}: line ${line + at}: ${error.message}`, { cause: error })
      }
    })
    return [...steps, ...run.endQuiet()]
  })
  return { processes: run.processes, blocks, model: run.running }
}

/** More steps than any scenario needs. */
const maxSteps = 1000
const defaultSetup: ExecutedSetup = {
  servers: 3,
  observers: 0,
  history: 0,
  snap: false,
  anyTie: false,
  members: [],
  backup: undefined,
}

class Script {
  private setup = defaultSetup
  private model: Model<EnsembleState, EnsembleAction> | undefined
  private state!: EnsembleState
  private picture: string | undefined
  constructor(private readonly variant: Variant | undefined) {}

  private quiet: { readonly before: EnsembleState; readonly steps: ExecutedStep[] } | undefined

  get processes(): readonly string[] {
    return this.running.processes
  }

  perform(command: EnsembleCommand): ExecutedStep[] {
    return command.type === 'quietly'
      ? this.quietly(command.command)
      : [...this.endQuiet(), ...this.do(command)]
  }

  private do(command: EnsembleCommand): ExecutedStep[] {
    switch (command.type) {
      case 'servers':
      case 'observers':
      case 'history':
      case 'backup':
        return this.setUp({ [command.type]: command.count })
      case 'members': {
        const members = { participants: command.sids, observers: command.observers }
        return this.setUp({ members: [...this.setup.members, members] })
      }
      case 'snap':
        return this.setUp({ snap: true })
      case 'hold':
        return this.setUp({ holdsBack: true })
      case 'picture':
        this.picture = command.name === 'end' ? undefined : command.name
        return []
      case 'quietly':
        return this.do(command.command)
      case 'deliverAll':
        return this.repeat((action) => action.kind === 'deliver')
      case 'run':
        return this.repeat((action) => isOwn(action) && isAmong(action, command.among))
      case 'action':
        return [this.take(this.find(command.text))]
    }
  }

  private setUp(changed: Partial<ExecutedSetup>): ExecutedStep[] {
    if (this.model !== undefined)
      throw new EnsembleCommandError('this command configures the ensemble; move it before the first step')
    this.setup = { ...this.setup, ...changed }
    return []
  }

  get running(): Model<EnsembleState, EnsembleAction> {
    if (this.model !== undefined) return this.model
    this.model = executedNetwork(this.setup, this.variant)
    this.state = this.model.initial()[0]!
    return this.model
  }

  /** The action that a command names. */
  private find(text: string): EnsembleAction {
    const allowed = this.running.actions(this.state)
    const [found, more] = allowed.filter((action) => commandOf(action) === text)
    if (found === undefined) {
      const instead = allowed.flatMap((action) => commandOf(action) ?? [])
      throw new EnsembleCommandError(
        `"${text}" is not enabled in this state; enabled commands: ${[...new Set(instead)].join(', ') || 'nothing'}`,
      )
    }
    if (more !== undefined)
      throw new EnsembleCommandError(
        `"${text}" is ambiguous: it matches ${JSON.stringify(found)} and ${JSON.stringify(more)}`,
      )
    return found
  }

  /** Takes the chosen actions until none is left, deliveries first. */
  private repeat(isMeant: (action: EnsembleAction) => boolean): ExecutedStep[] {
    const steps: ExecutedStep[] = []
    for (;;) {
      const open = this.running.actions(this.state).filter(isMeant)
      const next = open.find(({ kind }) => kind === 'deliver') ?? open[0]
      if (next === undefined) return steps
      if (steps.length > maxSteps)
        throw new EnsembleCommandError(
          `the ensemble is still busy after ${maxSteps} steps; deliver its messages one at a time`,
        )
      steps.push(this.take(next))
    }
  }

  /** Steps that are shown together; {@link endQuiet} prints their result. */
  private quietly(command: EnsembleCommand): ExecutedStep[] {
    void this.running // The getter initializes `state`.
    this.quiet ??= { before: this.state, steps: [] }
    this.quiet.steps.push(...this.do(command))
    return []
  }

  /** The steps that are shown together, if any. */
  endQuiet(): ExecutedStep[] {
    if (this.quiet === undefined) return []
    const { before, steps } = this.quiet
    this.quiet = undefined
    const broken = steps.flatMap(({ lines }) => lines.filter((line) => line.startsWith(brokenMark)))
    const lines = [
      steps.length === 1 ? '1 step' : `${steps.length} steps`,
      ...changesBetween(before, this.state).map(changeLine),
      ...new Set(broken),
    ]
    return steps.map(({ step }, at) => ({ step, lines: at === 0 ? lines : [], picture: undefined }))
  }

  private take(action: EnsembleAction): ExecutedStep {
    const { running: model, state: before } = this
    this.state = model.next(before, action)
    const { text, rules, process, messages = [] } = model.tell(before, action, this.state)
    const changed = changesBetween(before, this.state)
    const changes = changed.map(({ what, news }) => ({ what, after: news }))
    const step = { action, text, rules, ...(process === undefined ? {} : { process }), messages, changes }
    const broken = brokenIn(model, this.state)
    const lines = [
      `${text} [${rules.join(' ')}]`,
      ...changed.map(changeLine),
      ...messages.flatMap(({ from, to, text, as }) =>
        as === 'taken' || as === 'ended'
          ? []
          : [`  ${from + 1} to ${to + 1}: ${text}${as === 'lost' ? ' is lost' : ''}`],
      ),
      ...broken.map(({ rule, found }) => `${brokenMark}${rule}: ${found}`),
    ]
    return { step, lines, picture: this.picture }
  }
}

const brokenMark = '  broken: '

const changeLine = ({ what, news }: Change): string => `  ${what.replace(/^(server|observer) /, '')}: ${news}`

/** The steps that servers take by themselves, without waiting for a timer. A snapshot contains no later writes. */
export function isOwn(action: EnsembleAction): boolean {
  if (action.kind !== 'local') return action.kind === 'deliver'
  const { event } = action
  return event.type === 'SYNCHRONIZED' ? event.fuzzy.length === 0 : !isTimer(event)
}

/** Whether a step concerns only these processes; null stands for all. */
export function isAmong(action: EnsembleAction, among: readonly number[] | null): boolean {
  if (among === null || action.kind === 'world') return true
  if (action.kind === 'deliver' || action.kind === 'lose')
    return among.includes(action.from) && among.includes(action.to)
  const { process, event } = action
  return among.includes(process) && (event.type !== 'SYNCHRONIZED' || among.includes(event.to - 1))
}

interface ExecutedSetup extends EnsembleSetup {
  /** The members at first, and those that clients ask for, if they change. */
  readonly members: readonly Members[]
  /** The epoch of the backup that is restored, if any. */
  readonly backup: number | undefined
}

/** The network that a scenario runs on: an ensemble, one whose members change, or one that restores a backup. */
function executedNetwork(
  { members, backup, ...setup }: ExecutedSetup,
  variant: Variant | undefined,
): Model<EnsembleState, EnsembleAction> {
  const made = (network: { readonly worldSteps: readonly unknown[] }) =>
    modelOf({ ...network, worldSteps: inParts(network.worldSteps as readonly never[]) })
  const [first, ...later] = members
  if (first !== undefined)
    return made(changingNetwork(machinesOf(variant), { ...setup, members: [first, ...later] }))
  if (backup === undefined) return modelOf(unboundedEnsemble(setup, variant))
  const restoration = coveredMachine(restorationMachine, variant, new Coverage())
  return made(restoringNetwork({ ...machinesOf(variant), restoration }, { ...setup, backupEpoch: backup }))
}

const modelOf = (network: { readonly worldSteps: (...args: never[]) => unknown }) =>
  networkModel(network as ReturnType<typeof unboundedEnsemble>) as Model<EnsembleState, EnsembleAction>

type EnsembleState = NetworkState<Server, Packet, World>

/** A server that changed, and its new state. */
interface Change {
  readonly what: string
  readonly news: string
}

/** The changes of a step, in the order of the servers. */
function changesBetween(before: EnsembleState, after: EnsembleState): readonly Change[] {
  const servers = after.locals.flatMap((server, process): Change[] => {
    const news = newsOf(before.locals[process]!, server)
    return news.length === 0
      ? []
      : [{ what: serverName(process + 1, server.peer.ensemble), news: news.join('; ') }]
  })
  return [...servers, ...learned(before.world, after.world)]
}

function newsOf(before: Server, after: Server): string[] {
  const name = 'server'
  const now = shown(after)
  const changes = changesOfParts({ [name]: shown(before) }, { [name]: now })
  return changes
    // Omits the fields that disappear because the server changes its role or crashes.
    .filter(({ field = '' }) => before.life === after.life || field in now)
    .map(({ field, after: value }) => `${field} ${formatValue(value)}`)
}

/** With the members that the server knows, if they can change. */
function shown(server: Server): ReturnType<typeof showServer> {
  const { version, pending, ...active } = server.peer.ensemble
  if (version === undefined) return showServer(server)
  const next = pending ? { 'pending members': formatMembers(pending) } : {}
  return { ...showServer(server), members: formatMembers(active), ...next }
}

function learned(before: World, after: World): readonly Change[] {
  const established = after.established
    .slice(before.established.length)
    .map(({ epoch, leader }) => `server ${leader} is established in epoch ${epoch}`)
  const committed = after.committed.slice(before.committed.length)
  const news = [...established, ...(committed.length === 0 ? [] : [`${formatTxns(committed)} is committed`])]
  return news.length === 0 ? [] : [{ what: 'ensemble', news: news.join('; ') }]
}
