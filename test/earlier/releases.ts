/** What each release offered. A folder of `files/` has only what its release added or changed. */
import { readFileSync } from 'node:fs'

export const releases = ['8060f58', '985c210', 'b6a383d2', '5cb54634', 'fecbd58d']

const read = (release: string, file: string) => readFileSync(`test/earlier/files/${release}/${file}`, 'utf8')

/** A line of `exports.txt` has a module and its names. The name of a type begins with `type:`. */
export const exportsOf = (release: string) =>
  read(release, 'exports.txt')
    .trim()
    .split(/\r?\n/)
    .map((line) => {
      const [module = '', ...names] = line.split(' ')
      const values = names.filter((name) => !name.startsWith('type:'))
      return { module, values, names: names.map((name) => name.replace('type:', '')) }
    })

/** The examples of a release's docs, each with its command and a pattern for its output. */
export const programsOf = (release: string) =>
  [
    ...read(release, 'programs.md').matchAll(
      /^```\w+ file=(\S+)\n([^]*?)^```\n\n```console\n\$ (.*)\n(.*)$/gm,
    ),
  ].map(([, file = '', text = '', command = '', printed = '']) => ({ file, text, command, printed }))
