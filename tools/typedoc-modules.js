// A plugin for typedoc: it names modules as programs import them, and gives each a summary. It links each page to the site.
import { readFileSync } from 'node:fs'
import { join, relative } from 'node:path'
import { Comment, CommentTag, JSX, ReflectionKind } from 'typedoc'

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

/** Each file begins with a comment on its purpose. typedoc itself takes only those that are tagged `@module`. */
const firstComment = (source) =>
  (/^\/\*\*([^]*?)\*\//.exec(source)?.[1] ?? '').replaceAll(/^ \* ?/gm, '').trim()

const plain = (text) => [{ kind: 'text', text }]

export function load(application) {
  application.converter.on('createDeclaration', (context, declaration) => {
    if (!declaration.kindOf(ReflectionKind.Module)) return
    const [{ fileName, text }] = context.getSymbolFromReflection(declaration).declarations
    declaration.name = importName(fileName)
    declaration.comment ??= new Comment(plain(firstComment(text)))
    const group = declaration.name.startsWith('zoospec/spec/') ? 'Modules of the spec' : 'Modules'
    declaration.comment.blockTags.push(new CommentTag('@group', plain(group)))
  })
  // A comment can link to an export of another module by its name alone.
  application.converter.addUnknownSymbolResolver(({ symbolReference }, { project }, link) => {
    const path = symbolReference?.path?.map((each) => each.path) ?? []
    if (link === undefined || path.length === 0) return undefined
    const target = project.children.map((module) => module.getChildByName(path)).find(Boolean)
    return target && { target }
  })
  application.renderer.hooks.on('sidebar.begin', ({ relativeURL }) =>
    JSX.createElement('a', { href: relativeURL('../index.html') }, 'The rules, and the explorer'),
  )
}
