/** Starts the page for traces. */
import './buffer-here.js'
import { render } from 'preact'
import { openTrace, TracePage } from './trace-page.js'

const box = document.querySelector<HTMLElement>('#explorer')!
const file = new URLSearchParams(location.hash.slice(1)).get('file')
const first = file === null ? null : openTrace(await (await fetch(`opened/${file}`)).text(), file)
box.replaceChildren()
render(<TracePage first={first} />, box)
addEventListener('hashchange', () => location.reload())
