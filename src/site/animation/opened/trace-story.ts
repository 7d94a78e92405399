/** Converts a recorded trace to an animation in scenes (a "story"), either of a server's clients or of an ensemble's servers. */
import type { Story } from '../chapters/chapter.js'
import { animationOfClients, type RecordedEvent } from './client-trace-animation.js'
import { animationOfMembers } from './member-trace-animation.js'
import type { Rejection } from '../../../compare/traces/rejection.js'
import { animated } from './highlights.js'
import { RecordedAnimation } from './recorded-animation.js'

/** @param rejection of the first event that no rule allows */
export function traceStory(events: readonly RecordedEvent[], rejection: Rejection | null): Story {
  const unusual = events.filter(({ isHighlight }) => isHighlight === true)
  const shown = events.length <= animated ? events : unusual.length > 0 ? unusual : events.slice(0, animated)
  const isOfMembers = events.some(
    ({ event }) => event.subsystem === 'leader' || event.subsystem === 'learner',
  )
  const maker = new RecordedAnimation(
    isOfMembers
      ? animationOfMembers(
          events.map(({ event }) => event),
          new Set(shown.map(({ event }) => event)),
        )
      : animationOfClients(shown),
  )
  const part = shown === unusual ? 'its elections and faults, and what follows them' : 'its beginning'
  const cut =
    shown.length < events.length ? ` It has ${events.length} events. The animation shows ${part}.` : ''
  const text = isOfMembers
    ? 'The steps that the servers recorded. Pauses are shortened, and messages are slowed down.'
    : 'The requests of a server’s clients, and the replies.'
  return {
    maker,
    scenes: [
      { from: 0, title: 'A recorded trace', text: text + cut },
      ...(rejection === null
        ? []
        : [{ from: maker.end, title: 'No rule allows this', text: whyRejected(rejection) }]),
    ],
  }
}

function whyRejected({ rule, why, fields = [] }: Rejection): string {
  const differences = fields.map(({ path, found, due }) => `${path} is ${found}, but must be ${due}`)
  return `${rule}: ${differences.length === 0 ? why : differences.join('; ')}.`
}
