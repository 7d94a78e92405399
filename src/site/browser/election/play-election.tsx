/** Starts the page for elections. */
import { render } from 'preact'
import { onOtherAddress } from '../kept-addresses.js'
import { ElectionPage, playedAt } from './election-page.js'

const box = document.querySelector<HTMLElement>('#explorer')!
box.replaceChildren()
render(<ElectionPage first={playedAt(location.hash)} />, box)
onOtherAddress(() => location.reload())
