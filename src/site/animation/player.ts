/**
 * The playback state of an animation, driven by `use-player.ts`: play, pause, seek and step. Each caption stays long enough to be
 * read. Once the user intervenes, the scripted scenes (the "story") end, and the simulation continues freely from that moment.
 *
 * A `Frame` is one step of the simulation, and `maker` generates them. Times are seconds of the animation. Tiny offsets such as 1e-6
 * keep comparisons on the intended side of a boundary despite rounding.
 */
import { type Caption, captionsOf, readingTime } from './captions.js'
import type { Scene, Story } from './chapters/chapter.js'
import type { Animator } from './animator.js'
import { isStuck } from './layout.js'
import type { Animation, Flight, Frame, Place } from './picture.js'

/** Seconds of the animation that pass in a second, at most: slow enough to see what happens. */
const pace = 0.55
/** Seconds for which the animation is made in advance, to know how long each caption lasts. */
const ahead = 6

/** A user's command, and its time. */
export interface Intervention {
  readonly command: string
  /** Seconds from the start. */
  readonly at: number
}

/** Rounded up, so that the step of this moment is included. */
const hundredths = (seconds: number): number => Math.ceil(seconds * 100 - 1e-6) / 100

const nothingSaid: Caption = { text: '', rules: [], from: 0, to: 0 }

export class Player {
  time = 0
  isPlaying = false
  speed = 1
  private maker: Animator
  private did: readonly Intervention[] = []
  /** When the user first intervened; null while the script plays. */
  private takenOverAt: number | null = null
  private animation: Animation
  private captions: readonly Caption[] = []
  /** How many frames the captions cover. */
  private captionedFrames = 0
  /** The latest moment that was shown. Frames beyond it exist, but the user can't seek to them. */
  private reached = 0
  /** The seconds of playback, regardless of the animation's pace. They drive the heartbeat animation. */
  pulse = 0
  /** The text to read, and the seconds for which it has been visible. */
  private reading = { text: '', seconds: 0 }

  constructor(readonly story: Story) {
    this.maker = story.maker
    this.animation = this.maker.animation
    this.refresh()
  }

  /** Whether the user can hold messages back. */
  get canHold(): boolean {
    return this.maker.canHold
  }

  /** Whether the user has taken over from the script. */
  get isOwn(): boolean {
    return this.takenOverAt !== null
  }

  /** The user's commands, for the URL that reproduces this moment. */
  get intervention(): { readonly from: number; readonly did: readonly Intervention[] } | null {
    return this.takenOverAt === null ? null : { from: this.takenOverAt, did: this.did }
  }

  get frames(): readonly Frame[] {
    return this.animation.frames
  }

  /** The index of the last frame at or before `time`, by binary search. */
  get at(): number {
    const { frames } = this.animation
    let low = 0
    for (let high = frames.length - 1; low < high;) {
      const middle = Math.ceil((low + high) / 2)
      if (frames[middle]!.at <= this.time + 1e-6) low = middle
      else high = middle - 1
    }
    return low
  }

  get frame(): Frame {
    return this.animation.frames[this.at]!
  }

  /** The sentence below the picture. It is empty while a scene shows its introduction. */
  get caption(): Caption {
    return this.isOpening ? nothingSaid : this.toldNow
  }

  /** The steps that the caption tells, up to now. */
  get steps(): readonly Frame[] {
    const { from, text } = this.caption
    return text === '' ? [] : this.animation.frames.slice(from, this.at + 1)
  }

  /** The animation's length so far. */
  get end(): number {
    return this.isOwn ? Math.max(this.reached, this.time) : this.sceneEnd(this.scenes.length - 1)
  }

  get scenes(): readonly Scene[] {
    const { scenes } = this.story
    return this.takenOverAt === null ? scenes : scenes.filter(({ from }) => from <= this.takenOverAt!)
  }

  /** The number of the current scene. A scene stays current at its end, until the next one begins. */
  get scene(): number {
    const begun = this.scenes.findLastIndex(({ from }) => from < this.time - 1e-6)
    return Math.max(0, begun)
  }

  /** Messages in transit. A lost one stays for a moment, so that its end is visible. */
  flights(fading = 0): readonly Flight[] {
    const { time } = this
    return this.animation.flights.filter(
      ({ sentAt, endsAt = Infinity, isLost }) =>
        sentAt <= time && time < endsAt + (isLost === true ? fading : 0),
    )
  }

  /** The messages that the current caption has shown so far, one of each kind. */
  get messages(): readonly Flight[] {
    const { from } = this.caption
    const since = this.isOpening ? this.time : this.animation.frames[Math.max(0, from - 1)]!.at
    const isDown = (to: Place): boolean =>
      this.frame.picture.servers.some(({ role }, at) => role === 'down' && to === `server ${at}`)
    const seen = this.animation.flights
      .filter(({ sentAt, endsAt = Infinity }) => sentAt <= this.time && endsAt > since + 1e-6)
      .filter((flight) => flight.content !== undefined && !isDown(flight.to))
      .filter((flight) => !isStuck(flight, this.frame.picture, since))
    return [...new Map(seen.map((flight) => [flight.content!.meaning, flight])).values()]
  }

  /** Whether the story waits at the end of a scene. */
  get isAtEnd(): boolean {
    return !this.isOwn && this.time >= this.sceneEnd(this.scene) - 1e-6
  }

  /** A message, in transit or not. */
  message(id: number): Flight | undefined {
    return this.animation.flights.find((flight) => flight.id === id)
  }

