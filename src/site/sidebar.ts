/** The sidebar: the site's pages in groups, by what a reader wants to do. */
import { escapeMarkup } from '../base/text/escape-markup.js'
import { mainSubsystems } from './drawn-machines.js'
import { programPages, recipes, sitePages } from './site-pages.js'

interface Group {
  readonly title: string
  /** Addresses without `.html`. */
  readonly pages: readonly string[]
  /** Other groups are open only on their own pages. */
  readonly isAlwaysOpen?: true
}

const parts: Readonly<Record<string, readonly Group[]>> = {
  Learn: [
    {
      title: 'Start here',
      pages: ['guides', 'concepts', 'index', 'diagrams', 'run', 'explorer', 'how-servers-agree'],
      isAlwaysOpen: true,
    },
    {
      title: 'Go deeper',
      pages: ['zab-on-one-sheet', 'shell'],
    },
    {
      title: 'Bugs and findings',
      pages: ['deviations', 'known-bugs', 'client-libraries'],
    },
  ],
  Rules: [
    { title: 'The core', pages: ['spec', 'tree', ...mainSubsystems], isAlwaysOpen: true },
    { title: 'Clients', pages: ['service', 'client', 'wire', 'authentication', 'tls'] },
    {
      title: 'Servers',
      pages: ['quorum', 'ensemble', 'answers', 'reconfiguration', 'restoration', 'history', 'files', 'proof'],
    },
    { title: 'Recipes', pages: ['recipes', ...recipes] },
    {
      title: 'Reference',
      pages: ['commands', 'bytes', 'file-bytes', 'packets', 'log-messages', 'traceability'],
    },
  ],
  Guides: [
    {
      title: 'Operate',
      pages: ['running', 'configuration', 'backup', 'upgrading', 'changing-members'],
    },
    {
      title: 'Program',
      pages: ['using-the-client', 'importing', 'api/index'],
    },
    {
      title: 'Validate a change',
      pages: ['changing-the-protocol', 'more-changes', 'variants', 'check', 'prove', 'simulation'],
    },
    {
      title: 'Implement and test',
      pages: ['writing-a-client', 'writing-a-server', 'testing-a-client', 'testing-a-server', 'conform'],
    },
    {
      title: 'Inside zoospec',
      pages: [
        'architecture',
        'inside-server',
        'inside-check',
        'inside-conform',
        'inside-simulate',
        'inside-postmortem',
      ],
    },
  ],
}

const titles = new Map<string, string>([
  ['index.html', 'Animations'],
  ['api/index.html', 'API'],
  ...sitePages.map(({ name, title }) => [name, title] as const),
  ...programPages.map(({ name, title }) => [`${name}.html`, title] as const),
])

/**
 * On a narrow screen it is a popover, which the header's button opens.
 * @param current the page's file name
 * @param outline HTML that follows the page's link
 */
export function sidebar(current: string, outline: string): string {
  const link = (name: string) =>
    `<a href="${name}"${name === current ? ' aria-current="page"' : ''}>${escapeMarkup(titles.get(name)!)}</a>${name === current ? outline : ''}`
  const group = ({ title, pages, isAlwaysOpen }: Group) => {
    const names = pages.map((page) => `${page}.html`)
    const isOpen = isAlwaysOpen ?? names.includes(current)
    return `<details${isOpen ? ' open' : ''}><summary>${title}</summary>${names.map(link).join('')}</details>`
  }
  const lines = Object.entries(parts).flatMap(([title, groups]) => [`<p>${title}</p>`, ...groups.map(group)])
  return `<nav id="sidebar" aria-label="Site" popover>\n${lines.join('\n')}\n</nav>`
}
