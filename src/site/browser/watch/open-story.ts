/** Opens a counterexample, a trace or a post-mortem of the site, or of the command line. */
import type { Story } from '../../film/chapters/chapter.js'
import { counterexampleStory } from '../../film/opened/counterexample-story.js'
import { isPostmortem, postmortemStory } from '../../film/opened/postmortem-story.js'
import { scenarioStory } from '../../film/opened/scenario-story.js'
import { traceStory } from '../../film/opened/trace-story.js'
import { openServed } from '../explorer/open-file.js'
import { loadVariant } from '../explorer/own-variant.js'
import { variants } from '../explorer/shipped-variants.js'

/** Throws an Error for a missing or invalid file. */
export async function openStory(file: string, variant: string | null): Promise<Story> {
  await loadVariant(variant)
  const answer = await fetch(`opened/${encodeURIComponent(file)}`)
  if (!answer.ok) throw new Error(`there is no file ${file} here`)
  const text = await answer.text()
  if (isTrace(text)) return openTrace(text)
  if (isPostmortem(text)) return postmortemStory(text)
  if (isScenario(text)) return scenarioStory(text, file)
  const { counterexample, setup } = await openServed(text, file)
  const variantHere = setup.variant === null ? undefined : variants.get(setup.variant)
  return counterexampleStory(counterexample, variantHere, /^# (.*)$/m.exec(text)?.[1])
}

const isTrace = (text: string): boolean => /^\s*\{"seq":/.test(text)

/** Counterexamples name their model, or are JSON. */
const isScenario = (text: string): boolean => !/^(\s*\{|model )/m.test(text)

/** The validator of traces is large, so it is loaded on demand. */
async function openTrace(text: string): Promise<Story> {
  await import('../trace/buffer-here.js')
  const { playTrace } = await import('../trace/played-trace.js')
  const { events, rejection, unread } = playTrace(text)
  if (events.length === 0 && unread !== null) throw new Error(unread)
  const recorded = events.map(({ event, rules, tree, isHighlight }) => ({
    ...{ event, rules, isHighlight },
    tree: tree ?? new Map(),
  }))
  return traceStory(recorded, rejection ?? null)
}
