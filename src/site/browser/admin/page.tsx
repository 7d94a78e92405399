/** Starts the page of a running server. */
import { render } from 'preact'
import { ServerPage } from './server-page.js'

const place = document.getElementById('server')!
place.replaceChildren()
render(<ServerPage />, place)
