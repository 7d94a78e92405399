/** The classes and methods that the spec attributes to Apache are in the pinned release. */
import test from 'ava'
import { rules, specPage } from '../../src/base/io/read-rules.js'
import { readSpecPage } from '../../src/base/rules/spec-page.js'
import { sitePages } from '../../src/site/site-pages.js'
import { sourceHeading } from '../../src/base/io/apache-code.js'
import { parseDeviations } from '../../tools/traceability/deviation-notes.js'
import { readApacheClasses, withApacheClasses } from '../support/apache-classes.js'

// Apache's jar has neither a proof nor recipes.
const chapters = sitePages.map(({ source }) => source).filter((source) => /^spec\/(?!proof|recipes|variants)\w+\/README/.test(source))

const listNames = (chapter: string): readonly string[] =>
  readSpecPage(specPage(chapter))
    .rows.filter(({ heading }) => heading === sourceHeading)
    .flatMap(({ cells }) => cells["Apache's code"]!.replaceAll('`', '').split(', '))

test('each chapter has a table from its sections to Apache’s classes', (t) => {
  for (const chapter of chapters) t.not(listNames(chapter).length, 0, chapter)
})

withApacheClasses(test)('the pinned jar has each name of those tables, and each method of a deviation', (t) => {
  const classes = readApacheClasses()
  const methods = new Set(classes.flatMap((each) => each.methods.map((method) => `${each.name}.${method}`)))
  const inNotes = [...rules().values()].flatMap(parseDeviations).flatMap(({ code }) => code)
  const inTables = chapters.flatMap(listNames).filter((name) => !classes.some((each) => each.name === name))
  t.deepEqual([...inNotes, ...inTables].filter((name) => !methods.has(name)), [])
})
