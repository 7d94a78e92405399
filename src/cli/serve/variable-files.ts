/** Replaces references to files in the start scripts' variables by their content, since a file may restrict access too. */
import { type Environment, variables } from '../../server/config/environment/container-variables.js'
import { readText } from './container-files.js'

/** Bitnami's image takes the value of a variable NAME from the file in NAME_FILE. */
export function withFileValues(given: Environment): Environment {
  const switches = [
    'ZOO_ENABLE_AUTH',
    'ZOO_ENABLE_QUORUM_AUTH',
    'ZOO_TLS_CLIENT_ENABLE',
    'ZOO_TLS_QUORUM_ENABLE',
  ]
  const names = ['ALLOW_ANONYMOUS_LOGIN', 'JVMFLAGS', ...switches, ...Object.keys(variables)]
  const values = names.flatMap((name) => {
    const file = given[`${name}_FILE`]
    if (!file) return []
    const value = readText(file, `the variable ${name}_FILE names it`).trim()
    return [[name, value] as const, [`${name}_FILE`, undefined] as const]
  })
  return { ...given, ...Object.fromEntries(values) }
}

/** Java reads further options from `@FILE` and `-XX:VMOptionsFile=FILE`. @param names the variables with Java's options */
export function withOptionFiles(given: Environment, names: readonly string[]): Environment {
  const expand = (name: string, options: string, reference: RegExp) =>
    options.replace(reference, (_, file: string) =>
      readText(file, `${name} names it as a file of options for Java`)
        .replace(/(^|\s)#.*/g, ' ')
        .replace(/\\\r?\n\s*/g, ''),
    )
  const values = names.flatMap((name) => {
    const options = given[name]
    if (options === undefined) return []
    const launched = expand(name, options, /(?<!\S)["']?@([^\s@"'][^\s"']*)["']?/g)
    return [[name, expand(name, launched, /(?<!\S)["']?-XX:VMOptionsFile=([^\s"']+)["']?/g)] as const]
  })
  return { ...given, ...Object.fromEntries(values) }
}
