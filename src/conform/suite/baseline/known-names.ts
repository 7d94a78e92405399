/** Finds the lines of a baseline that name nothing. A misspelt behaviour, for example, would no longer be compared. */
import { rules } from '../../../base/io/read-rules.js'
import { isGeneratedId, type Suite } from '../result.js'
import { behaviourNames } from '../target/behaviours.js'
import { probeTitles } from '../target/failed-probe.js'
import { features } from '../target/target.js'
import type { Entry } from './baseline-file.js'

/** Says what is wrong with the name of an entry, if anything. */
export function findUnknownName(
  { suite, kind, name }: Entry,
  hasCase: (suite: Suite, id: string) => boolean,
): string | undefined {
  const expectOneOf = (names: readonly string[]) =>
    names.includes(name) ? undefined : `there is no ${kind} "${name}"; expected one of ${names.join(', ')}`
  switch (kind) {
    case 'edition':
    case 'variant':
      return name === '' ? undefined : `expected "=" after "${kind}", found "${name}"`
    case 'behaviour':
      return expectOneOf(behaviourNames)
    case 'feature':
      return expectOneOf(Object.keys(features))
    case 'probe':
      return expectOneOf(probeTitles)
    case 'choice':
      return rules().has(name.split(':')[0]!)
        ? undefined
        : `expected a choice that begins with its rule, found "${name}"`
    case 'case':
      return isGeneratedId(name) || hasCase(suite, name)
        ? undefined
        : `the suite "${suite}" has no case "${name}"; correct or delete the line. The cases of your own file need a baseline of their own`
    // Codes contain a server's answers, so there is no list of them. A misspelt one accepts nothing.
    case 'problem':
      return name === '' ? 'expected the code of a problem before "="' : undefined
  }
}
