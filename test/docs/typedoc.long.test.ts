/** The API's pages build without a warning: every link has a target, and each module is documented under its import name. */
// runner: computes
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import test from 'ava'
import { Application, LogLevel, ReflectionKind, TSConfigReader, TypeDocReader, Logger } from 'typedoc'
import { machines } from '../../src/diagram/machines.js'
import { temporaryFolder } from '../support/folders.js'

const checkout = join(import.meta.dirname, '..', '..', '..')

/** These modules have types of the spec and the checker in their signatures. All types of the others must have a page. */
const mayUseInnerTypes = /is referenced by zoospec\/(spec|variant|model|replay|conform)\b/

class Collector extends Logger {
  readonly said: string[] = []
  override log(message: string, level: LogLevel): void {
    if (level >= LogLevel.Warn && !mayUseInnerTypes.test(message)) this.said.push(message)
  }
}

test('npm run site: each module gets a summary and pages, without a warning', async (t) => {
  const out = temporaryFolder(t)
  const application = await Application.bootstrapWithPlugins(
    {
      options: join(checkout, 'typedoc.json'),
      tsconfig: join(checkout, 'tsconfig.json'),
      // `npm run build` has checked the types.
      skipErrorChecking: true,
      validation: { notExported: true },
    },
    [new TypeDocReader(), new TSConfigReader()],
  )
  const logger = new Collector()
  application.logger = logger
  const project = await application.convert()
  t.truthy(project)
  if (project === undefined) return
  application.validate(project)
  await application.generateDocs(project, out)
  t.deepEqual(logger.said, [])
  const documented = project.children!.map(({ name }) => name)
  const { exports } = JSON.parse(readFileSync(join(checkout, 'package.json'), 'utf8')) as { exports: object }
  const importable = [
    ...Object.keys(exports).flatMap((name) => (name.startsWith('./spec/') ? [] : `zoospec${name.slice(1)}`)),
    ...machines.flatMap(({ layer, file }) => (layer === 'spec' ? `zoospec/${file.replace(/\.ts$/, '')}` : [])),
  ]
  t.deepEqual(importable.filter((name) => !documented.includes(name)), [])
  for (const module of project.children!) {
    const imported = (await import(module.name)) as object
    const values = module.getChildrenByKind(ReflectionKind.Function | ReflectionKind.Variable | ReflectionKind.Class)
    t.deepEqual(values.map(({ name }) => name).filter((name) => !(name in imported)), [], module.name)
  }
  const pages = readdirSync(out, { recursive: true, encoding: 'utf8' })
  t.true(pages.includes('index.html'))
  t.regex(readFileSync(join(out, 'index.html'), 'utf8'), /href="\.\.\/index\.html"/)
  t.deepEqual(project.children!.filter(({ comment }) => !comment?.summary[0]?.text).map(({ name }) => name), [])
  const read = (page: string) => readFileSync(join(out, page), 'utf8')
  t.true(read('index.html').includes('The order of votes'))
  t.true(read('documents/TLS_for_clients.html').includes('href="../../security.html#tls-for-clients"'))
  t.true(read('documents/Tree__the_data_model.html').includes('href="../../tree.html"'))
  const written = new Set(pages)
  const dead = pages
    .filter((page) => page.endsWith('.html'))
    .flatMap((page) => Array.from(read(page).matchAll(/ href="([^"#:]+)["#]/g), ([, to]) => join(page, '..', to!)))
    .filter((target) => !target.startsWith('..') && !written.has(target))
  t.deepEqual(dead, [])
})
