/** Starts the page of a running server. */
import { render } from 'preact'
import { ServerPage } from './server-page.js'
import { emptied } from '../dom.js'

render(<ServerPage />, emptied('#server'))
