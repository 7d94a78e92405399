/** Finds and checks a command's input files before it starts. */
import { statSync, existsSync } from 'node:fs'
import { join, relative } from 'node:path'
import { fileURLToPath } from 'node:url'
import { InputError } from '../../check/model/input-error.js'

/** @param expected what the file should be, and where such a one comes from */
export function requireFile(file: string, expected: string): void {
  const found = statSync(file, { throwIfNoEntry: false })
  if (found === undefined) throw new InputError(`${file}: there is no such file; expected ${expected}`)
  if (found.isDirectory()) throw new InputError(`${file} is a directory; expected ${expected}`)
}

const root = fileURLToPath(new URL('../../../../', import.meta.url))

/** Finds a file of the package by its name in the docs. Other names, and files of the working folder, stay unchanged. */
export function shippedFile(name: string): string {
  if (!/^(docs|spec)[/\\]/.test(name) || existsSync(name)) return name
  const path = join(root, name)
  return statSync(path, { throwIfNoEntry: false })?.isFile() === true ? relative('', path) : name
}
