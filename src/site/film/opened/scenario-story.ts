/** A scenario of the spec as a story: each of its comments begins a scene. */
import { tellScenario } from '../../../check/scenario/told-scenario.js'
import type { Scene, Story } from '../chapters/chapter.js'
import { EnsembleFilm } from '../ensemble/ensemble-film.js'
import type { EnsembleAction } from '../ensemble/natural-pace.js'
import { filmOfElection } from './election-film.js'
import { filmOfSteps } from './steps-film.js'

/** Throws an Error for an invalid file. */
export function scenarioStory(text: string, file: string): Story {
  const { processes, blocks, model, election } = tellScenario(text, file)
  const steps = blocks.flatMap((block) => block.steps)
  const maker =
    election !== undefined
      ? filmOfElection(election)
      : model === undefined
        ? filmOfSteps({ processes, steps })
        : new EnsembleFilm(model)
  if (maker instanceof EnsembleFilm) for (const { action } of steps) maker.take(action as EnsembleAction)
  const { frames } = maker.film
  const scenes: Scene[] = []
  let taken = 0
  // The first comment may stand above the setup, which has no steps.
  let above = ''
  for (const { about: comment, steps: own } of blocks) {
    const about = `${above} ${comment}`.trim()
    above = own.length > 0 ? '' : about
    if (about !== '' && own.length > 0)
      scenes.push({
        from: scenes.length === 0 ? 0 : frames[taken + 1]!.at,
        title: titleOf(file),
        text: about,
        // Each vote counts in an election.
        ...(election === undefined ? {} : { detail: 'steps' }),
      })
    taken += own.length
  }
  return { maker, scenes: scenes.length > 0 ? scenes : [{ from: 0, title: titleOf(file), text: '' }] }
}

/** `scenario.ensemble.late-follower.txt` is called `Late follower`. */
function titleOf(file: string): string {
  const words = file.replace(/^scenario\.[a-z]+\.|\.txt$/g, '').replaceAll('-', ' ')
  return words.charAt(0).toUpperCase() + words.slice(1)
}
