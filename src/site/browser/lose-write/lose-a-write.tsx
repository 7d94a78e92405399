/** Starts the page that searches for a way to lose a write. `#variant=ID` switches on a bug. */
import { render } from 'preact'
import { onOtherAddress } from '../kept-addresses.js'
import { LoseWritePage } from './lose-write-page.js'
import { oldBugs } from './old-bugs.js'

const box = document.querySelector<HTMLElement>('#explorer')!
const asked = new URLSearchParams(location.hash.slice(1)).get('variant')
const first = oldBugs.find(({ variant }) => variant === asked)?.variant ?? null
box.replaceChildren()
render(<LoseWritePage first={first} />, box)
onOtherAddress(() => location.reload())
