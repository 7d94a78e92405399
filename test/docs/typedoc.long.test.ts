/** The API's pages build without a warning: every link has a target, public functions have comments, and each module is documented under its import name. */
// runner: computes, needs site
import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import test from 'ava'
import { Application, LogLevel, ReflectionKind, TSConfigReader, TypeDocReader, Logger } from 'typedoc'
import { machines } from '../../src/diagram/machines.js'
import { temporaryFolder } from '../support/folders.js'

const checkout = join(import.meta.dirname, '..', '..', '..')

/** These modules have types of the spec and the checker in their signatures. All types of the others must have a page. */
const mayUseInnerTypes = /is referenced by zoospec\/(spec|variant|model|replay|conform|check)\b/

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
  const written = new Set(pages)
  const dead = pages
    .filter((page) => page.endsWith('.html'))
    .flatMap((page) => Array.from(read(page).matchAll(/ (?:href|src)="([^"#:]+)["#]/g), ([, to]) => join(page, '..', to!)))
    .filter((target) => !written.has(target))
    .filter((target) => !target.startsWith('..') || !existsSync(join(checkout, 'dist/site/api', target)))
  t.deepEqual([...new Set(dead)], [])

  const client = read('interfaces/zoospec_client.Client.html')
  t.regex(client, /<li><a [^>]*>ZooKeeperError<\/a> <code>NodeExists<\/code> if/)
  t.true(client.includes('href="../../client.html#CLIENT-36"'))
  t.false(read('functions/zoospec_variant.defineVariant.html').includes('__namedParameters'))
  for (const { file, machine } of machines.filter(({ layer }) => layer === 'spec')) {
    const prefix = `zoospec_${file.replaceAll('/', '_').replace(/ts$/, '')}`
    const own = pages.filter((page) => page.includes(prefix)).map(read)
    const page = own.find((html) => html.includes('<img src="../../docs/diagrams/')) ?? ''
    const names = [...Object.keys(machine.states), ...machine.events.filter((name) => /^\w+$/.test(name))]
    t.deepEqual(names.filter((name) => !page.includes(`<td><code>${name}</code>`)), [], file)
    t.false(own.some((html) => html.includes('MetaObject')), `${file} shows an inferred type`)
  }

  delete project.getChildByName(['zoospec/client', 'Client'])!.comment
  application.validate(project)
  t.regex(logger.said.join(), /^zoospec\/client\.Client .* does not have any documentation/)
})
