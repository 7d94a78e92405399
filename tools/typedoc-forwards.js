// A plugin for typedoc: the addresses of guides and rules in `api/documents` forward to the site's own pages.
// The addresses of a renamed module forward to its new ones.
import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { basename, join } from 'node:path'
import { escape } from '../dist/src/diagram/svg.js'
import { forwardingPage } from '../dist/src/site/page-frame.js'
import { siteLink } from '../dist/src/site/site-links.js'
import { forwardedGuides } from '../dist/src/site/site-pages.js'

const checkout = join(import.meta.dirname, '..')
const has = (path) => existsSync(join(checkout, path))
const list = (folder) => readdirSync(join(checkout, folder)).map((name) => `${folder}/${name}`)

const documents = [
  ...['spec', ...list('spec'), ...list('src')].map((folder) => `${folder}/README.md`).filter(has),
  ...[...list('docs'), ...list('docs/machines')].filter((path) => path.endsWith('.md')),
  'spec/wire/bytes.md',
  'CONTRIBUTING.md',
  'CHANGELOG.md',
]

/** A document that the site doesn't render is shown as text. */
const textPage = (heading, text) =>
  `<!doctype html><meta charset="utf-8"><title>${escape(heading)}</title><pre style="white-space: pre-wrap">${escape(text)}</pre>\n`

function forwardOldNames(api) {
  const oldNames = JSON.parse(readFileSync(join(checkout, 'tools/build/old-names.json'), 'utf8'))
  const prefix = (module) => `zoospec_${module.replaceAll('/', '_')}.`
  const pages = readdirSync(api, { recursive: true })
  for (const [old, today] of Object.entries(oldNames))
    for (const page of pages.filter((each) => each.includes(prefix(today))))
      writeFileSync(join(api, page.replace(prefix(today), prefix(old))), forwardingPage(basename(page), {}))
}

export function load(application) {
  application.renderer.on('endRender', ({ outputDirectory }) => {
    writeFileSync(join(outputDirectory, 'modules.html'), forwardingPage('index.html', {}))
    forwardOldNames(outputDirectory)
    const folder = join(outputDirectory, 'documents')
    mkdirSync(folder, { recursive: true })
    // A document's address comes from its heading.
    const write = (heading, html) =>
      writeFileSync(
        join(folder, `${heading.replaceAll(/[`*]/g, '').replaceAll(/[^\w()+,.-]/g, '_')}.html`),
        html,
      )
    for (const path of documents) {
      const text = readFileSync(join(checkout, path), 'utf8')
      const [, heading] = /^# (.+)$/m.exec(text)
      const [page, section] = siteLink(path, '.', { files: new Set(), has }).split('#')
      write(
        heading,
        page === 'source.html' ? textPage(heading, text) : forwardingPage(`../../${page}`, { section }),
      )
    }
    write('authentication', forwardingPage('../../diagrams.html', { section: 'authentication' }))
    for (const guide of forwardedGuides.filter(({ section }) => section !== undefined))
      write(guide.section, forwardingPage(`../../${guide.to}.html`, guide))
  })
}
