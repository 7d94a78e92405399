/** The base class of `ModelSpace` and `RecipeSpace`: delegates the checker's liveness and deadlock queries to the unencoded (`plain`) model. */
import type { Exemption } from '../model/model.js'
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

  excuse(): Exemption | null {
    return this.plain.goal?.excuse?.(this.before) ?? null
  }

  mayEnd(): boolean {
    return this.plain.mayEnd?.(this.before) ?? false
  }
}
