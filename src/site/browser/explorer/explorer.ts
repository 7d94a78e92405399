/** The entry script of the explorer page: lazily loads the tab that the URL names. */
import { onOtherAddress } from '../kept-addresses.js'
import { element, emptied } from '../dom.js'

const tabs = new Map<string, () => Promise<unknown>>([
  ['', () => import('./explore-model.js')],
  ['play-election', () => import('../election/play-election.js')],
  ['lose-a-write', () => import('../lose-write/lose-a-write.js')],
  ['play-trace', () => import('../trace/play-trace.js')],
])

const tabIn = ({ search }: { readonly search: string }): string =>
  new URLSearchParams(search).get('tab') ?? ''

const shown = tabs.has(tabIn(location)) ? tabIn(location) : ''
for (const link of document.querySelectorAll<HTMLAnchorElement>('.explorer-tabs a'))
  if (tabIn(link) === shown) link.setAttribute('aria-current', 'page')
onOtherAddress(() => location.reload())
tabs.get(shown)!().catch(({ message }: Error) => {
  const remark = element('p', { className: 'remark', role: 'alert' }, `This can't be opened: ${message}`)
  emptied().append(element('h1', {}, 'Explore'), remark)
})
