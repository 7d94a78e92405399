/** Compares each caption of an animation, and the sentence of each single step, with its picture. */
import type { Section } from '../../../src/site/animation/captions.js'
import { captionsOf } from '../../../src/site/animation/captions.js'
import type { Frame } from '../../../src/site/animation/picture.js'
import { clientsSayings } from './clients-sayings.js'
import { electionSayings } from './election-sayings.js'
import { faultsSayings } from './faults-sayings.js'
import { oneStepSayings } from './one-step-sayings.js'
import type { Scenery } from './scenery.js'
import { serversSayings } from './servers-sayings.js'

const sayings = [
  ...serversSayings,
  ...electionSayings,
  ...faultsSayings,
  ...clientsSayings,
  ...oneStepSayings,
]

/** The captions that their pictures contradict, and those of which nothing is known. */
export function wrongCaptions(frames: readonly Frame[], scenes: readonly Section[]): readonly string[] {
  const wrong: string[] = []
  const isObserver = (name: string): boolean =>
    frames.some(({ picture }) =>
      picture.servers.some((each) => each.name === name && each.role === 'observing'),
    )
  const check = (text: string, at: number, from = at): void => {
    const [pattern, holds] = sayings.findLast(([each]) => each.test(text)) ?? []
    const { picture } = frames[at]!
    const scenery: Scenery = {
      picture,
      before: frames[Math.max(0, from - 1)]!.picture,
      voters: picture.servers.filter(({ name }) => !isObserver(name)),
      server: (name) => picture.servers[Number(name) - 1]!,
      client: (name) => picture.clients.find((client) => client.name === name)!,
    }
    if (pattern === undefined) wrong.push(`step ${at}: nothing is known of “${text}”`)
    else if (!holds!(scenery, ...pattern.exec(text)!.slice(1))) wrong.push(`step ${at}: ${text}`)
  }
  for (const [at, { text }] of frames.entries()) check(text, at)
  for (const { text, from, to, beginning } of captionsOf(frames, scenes)) {
    if (from < to) check(text, to, from)
    if (beginning === undefined) continue
    check(beginning.text, from)
    check(beginning.text, beginning.to)
  }
  return wrong
}
