/** Maps the links of a page to the site: to another page, to a file's source, or to an external address. */
import { posix } from 'node:path'
import { scenarioAnimation } from './scenario-links.js'
import { sitePages } from './site-pages.js'

const pageOf = new Map(sitePages.map(({ source, name }) => [source, name]))

/** Only the site has the checklist. So the Markdown links to a section that says how to open it. */
const checklist = {
  section: 'spec/README.md#a-checklist-for-implementers',
  address: 'traceability.html?class=Essential',
}

export interface SiteLinks {
  /** Links to files of the checkout, so that they are copied. */
  readonly files: Set<string>
  /** Whether the repository has a file. */
  has(path: string): boolean
}

/**
 * @param href the link on the page
 * @param from the page's path in the repository
 * @returns null for a broken link
 */
export function siteLink(href: string, from: string, links: SiteLinks): string | null {
  if (/^[a-z]+:/.test(href)) return href
  const [path = '', anchor] = href.split('#')
  const hash = anchor === undefined ? '' : `#${anchor}`
  const file = path === '' ? from : posix.normalize(posix.join(posix.dirname(from), path)).replace(/\/$/, '')
  if (file + hash === checklist.section) return checklist.address
  if (path === '') return hash
  const page = pageOf.get(file) ?? pageOf.get(`${file}/README.md`)
  if (page !== undefined) return page + hash
  if (!links.has(file)) return null
  if (!/\.\w+$/.test(file)) return `spec.html`
  const [, folder, drawn] = /^docs\/(machines|diagrams)\/(.*)\.md$/.exec(file) ?? []
  if (folder === 'diagrams') return `machines/${drawn}.mmd`
  if (folder === 'machines' && drawn === 'README') return 'diagrams.html'
  if (folder === 'machines') return `diagrams.html#${drawn}`
  // Files with steps open as an animation, or in the explorer at a step.
  if (isWalked(file)) {
    const name = posix.basename(file)
    return anchor === undefined ? `index.html#file=${name}` : `explorer.html#file=${name}&${anchor}`
  }
  // A rule's id after a full diagram names an arrow, which the rule's page shows.
  if (isPicture(file) && /^#[A-Z]+-\d/.test(hash))
    return `${anchor!.split('-')[0]!.toLowerCase()}.html?drawing${hash}`
  if (anchor === 'film') return scenarioAnimation(file)
  links.files.add(file)
  return isPicture(file) ? file : sourceLink(file)
}

/** A picture is shown as such, and not as its source. */
export const isPicture = (file: string): boolean => file.endsWith('.svg')

/** `walk.txt#at=3` is its third step. */
const isWalked = (file: string): boolean => /^docs\/(bugs|findings|walks)\/.*\.txt$/.test(file)

/** The address of a file's source. */
export const sourceLink = (path: string, line?: number): string =>
  `source.html#${path}${line === undefined ? '' : `:${line}`}`
