/** The entry script of the page with the interactive state diagrams. */
import { render } from 'preact'
import { RunPage } from './run-page.js'
import { emptied } from '../dom.js'

render(<RunPage />, emptied())
