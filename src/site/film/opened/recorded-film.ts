/** A read-only `FilmMaker`: an animation of precomputed frames, which accepts no commands from the user. */
import type { FilmMaker } from '../film-maker.js'
import type { Film } from '../picture.js'

export class RecordedFilm implements FilmMaker {
  readonly canHold = false

  constructor(readonly film: Film) {}

  get end(): number {
    return this.film.frames.at(-1)!.at
  }

  next(): undefined {
    return undefined
  }

  doable(): readonly [] {
    return []
  }

  do(command: string): void {
    throw new Error(`"${command}" is not possible: this animation is a recording`)
  }

  upTo(): this {
    return this
  }
}
