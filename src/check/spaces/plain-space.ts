/** The base class of `ModelSpace` and `RecipeSpace`: delegates the checker's liveness and deadlock queries to the unencoded (`plain`) model. */
import { excuses } from '../coverage/waivers.js'
import type { Excuse } from '../model/model.js'
import { type AnyModel, Space } from '../model/space.js'

export abstract class PlainSpace extends Space {
  abstract override readonly plain: AnyModel
  /** The state that is expanded. */
  protected before: unknown

  atGoal(): boolean {
    return this.plain.goal?.holds(this.before) ?? false
  }

  isDone(): boolean {
    return this.plain.goal?.isDone?.(this.before) ?? false
  }

  excuse(): Excuse | null {
    // A user's function may return anything, and only a known excuse counts.
    const excuse = this.plain.goal?.excuse?.(this.before) ?? null
    return excuses.includes(excuse) ? excuse : null
  }

  mayEnd(): boolean {
    return this.plain.mayEnd?.(this.before) ?? false
  }
}
