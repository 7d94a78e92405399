/** Reads the files that the start scripts' variables refer to, since such a file may restrict access too. */
import { type Environment, variables } from '../../server/config/environment/container-variables.js'
import type { ReadOptionFile } from '../../server/config/environment/split-options.js'
import { readText } from './container-files.js'

/** The variables that Bitnami's image can take from a file, apart from those that set one key. */
const otherVariables = [
  /^(ALLOW_ANONYMOUS_LOGIN|JVMFLAGS)$/,
  /^ZOO_(SERVERS|SERVER_ID|PEER_TYPE|LOG_LEVEL|HEAP_SIZE|HC_TIMEOUT|ENABLE_(QUORUM_)?AUTH)$/,
  /^ZOO_((QUORUM_)?SERVER_(USERS|PASSWORDS)|(CLIENT|QUORUM_LEARNER)_(USER|PASSWORD))$/,
  /^ZOO_TLS_(PORT_NUMBER|(QUORUM_)?CLIENT_AUTH|(CLIENT|QUORUM)_(ENABLE|(KEY|TRUST)STORE_(FILE|PASSWORD)))$/,
]

/** Bitnami's image takes the value of a variable NAME from the file in NAME_FILE. */
export function withFileValues(given: Environment): Environment {
  const values = Object.entries(given).flatMap(([reference, file]) => {
    const name = /^(\w+)_FILE$/.exec(reference)?.[1] ?? ''
    if (!file || !(name in variables || otherVariables.some((names) => names.test(name)))) return []
    const value = readText(file, `the variable ${reference} names it`).trim()
    return [[name, value] as const, [reference, undefined] as const]
  })
  return { ...given, ...Object.fromEntries(values) }
}

export const readOptionFile: ReadOptionFile = (file, variable) =>
  readText(file, `${variable} names it as a file of options for Java`)
