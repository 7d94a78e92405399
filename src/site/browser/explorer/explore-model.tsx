/** The entry point of the state explorer's first tab: renders the model or counterexample that the URL names. */
import { render } from 'preact'
import { readAddress } from './address.js'
import { ExplorerPage, type PageState, shownAt, shownOf } from './explorer-page.js'
import { onOtherAddress } from '../kept-addresses.js'
import { openServed } from './open-file.js'
import { loadRecipe } from './own-recipe.js'
import { loadVariant, setupOf } from './own-variant.js'
import { within } from './walked-path.js'

const box = document.querySelector<HTMLElement>('#explorer')!

async function named(): Promise<PageState> {
  const given = new URLSearchParams(location.hash.slice(1))
  await loadVariant(given.get('variant'))
  await loadRecipe(given.get('model'))
  const address = readAddress(location.hash)
  if (address.file !== undefined) {
    const state = shownOf(await openServed(await textOf(address.file), address.file))
    const at = Number(given.get('at') ?? 0)
    return { ...state, at: within(state.walked, Number.isInteger(at) ? at : 0) }
  }
  // A variant without a model is shown with its own model and bounds.
  const setup = given.has('model') ? null : setupOf(given.get('variant') ?? '')
  return shownAt(setup === null ? address : { ...address, setup })
}

async function textOf(file: string): Promise<string> {
  const answer = await fetch(`opened/${encodeURIComponent(file)}`)
  if (file === '' || !answer.ok) throw new Error(`there is no file ${file} here`)
  return answer.text()
}

try {
  const first = await named()
  box.replaceChildren()
  render(<ExplorerPage first={first} />, box)
} catch (error) {
  box.replaceChildren()
  render(
    <>
      <h1>Explore</h1>
      <p class="remark">This can't be opened: {(error as Error).message}</p>
    </>,
    box,
  )
}
onOtherAddress(() => location.reload())
