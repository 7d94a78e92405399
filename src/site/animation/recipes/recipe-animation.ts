/** Generates the animation of a client recipe such as a lock: the model lists the enabled steps, and the user chooses. */
import type { AnyModel } from '../../../check/model/space.js'
import { canonical } from '../../../check/values/canonical.js'
import type { AvailableCommand, Animator } from '../animator.js'
import type { Animation, Flight, Frame, ClientMood, ClientPicture, Picture } from '../picture.js'
import type { PicturedClient, RecipePicture } from '../../../check/model/recipe-picture.js'
import { drawServer } from '../clients/clients-picture.js'
import { ServingServers } from '../clients/serving-servers.js'
import { capitalize } from '../../../base/text/capitalize.js'

/** Seconds of the animation between two steps. */
const pause = 1.8

/** Encodes an action as a command for URLs and scripts: `client 1 change done`, `expire abandoned`. */
function commandOf(action: unknown): string {
  const { client, ...rest } = action as Readonly<Record<string, string | number>>
  return [...(client === undefined ? [] : ['client', Number(client) + 1]), ...Object.values(rest)].join(' ')
}

export class RecipeAnimation implements Animator {
  readonly canHold = false
  private readonly frames: Frame[] = []
  private readonly flights: Flight[] = []
  private readonly actions: unknown[] = []
  private state: unknown

  /**
   * @param model a result of `modelForReaders`
   * @param isOnStage draws servers and a tree, as the tutorial's other chapters do, instead of each client's variables
   */
  constructor(
    private readonly model: AnyModel,
    private readonly isOnStage = false,
  ) {
    ;[this.state] = model.initial()
    this.frames.push({ at: 0, text: '', rules: [], actor: null, picture: this.draw() })
  }

  get animation(): Animation {
    return { frames: this.frames, flights: this.flights }
  }

  get end(): number {
    return this.frames.at(-1)!.at
  }

  /** The user chooses every step: none happens by itself. */
  next(): undefined {
    return undefined
  }

  doable(): readonly AvailableCommand[] {
    const { model, state } = this
    return model.actions(state).map((action): AvailableCommand => {
      const { text, rules, by, process } = model.tell(state, action, model.next(state, action))
      return {
        command: commandOf(action),
        label: text,
        to: process === undefined ? [] : [`client ${process}`],
        rules,
        ...(by === undefined ? {} : { by }),
      }
    })
  }

  do(command: string, moment = this.end + pause): void {
    const action = this.model.actions(this.state).find((each) => commandOf(each) === command)
    if (action === undefined) throw new Error(`"${command}" is not possible here`)
    this.take(action, Math.max(moment, this.end + pause))
  }

  /** Takes a step of the model. @returns whether it is allowed */
  takes(action: unknown): boolean {
    const wanted = canonical(action)
    const found = this.model.actions(this.state).find((each) => canonical(each) === wanted)
    if (found !== undefined) this.take(found, this.end + pause)
    return found !== undefined
  }

  upTo(moment: number): RecipeAnimation {
    const animation = new RecipeAnimation(this.model, this.isOnStage)
    const steps = this.frames.slice(1).filter(({ at }) => at <= moment + 1e-6)
    steps.forEach(({ at }, number) => animation.take(this.actions[number], at))
    return animation
  }

  private take(action: unknown, at: number): void {
    const { model, state: before } = this
    this.state = model.next(before, action)
    this.actions.push(action)
    const { text, rules, process } = model.tell(before, action, this.state)
    const picture = model.picture!(this.state, { before, action })
    const outcome = this.isOnStage ? outcomeOf(model.picture!(before), picture) : ''
    if (this.isOnStage) this.flights.push(...exchanged(picture, at, this.flights.length))
    this.frames.push({
      at,
      text: `${capitalize(text)}.${outcome}`,
      rules,
      actor: process === undefined ? null : `client ${process}`,
      picture: this.draw({ before, action }),
    })
  }

  private draw(last?: { readonly before: unknown; readonly action: unknown }): Frame['picture'] {
    const recipe = this.model.picture!(this.state, last)
    if (this.isOnStage) return onStage(recipe)
    return { servers: [], clients: [], cut: [], committed: [], recipe }
  }
}

// Draws clients of a lock on the stage of the other chapters: servers, a tree and clients, without a machine's variables.

const servers = new ServingServers(3)
/** Seconds that a message travels. */
const travel = 0.8

const onStage = ({ clients, znodes }: RecipePicture): Picture => ({
  servers: servers.isUp.map((_, at) => drawServer(at, servers)),
  clients: clients.map((client, at) => ({
    name: shortName(client.name),
    server: at,
    watches: [],
    ...drawMood(client),
    sessionLeft: client.isOver ? null : 1,
  })),
  cut: [],
  committed: [],
  tree: znodes
    .filter(({ isGone }) => !isGone)
    .map(({ path, data, owner }) => ({ path, data, owner: owner === null ? null : shortName(owner) })),
})

const shortName = (name: string): string => name.replace(/^client /, '')

/** What a client believes: it may hold the lock of a session that has ended. */
function drawMood({ state, asks }: PicturedClient): Pick<ClientPicture, 'says' | 'mood'> {
  const say = (says: string, mood: ClientMood) => ({ says, mood })
  if (state === 'holding') return say('I hold the lock', 'done')
  if (state === 'idle') return say('', 'idle')
  return say(asks ?? 'waits for the lock', 'waiting')
}

/** The request and the answer of a step. */
function exchanged({ exchange }: RecipePicture, at: number, id: number): readonly Flight[] {
  if (exchange === null) return []
  const [client, server] = [`client ${exchange.client}`, `server ${exchange.client}`] as const
  const flights: Flight[] = []
  const fly = (from: typeof client | typeof server, text: string, isLost: boolean): void => {
    const sentAt = at + flights.length * travel
    const to = from === client ? server : client
    const kind = from === client ? 'client' : 'notice'
    flights.push({
      id: id + flights.length,
      from,
      to,
      label: text,
      kind,
      sentAt,
      endsAt: sentAt + travel,
      isLost,
    })
  }
  if (exchange.request !== null) fly(client, exchange.request.text, exchange.request.isLost)
  if (exchange.answer !== null) fly(server, exchange.answer.text, exchange.answer.isLost)
  return flights
}

/** What a step leads to, for readers who don't see the machine. */
function outcomeOf(before: RecipePicture, after: RecipePicture): string {
  const begins = (is: (client: PicturedClient) => boolean) =>
    after.clients.find((client, at) => is(client) && !is(before.clients[at]!))
  const expired = begins(({ isOver }) => isOver)
  if (before.znodes.some(({ owner, isGone }) => owner === expired?.name && !isGone))
    return ' The service deletes its znode.'
  if (begins(({ isOver }) => !isOver)) return ' It opens a new one.'
  if (begins(({ state }) => state === 'holding'))
    return ' Its number is the lowest there, so it holds the lock.'
  if (after.exchange?.request?.text.startsWith('check ') !== true) return ''
  return after.exchange.answer?.text === 'refused'
    ? ' The service refuses it: the client’s znode is gone.'
    : ' The service finds the client’s znode, and accepts the write.'
}
