/** The API's pages build without a warning: every link has a target, and every type in a signature has a page. */
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import test from 'ava'
import { Application, LogLevel, TSConfigReader, TypeDocReader, Logger } from 'typedoc'
import { temporaryFolder } from '../support/folders.js'

const checkout = join(import.meta.dirname, '..', '..', '..')

class Collector extends Logger {
  readonly said: string[] = []
  override log(message: string, level: LogLevel): void {
    if (level >= LogLevel.Warn) this.said.push(message)
  }
}

test('npm run site: the API, docs/ and spec/ become pages, without a warning', async (t) => {
  const out = temporaryFolder(t)
  const application = await Application.bootstrapWithPlugins(
    {
      options: join(checkout, 'typedoc.json'),
      tsconfig: join(checkout, 'tsconfig.json'),
      // `npm run build` has checked the types.
      skipErrorChecking: true,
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
  const pages = readdirSync(out, { recursive: true, encoding: 'utf8' })
  t.true(pages.some((page) => /documents.*traceability/i.test(page)))
  t.true(pages.includes('index.html'))
  t.regex(readFileSync(join(out, 'index.html'), 'utf8'), /href="\.\.\/index\.html"/)
  const document = (name: string) => readFileSync(join(out, `documents/${name}.html`), 'utf8')
  t.true(document('TLS_for_clients').includes('href="../documents/Security.html#tls-for-clients"'))
  t.true(document('Security').includes('id="tls-for-clients"'))
})
