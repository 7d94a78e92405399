// What files of this checkout import of each other, types too. For the lint rules and for the picture of the layers.
import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { dirname, join, relative, resolve, sep } from 'node:path'

/** Imports, re-exports and `import()` in a file's text. */
const specifiers = /(?:\bfrom|\bimport)\s*\(?\s*'(\.{1,2}\/[^']+)'/g

/** The file of a relative import; undefined for packages. */
function importedFile(file, specifier) {
  if (!specifier.startsWith('.')) return undefined
  const source = resolve(dirname(file), specifier)
  return ['.ts', '.tsx'].map((extension) => source.replace(/\.js$/, extension)).find(existsSync)
}

/** The files that a file imports. */
export function importsOf(file) {
  const found = [...readFileSync(file, 'utf8').matchAll(specifiers)]
  return found.flatMap(([, specifier]) => importedFile(file, specifier) ?? [])
}

/** Every TypeScript file below some folders of a checkout. */
export function sourceFiles(checkout, folders) {
  return folders.flatMap((folder) =>
    readdirSync(join(checkout, folder), { recursive: true, encoding: 'utf8' })
      .filter((name) => /\.tsx?$/.test(name))
      .map((name) => join(checkout, folder, name)),
  )
}

/** A path as it is written everywhere: from the checkout, with slashes. */
export function pathFrom(checkout, file) {
  return relative(checkout, file).split(sep).join('/')
}

/** Calls a lint rule back with the specifier of each import of a file. */
export function visitSpecifiers(visit) {
  const checkImport = ({ source }) => {
    if (typeof source?.value === 'string') visit(source)
  }
  return {
    ImportDeclaration: checkImport,
    ExportNamedDeclaration: checkImport,
    ExportAllDeclaration: checkImport,
    ImportExpression: checkImport,
    TSImportType: checkImport,
  }
}

/** Calls a lint rule back for each import of a file of the checkout: the node to report, and the file that is imported. */
export function visitImports(context, visit) {
  return visitSpecifiers((source) => {
    const imported = importedFile(context.filename, source.value)
    if (imported !== undefined) visit(source, imported)
  })
}
