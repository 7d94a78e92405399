/** The builder for the chapters of the site's animated tutorial. A chapter is a scripted run of the spec's machines, in scenes with explanations. */
import type { Detail } from '../captions.js'
import { type Animator, settle } from '../animator.js'
import type { Picture } from '../picture.js'

export interface Scene {
  /** Seconds from the start. The scene lasts until the next one. */
  readonly from: number
  readonly title: string
  /** The explanation. It is shown throughout the scene, so it must not depend on the moment. */
  readonly text: string
  /** The conclusion, which appears when the scene ends. */
  readonly outcome?: string
  readonly detail?: Detail
}

/** An animation with its scenes. */
export interface Story {
  readonly maker: Animator
  readonly scenes: readonly Scene[]
}

export interface Chapter {
  /** Its name in the page's address. */
  readonly id: string
  readonly title: string
  readonly tell: () => Story
}

/** A user's command (`crash 2`), or a condition to wait for. */
type Part = string | ((maker: Animator) => void)

/** Builds a story scene by scene. */
export class Storyteller implements Story {
  readonly scenes: Scene[] = []
  private detail: { readonly detail?: Detail } = {}

  constructor(readonly maker: Animator) {}

  /** From here on, an election is told in one caption. */
  brief(): this {
    this.detail = { detail: 'brief' }
    return this
  }

  /** @param parts are played in order; then the animation continues until no step is left that happens by itself */
  scene(title: string, text: string, ...parts: readonly Part[]): this {
    const { maker } = this
    this.scenes.push({ from: maker.end, title, text, ...this.detail })
    for (const part of parts)
      if (typeof part === 'string') maker.do(part)
      else part(maker)
    if (parts.at(-1) !== cutShort) settle(maker)
    return this
  }

  /** What the last scene has shown. It appears when the scene ends. */
  outcome(text: string): this {
    this.scenes.push({ ...this.scenes.pop()!, outcome: text })
    return this
  }
}

/** The last part of a scene that ends before the servers have settled. */
export const cutShort = (): void => {}

/** Continues until the picture meets a condition. Throws an Error if it never does. */
export function until(isWanted: (picture: Picture) => boolean) {
  return (maker: Animator): void => {
    while (!isWanted(maker.animation.frames.at(-1)!.picture)) {
      const next = maker.next(false)
      if (next === undefined)
        throw new Error('the animation has ended, and its picture never met the condition')
      next.take()
    }
  }
}
