/** Starts the page on which posters run. */
import { render } from 'preact'
import { RunPage } from './run-page.js'

const box = document.querySelector<HTMLElement>('#explorer')!
box.replaceChildren()
render(<RunPage />, box)
