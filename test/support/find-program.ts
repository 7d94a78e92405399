/** The path of a program on the PATH. For a missing one it is the bare name, so `existsSync` tells whether it is installed. */
import { existsSync } from 'node:fs'
import { delimiter, join } from 'node:path'

export const findProgram = (name: string): string =>
  process.env['PATH']!.split(delimiter)
    .map((folder) => join(folder, name))
    .find((path) => existsSync(path)) ?? name
