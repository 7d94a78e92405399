/** Starts the page for traces. */
import './buffer-here.js'
import { render } from 'preact'
import { emptied, fetchOpened } from '../dom.js'
import { openTrace, TracePage } from './trace-page.js'

const file = new URLSearchParams(location.hash.slice(1)).get('file')
const first = file === null ? null : openTrace(await fetchOpened(file), file)
render(<TracePage first={first} />, emptied())
