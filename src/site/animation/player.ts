/**
 * The playback state of an animation: one finite list of steps (`Frame`), and one position in it. Everything shown follows from
 * these two. A user's command replaces the steps after the position, so the story and the commands determine the list.
 *
 * Times are seconds of the animation. Offsets such as 1e-6 keep comparisons on the intended side of a boundary despite rounding.
 */
import { type Caption, captionsOf, readingTime } from './captions.js'
import type { Scene, Story } from './chapters/chapter.js'
import type { Animator } from './animator.js'
import { isStuck } from './layout.js'
import type { Animation, Flight, Frame, Place } from './picture.js'

/** Seconds of the animation that pass in a second, at most: slow enough to see what happens. */
const pace = 0.55
/** Seconds for which the servers continue after a command. Servers without a quorum would repeat their votes for ever. */
const horizon = 60

/** A user's command, and its time. */
export interface Intervention {
  readonly command: string
  /** Seconds from the start. */
  readonly at: number
}

const nothingSaid: Caption = { text: '', rules: [], from: 0, to: 0 }

export class Player {
  time = 0
  isPlaying = false
  private maker!: Animator
  private animation!: Animation
  private captions!: readonly Caption[]
  /** `after` is the time of the step on which the command acted, and `frame` the index of its own step. */
  private did: readonly (Intervention & { readonly after: number; readonly frame: number })[] = []
  /** The seconds of playback, regardless of the animation's pace. They drive the heartbeat animation. */
  pulse = 0
  /** The text to read, and the seconds for which it has been visible. */
  private reading = { text: '', seconds: 0 }

  constructor(readonly story: Story) {
    this.show(story.maker)
  }

  /** Whether the user can hold messages back. */
  get canHold(): boolean {
    return this.maker.canHold
  }

  /** Whether the user has taken over from the script. */
  get isOwn(): boolean {
    return this.did.length > 0
  }

  get interventions(): readonly Intervention[] {
    return this.did
  }

  /** A short number for the present time, which shows the same step of the same scene. */
  get moment(): number {
    const earliest = Math.max(this.frame.at, Math.min(this.time, this.startOf(this.scene)))
    return Number(Math.max(Math.floor(this.time * 100 + 1e-6) / 100, earliest).toFixed(6))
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

  get end(): number {
    return this.isOwn ? this.maker.end : this.sceneEnd(this.scenes.length - 1)
  }

  get scenes(): readonly Scene[] {
    const { scenes } = this.story
    return scenes.filter(({ from }, at) => at === 0 || from < (this.did[0]?.after ?? Infinity))
  }

  /** The number of the current scene. A scene stays current at its end, until the next one begins. */
  get scene(): number {
    const begun = this.scenes.findLastIndex(({ from }) => from < this.time - 1e-6)
    return Math.max(0, begun)
  }

  /** Messages in transit. A lost one stays for a moment, so that its end is visible. */
  flights(fading = 0): readonly Flight[] {
    const { time, frame } = this
    return this.animation.flights
      .filter(
        ({ sentAt, endsAt = Infinity, isLost }) =>
          sentAt <= time + 1e-6 && time + 1e-6 < endsAt + (isLost ? fading : 0),
      )
      .map((flight) => (frame.held?.includes(flight.id) ? { ...flight, isHeld: true } : flight))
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
    return [...this.flights(), ...this.animation.flights].find((flight) => flight.id === id)
  }

  /** Advances the time. A scene of the story stops at its end. */
  advance(gone: number): void {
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
    const { stop } = this
    this.time = Math.min(this.time + gone * rate, stop, unread > gone ? until - 1e-5 : Infinity)
    if (this.time >= stop - 1e-4) {
      this.time = stop
      this.isPlaying = false
    }
  }

  play(): void {
    // At the end of a scene the next one begins; after the last one, the animation restarts, or the user's part of it.
    if (this.isAtEnd) this.time = this.startOf(this.scene === this.scenes.length - 1 ? 0 : this.scene + 1)
    else if (this.time >= this.end) this.time = this.did[0]!.at
    this.isPlaying = true
  }

  pause(): void {
    this.isPlaying = false
  }

  seek(time: number): void {
    this.time = Math.max(0, Math.min(time, this.end))
  }

  /** Moves to the next (1) or the previous (-1) text: the last step of a caption, or the introduction of a scene. */
  step(by: number): void {
    this.pause()
    const ends = this.captions.map(({ to }) => this.frames[to]!.at)
    const stops = [...ends, ...(this.isOwn ? [] : this.scenes.map((_, at) => this.startOf(at)))].sort(
      (a, b) => a - b,
    )
    const now = this.isSceneEmpty ? this.startOf(this.scene) : ends[this.captionAt]!
    this.time =
      (by > 0 ? stops.find((at) => at > now + 1e-6) : stops.findLast((at) => at < now - 1e-6)) ?? now
  }

  /** Just after the end of the previous scene. */
  startOf(scene: number): number {
    return scene === 0 ? 0 : this.scenes[scene]!.from + 0.01
  }

  toScene(number: number): void {
    if (number >= this.scenes.length) return
    this.time = this.startOf(number)
    this.isPlaying = true
  }

  /** The commands that are possible at this moment. */
  doable(): ReturnType<Animator['doable']> {
    return this.maker.upTo(this.moment + 1e-6).doable()
  }

  /**
   * Executes a command on the step that is shown, and plays what follows. Throws an Error for an impossible one.
   * @param until a time after which no steps are needed, because another command will follow
   */
  do(command: string, until = Infinity): void {
    const { moment, at: shown } = this
    const maker = this.maker.upTo(moment + 1e-6)
    const after = maker.end
    maker.do(command, moment)
    this.did = [
      ...this.did.filter(({ frame }) => frame <= shown),
      { command, at: moment, after, frame: shown + 1 },
    ]
    this.time = maker.end
    const last = Math.min(until + 1e-3, this.time + horizon)
    for (let next = maker.next(true); next !== undefined && next.due <= last; next = maker.next(true))
      next.take()
    this.show(maker)
    this.isPlaying = true
  }

  /** Repeats a user's commands, and pauses at a time. Throws an Error for an impossible one. */
  repeat(did: readonly Intervention[], time: number): void {
    for (const [number, { command, at }] of did.entries()) {
      this.time = at
      this.do(command, did[number + 1]?.at)
    }
    this.seek(time)
    this.pause()
  }

  /** Returns to the story, at the moment when the user left it. */
  undo(): void {
    const [first] = this.did
    this.did = []
    this.show(this.story.maker)
    this.repeat([], first?.at ?? this.time)
  }

  private show(maker: Animator): void {
    this.maker = maker
    this.animation = maker.animation
    this.captions = captionsOf(this.frames, [
      ...this.scenes,
      ...this.did.map(({ after }) => ({ from: after })),
    ])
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

  /** A scene has begun, and no step of it has been taken. */
  private get isSceneEmpty(): boolean {
    return !this.isOwn && this.frame.at <= this.scenes[this.scene]!.from + 1e-6
  }

  private get isOpening(): boolean {
    return this.isSceneEmpty && !this.isAtEnd
  }

  /** Where playback pauses. */
  private get stop(): number {
    return this.isOwn ? this.end : this.sceneEnd(this.scene)
  }

  /** The text that is to be read now, and when the next one comes. */
  private passage(): { readonly text: string; readonly until: number } {
    const { frames, stop, toldNow } = this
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
