/** The entry point of the state explorer's first tab: renders the model or counterexample that the URL names. */
import { render } from 'preact'
import { readAddress, type ShownPath } from '../../explorer/address.js'
import { within } from '../../explorer/walked-path.js'
import { emptied, fetchOpened } from '../dom.js'
import { ExplorerPage } from './explorer-page.js'
import { loadOwnFiles, openFile } from './own-files.js'

async function named(): Promise<ShownPath> {
  const given = new URLSearchParams(location.hash.slice(1))
  await loadOwnFiles(given.get('model'), given.get('variant'))
  const file = given.get('file')
  if (file === null) return readAddress(location.hash)
  const opened = await openFile(await fetchOpened(file), file)
  return { ...opened, at: within(opened.walked, Math.trunc(Number(given.get('at'))) || 0) }
}

render(<ExplorerPage first={await named()} />, emptied())
