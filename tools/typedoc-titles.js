// A plugin for typedoc: it names modules as programs import them, and pages of docs/ and spec/ by their headings. It links each page to the site.
import { readFileSync, writeFileSync } from 'node:fs'
import { join, relative } from 'node:path'
import { JSX, ReflectionKind } from 'typedoc'
import { forwardingPage } from '../dist/src/site/page-frame.js'
import { forwardedGuides } from '../dist/src/site/site-pages.js'

/** A page's address comes from its heading. These pages had another one: headings by earlier file name. */
const moved = { 'authentication.html': 'Diagrams: authentication' }

const checkout = join(import.meta.dirname, '..')
const { exports } = JSON.parse(readFileSync(join(checkout, 'package.json'), 'utf8'))

/** The name under which a source file is imported. Throws an Error if package.json doesn't export it. */
function importName(file) {
  const path = relative(checkout, file).replaceAll('\\', '/').replace(/\.ts$/, '')
  const name = Object.keys(exports).find((each) => exports[each].default === `./dist/${path}.js`)
  if (name !== undefined) return `zoospec${name.slice(1)}`
  if (path.startsWith('spec/') && !(`./${path}` in exports)) return `zoospec/${path}`
  throw new Error(`typedoc.json: ${path}.ts is an entry point, but package.json doesn't export it`)
}

export function load(application) {
  application.converter.on('createDeclaration', (context, declaration) => {
    if (!declaration.kindOf(ReflectionKind.Module)) return
    declaration.name = importName(context.getSymbolFromReflection(declaration).declarations[0].fileName)
  })
  // A comment can link to an export of another module by its name alone.
  application.converter.addUnknownSymbolResolver(({ symbolReference }, { project }, link) => {
    const path = symbolReference?.path?.map((each) => each.path) ?? []
    if (link === undefined || path.length === 0) return undefined
    const target = project.children.map((module) => module.getChildByName(path)).find(Boolean)
    return target && { target }
  })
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
