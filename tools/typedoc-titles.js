// A plugin for typedoc: it lists pages of docs/ and spec/ by their headings instead of file names, and links each page to the site.
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { JSX } from 'typedoc'
import { forwardingPage } from '../dist/src/site/page-frame.js'
import { forwardedGuides } from '../dist/src/site/site-pages.js'

/** A page's address comes from its heading. These pages had another one: headings by earlier file name. */
const moved = { 'authentication.html': 'Diagrams: authentication' }

export function load(application) {
  application.converter.on('resolveBegin', (context) => {
    for (const page of context.project.documents ?? []) {
      const heading = page.content
        .map(({ text }) => text)
        .join('')
        .match(/^# (.+)$/m)
      if (heading) page.name = heading[1].replace(/[`*]/g, '')
    }
  })
  application.renderer.on('endRender', ({ project, outputDirectory }) => {
    for (const [file, heading] of Object.entries(moved)) {
      const page = project.documents.find(({ name }) => name === heading)
      const address = `../${application.renderer.router.getFullUrl(page)}`
      const forward = `<!doctype html><meta http-equiv="refresh" content="0; url=${address}"><a href="${address}">${heading}</a>\n`
      writeFileSync(join(outputDirectory, 'documents', file), forward, { flag: 'wx' })
    }
    for (const guide of forwardedGuides.filter(({ section }) => section !== undefined)) {
      const [, heading] = /^# (.+)/.exec(
        readFileSync(join(import.meta.dirname, `../docs/${guide.to}.md`), 'utf8'),
      )
      const page = project.documents.find(({ name }) => name === heading)
      const forward = forwardingPage(`../${application.renderer.router.getFullUrl(page)}`, guide)
      const file = `${guide.section.replaceAll(' ', '_')}.html`
      writeFileSync(join(outputDirectory, 'documents', file), forward, { flag: 'wx' })
    }
  })
  application.renderer.hooks.on('sidebar.begin', ({ relativeURL }) =>
    JSX.createElement('a', { href: relativeURL('../index.html') }, 'The rules, and the explorer'),
  )
}
