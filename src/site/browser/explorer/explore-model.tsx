/** The entry point of the state explorer's first tab: renders the model or counterexample that the URL names. */
import { render } from 'preact'
import { readAddress } from './address.js'
import { ExplorerPage, type PageState, shownAt, shownOf } from './explorer-page.js'
import { emptied, fetchOpened } from '../dom.js'
import { openServed } from './open-file.js'
import { loadRecipe } from './own-recipe.js'
import { loadVariant, setupOf } from './own-variant.js'
import { within } from './walked-path.js'

async function named(): Promise<PageState> {
  const given = new URLSearchParams(location.hash.slice(1))
  await loadVariant(given.get('variant'))
  await loadRecipe(given.get('model'))
  const address = readAddress(location.hash)
  if (address.file !== undefined) {
    const state = shownOf(await openServed(await fetchOpened(address.file), address.file))
    const at = Number(given.get('at') ?? 0)
    return { ...state, at: within(state.walked, Number.isInteger(at) ? at : 0) }
  }
  // A variant without a model is shown with its own model and bounds.
  const setup = given.has('model') ? null : setupOf(given.get('variant') ?? '')
  return shownAt(setup === null ? address : { ...address, setup })
}

render(<ExplorerPage first={await named()} />, emptied())
