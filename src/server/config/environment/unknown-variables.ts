/** Variables of container images that zoospec doesn't know. */
import { ConfigError } from '../config-error.js'
import { keyOfConfluent, namesOfConfluent, variables } from './container-variables.js'
import type { Environment } from './java-options.js'

/** Variables that mean something elsewhere: the folder of `zoo.cfg`, the file `myid`, and Apache's log. */
const others =
  /^ZOO_(CFG_\w+|SERVERS|CONF_DIR|MY_ID|SERVER_ID|LOG_\w+|LOG4J_PROP|USER|DATADIR_AUTOCREATE_DISABLE)$/
const othersOfConfluent = /^ZOOKEEPER_(SERVERS|SERVER_ID|GROUPS|WEIGHTS)$/
/** Variables that may restrict access, and the values with which they don't. */
const restricting = /AUTH|TLS|SSL|SASL|USER|PASSWORD|ACL/
const harmless = ['', '0', 'no', 'false', 'none']

/** Warnings for variables without an effect. Throws {@link ConfigError} for one that may restrict access or lists servers. */
export function rejectUnknown(environment: Environment, names: readonly string[]): readonly string[] {
  const unknown = names.filter((name) => !(name in variables) && !others.test(name))
  const ofConfluent = namesOfConfluent(environment).filter(
    (name) => !othersOfConfluent.test(name) && keyOfConfluent(name) === undefined,
  )
  // Other programs have variables ZOOKEEPER_… too, such as the servers of a client.
  for (const name of [...unknown, ...ofConfluent.filter((each) => restricting.test(each))]) {
    const value = environment[name]!.trim()
    if (/SERVERS/.test(name) || /:\d{3,5}:\d{3,5}/.test(value))
      throw new ConfigError(
        `the variable ${name} is unknown, and may list the servers of an ensemble; expected them in ZOO_SERVERS`,
      )
    if (restricting.test(name) && !harmless.includes(value.toLowerCase()))
      throw new ConfigError(
        `the variable ${name} is unknown, and may restrict access; expected the keys of zoo.cfg in ZOO_CFG_EXTRA, or no such variable`,
      )
  }
  const ignored = [...unknown, ...ofConfluent]
  return ignored.map((name) => `the variable ${name} is unknown, and ignored`)
}
