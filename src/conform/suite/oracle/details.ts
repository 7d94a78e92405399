/** Soft assertions for a conformance case. A "detail" is a mismatch that can't affect later requests, such as a Stat field, so the case continues. */
import {
  type Deviation,
  type DeviationError,
  deviationOf,
  statFieldOf,
  wayOf,
  withSymptoms,
} from './deviation.js'

export interface Detail {
  readonly deviation: Deviation
  /** The length of the transcript when it was found. */
  readonly lines: number
}

export class Details {
  /** The first of each kind. */
  readonly found: Detail[] = []
  private line: number | undefined
  private transcript: readonly string[] = []

  /** @param endsCase whether {@link note} throws, as for a destructive case, which must not go on after any surprise */
  constructor(private readonly endsCase: boolean) {}

  beginStep(line: number | undefined, transcript: readonly string[]): void {
    this.line = line
    this.transcript = transcript
  }

  note(error: DeviationError, ...symptoms: readonly DeviationError[]): void {
    if (this.endsCase) throw error
    if (this.found.some(({ deviation }) => wayOf(deviation) === wayOf(error))) return
    const deviation = { ...withSymptoms([error, ...symptoms], this.line), isDetail: true }
    this.found.push({ deviation, lines: this.transcript.length })
  }

  /** Makes the wrong cversion a graver one. It keeps its code, by which waivers know it. */
  noteStall(why: string): void {
    const at = this.found.findIndex(({ deviation }) => statFieldOf(deviation) === 'cversion')
    const first = this.found[at]?.deviation
    if (first === undefined || first.isStalled === true) return
    const deviation = { ...first, why, allowed: ['a greater cversion'], isStalled: true }
    this.found[at] = { deviation, lines: this.transcript.length }
  }

  /** Makes wrong Stat fields that depend on a znode's children into symptoms of the error. @param first the earliest detail it can explain */
  blameStatsOfChildren(error: DeviationError, first: number): void {
    for (const [at, { deviation, lines }] of this.found.entries()) {
      if (at < first || !['numChildren', 'cversion', 'pzxid'].includes(statFieldOf(deviation) ?? '')) continue
      const symptoms = [deviation, ...(deviation.symptoms ?? [])]
      this.found[at] = {
        deviation: { ...deviationOf(error, deviation.line), symptoms, isDetail: true },
        lines,
      }
    }
  }

  /** Forgets those of the current step, because a graver deviation may have caused them. */
  dropStep(): void {
    const first = this.found.findIndex(({ deviation }) => deviation.line === this.line)
    if (first !== -1) this.found.length = first
  }
}
