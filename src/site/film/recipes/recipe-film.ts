/** Films clients of a recipe, step by step: the model lists the possible steps, and the user chooses. */
import type { AnyModel } from '../../../check/model/space.js'
import { canonical } from '../../../check/values/canonical.js'
import type { Doable, FilmMaker } from '../film-maker.js'
import type { Film, Flight, Frame } from '../picture.js'
import { exchanged, onStage, outcomeOf } from './recipe-on-stage.js'

/** Seconds of the film between two steps. */
const pause = 1.8

/** A step as addresses contain it: `client 1 change done`, `expire abandoned`. */
export function commandOf(action: unknown): string {
  const { client, ...rest } = action as Readonly<Record<string, string | number>>
  return [...(client === undefined ? [] : ['client', Number(client) + 1]), ...Object.values(rest)].join(' ')
}

export class RecipeFilm implements FilmMaker {
  readonly canHold = false
  private readonly frames: Frame[] = []
  private readonly flights: Flight[] = []
  private readonly actions: unknown[] = []
  private state: unknown

  /**
   * @param model one with a picture, for readers
   * @param isOnStage with servers and a tree, instead of the clients' machines
   */
  constructor(
    private readonly model: AnyModel,
    private readonly isOnStage = false,
  ) {
    ;[this.state] = model.initial()
    this.frames.push({ at: 0, text: '', rules: [], actor: null, picture: this.draw() })
  }

  get film(): Film {
    return { frames: this.frames, flights: this.flights }
  }

  get end(): number {
    return this.frames.at(-1)!.at
  }

  /** The user chooses every step: none happens by itself. */
  next(): undefined {
    return undefined
  }

  doable(): readonly Doable[] {
    const { model, state } = this
    return model.actions(state).map((action): Doable => {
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

  upTo(moment: number): RecipeFilm {
    const film = new RecipeFilm(this.model, this.isOnStage)
    const steps = this.frames.slice(1).filter(({ at }) => at <= moment + 1e-6)
    steps.forEach(({ at }, number) => film.take(this.actions[number], at))
    return film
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
      text: `${text.charAt(0).toUpperCase()}${text.slice(1)}.${outcome}`,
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