  /** Advances the time. A scene of the story stops at its end. */
  advance(seconds: number): void {
    const gone = seconds * this.speed
    const { text, until } = this.passage()
    // A text can be read while the animation is paused, too.
    if (text !== this.reading.text) this.reading = { text, seconds: 0 }
    const unread = readingTime(text) - this.reading.seconds
    this.reading.seconds += gone
    if (!this.isPlaying) return
    this.pulse += gone
    const left = until - this.time
    // Slow down so that the caption lasts for its remaining reading time (`unread`).
    const rate = unread > gone ? Math.min(pace, left / unread) : pace
    const stop = this.isOwn ? Infinity : this.sceneEnd(this.scene)
    this.time = Math.min(this.time + gone * rate, stop, unread > gone ? until - 1e-5 : Infinity)
    this.reached = Math.max(this.reached, this.time)
    if (this.isOwn) {
      this.goOn()
      // No step is left that happens by itself: the user must continue.
      if (this.time >= this.maker.end && this.maker.next(true) === undefined) this.isPlaying = false
    } else if (this.time >= stop - 1e-4) {
      this.time = stop
      this.isPlaying = false
    }
  }

  play(): void {
    // At the end of a scene the next one begins; after the last one, the animation restarts.
    if (this.isAtEnd) this.time = this.startOf(this.scene === this.scenes.length - 1 ? 0 : this.scene + 1)
    this.isPlaying = true
  }

  pause(): void {
    this.isPlaying = false
  }

  seek(time: number): void {
    this.time = Math.max(0, Math.min(time, this.end))
  }

  /** Moves by a number of captions, to the last step of each: 1 is the next, -1 the previous one. */
  step(by: number): void {
    this.pause()
    const { stops } = this
    const current = this.time >= this.end - 1e-6 ? stops.length - 1 : this.captionAt
    const next = stops[current + (this.isOpening && by < 0 ? by + 1 : by)]
    if (next === undefined) return
    this.time = next
    this.reached = Math.max(this.reached, this.time)
    if (this.isOwn) this.goOn()
  }

  /** Just after the end of the previous scene. */
  startOf(scene: number): number {
    return scene === 0 ? 0 : this.scenes[scene]!.from + 0.001
  }

  toScene(number: number): void {
    if (number >= this.scenes.length) return
    this.time = this.startOf(number)
    this.isPlaying = true
  }

  /** The commands that are possible at this moment. */
  doable(): ReturnType<Animator['doable']> {
    return (this.time < this.maker.end ? this.maker.upTo(this.time) : this.maker).doable()
  }

  /** Intervenes: executes a command now. */
  do(command: string): void {
    const at = hundredths(this.time)
    this.takeOver(at)
    this.maker.do(command, at)
    this.did = [...this.did, { command, at }]
    // Shows the step at once.
    this.time = Math.max(at, this.maker.end)
    this.reached = this.time
    this.goOn()
    this.refresh()
    this.isPlaying = true
  }

  /** Repeats a user's commands. Throws an Error for an impossible one. */
  repeat(did: readonly Intervention[], until: number): void {
    for (const { command, at } of did) {
      this.time = at
      if (this.isOwn) this.goOn()
      this.do(command)
    }
    this.time = until
    this.reached = until
    this.goOn()
    this.pause()
  }

  /** Forgets what comes after a moment. */
  private takeOver(at: number): void {
    this.maker = this.maker.upTo(at)
    this.did = this.did.filter((each) => each.at <= at)
    this.takenOverAt = Math.min(this.takenOverAt ?? at, at)
    this.takeSteps(at)
  }

  /** Continues a little into the future. */
  private goOn(): void {
    this.takeSteps(this.time + ahead)
    if (this.captionedFrames !== this.maker.animation.frames.length) this.refresh()
  }

  private takeSteps(until: number): void {
    for (
      let next = this.maker.next(true);
      next !== undefined && next.due <= until;
      next = this.maker.next(true)
    )
      next.take()
  }

  private refresh(): void {
    this.animation = this.maker.animation
    this.captionedFrames = this.animation.frames.length
    this.captions = captionsOf(this.animation.frames, [
      ...this.scenes,
      ...this.did.map(({ at }) => ({ from: at })),
    ])
  }

  /** Where single steps lead: the end of each caption, and of a last scene without steps. */
  private get stops(): readonly number[] {
    const ends = this.captions.map(({ to }) => this.animation.frames[to]!.at)
    return this.isOwn || this.end <= ends.at(-1)! ? ends : [...ends, this.end]
  }

  /** The current caption, or its provisional `beginning` while the whole sentence isn't true yet. */
  private get toldNow(): Caption {
    const caption = this.captions[this.captionAt]!
    const { beginning } = caption
    return beginning !== undefined && this.at <= beginning.to ? beginning : caption
  }

  private get captionAt(): number {
    const { at } = this
    return this.captions.findLastIndex(({ from }) => from <= at)
  }

  /** A scene has begun, and its first step has not been taken. */
  private get isOpening(): boolean {
    return !this.isOwn && this.frame.at <= this.scenes[this.scene]!.from + 1e-6 && !this.isAtEnd
  }

  /** The text that is to be read now, and when the next one comes. */
  private passage(): { readonly text: string; readonly until: number } {
    const { frames } = this.animation
    const stop = this.isOwn ? Infinity : this.sceneEnd(this.scene)
    const { toldNow } = this
    return {
      text: this.isOpening ? this.scenes[this.scene]!.text : toldNow.text,
      until: Math.min(frames[toldNow.to + 1]?.at ?? Infinity, stop),
    }
  }

  private sceneEnd(scene: number): number {
    // The last scene may have no steps: a verdict.
    return this.scenes[scene + 1]?.from ?? Math.max(this.maker.end, this.scenes[scene]!.from + 0.01)
  }
}
