/** The entry script of the page with the interactive state diagrams. */
import { render } from 'preact'
import { RunPage } from './run-page.js'

const box = document.querySelector<HTMLElement>('#explorer')!
box.replaceChildren()
render(<RunPage />, box)
