/** The settings of a server as `zoospec serve` finds them: in a `zoo.cfg`, in a container's variables, or the defaults. */
import { existsSync } from 'node:fs'
import {
  isConfigured,
  notesOnUnusedServers,
  readDefaults,
  type ReadEnvironment,
  readEnvironment,
} from '../../server/config/environment/environment.js'
import {
  type Environment,
  isOfKafka,
  linesOfJavaOptions,
  propertiesOfJavaOptions,
} from '../../server/config/environment/java-options.js'
import { applyJavaSecurity } from '../../server/config/environment/java-security.js'
import {
  rejectUnusedKafkaOptions,
  rejectUnusedVariables,
} from '../../server/config/environment/unused-restrictions.js'
import { type ReadConfig, readConfig } from '../../server/config/read-config.js'
import { readText } from './container-files.js'
import { withScripts } from './start-scripts.js'
import { readOptionFile, withFileValues } from './variable-files.js'

export interface ServerSettings extends ReadConfig {
  /** Whether a file, an image's variable or an option for Java sets anything. */
  readonly isGiven: boolean
  /** The same settings as a `zoo.cfg`, if they come from variables. */
  readonly text?: ReadEnvironment['text']
}

/** @param file `zoo.cfg`, if there is one. Throws {@link ConfigError}. */
export function serverSettings(file: string | undefined, given: Environment): ServerSettings {
  const variables = withFileValues(given)
  const { environment, places } = withScripts(variables, file)
  const options = linesOfJavaOptions(environment, places, file, readOptionFile)
  const isOfImage = file === undefined && isConfigured(environment)
  const read =
    file !== undefined
      ? readConfig(readText(file), file, membersOf(file), options)
      : isOfImage
        ? readEnvironment(environment, readText, options)
        : readDefaults(options)
  read.config.javaProperties = propertiesOfJavaOptions(environment, places, file, readOptionFile)
  applyJavaSecurity(read)
  if (!isOfImage) rejectUnusedVariables(environment, read, file ?? 'the defaults')
  const unused = [
    ...(isOfKafka(environment, file) ? [] : rejectUnusedKafkaOptions(environment, read, readIfPresent)),
    ...(file === undefined ? [] : notesOnUnusedServers(variables, read, file)),
  ]
  const isGiven = file !== undefined || isOfImage || options.length > 0
  return { ...read, isGiven, warnings: [...read.warnings, ...unused] }
}

/** A broker's file of options need not exist on this machine. */
const readIfPresent = (file: string, variable: string) =>
  existsSync(file) ? readOptionFile(file, variable) : ''

/** Reads the file that `dynamicConfigFile` names. */
const membersOf = (zooCfg: string) => (file: string) =>
  readText(
    file,
    `${zooCfg} names it as dynamicConfigFile: restore it, or replace that line by the lines server.N`,
  )
