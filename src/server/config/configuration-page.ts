/** Generates `docs/configuration.md` from the tables of keys. */
import { otherSources } from './configuration-sources.js'
import { memberKeys, type OfferedKey, offeredKeys } from './config.js'
import { knownKeys } from './known-keys.js'
import { refusedKeys } from './refused-keys.js'

/** The keys `ssl.quorum.X` whose rows would repeat those of `ssl.X`. */
const sharedTlsKeys = memberKeys.filter(({ key, default: fallback }) =>
  offeredKeys.some(
    (other) => other.key === key.replace(/^ssl\.quorum\./, 'ssl.') && other.default === fallback,
  ),
)

/** The page, in Markdown. */
export function configurationPage(): string {
  return `# Configuration

\`zoospec serve zoo.cfg\` reads the configuration file of Apache ZooKeeper 3.8 to 3.10. \`npx zoospec configuration\` checks the settings that \`serve\` would get from the same arguments and environment. If there are none, it prints this page.

- A line is \`key=value\`, in the syntax of Java properties. A boolean is \`true\` or \`false\`. If a key has several lines, the last one counts.
- Apache's system property \`zookeeper.X\` is the key \`X\`. You can also write a key as \`zookeeper.X\` in the file, but that line counts only if there is no line for \`X\`. As in Apache ZooKeeper, such a line never grants permissions.
- The flags \`--client-port\`, \`--data-dir\` and \`--admin-port\` override the file, and the file overrides [options for Java](#options-for-java). Without a file the server listens on 127.0.0.1, or reads the [variables of container images](#variables-of-container-images).
- The server doesn't start if it can't enforce a line that restricts access, or if a directory, port, tick, session timeout or server is invalid.
- It doesn't start with a near miss of one of its keys, such as \`datadir\`, or with an unknown key that begins with \`ssl.\`. A near miss differs in capitals, punctuation, and up to two letters.
- It ignores any other invalid line, with a warning. Each message names the line and the expected value.

## All servers

${table(offeredKeys)}

## Ensembles

\`\`\`properties
server.1=host1:2888:3888;2181
server.2=host2:2888:3888;2181
server.3=host3:2888:3888:observer;2181
initLimit=10
syncLimit=5
\`\`\`

| key | meaning |
| --- | --- |
| \`server.N\` | Member N: host, quorum port, election port, optionally \`:observer\`, and the client port. A server finds its own N in the file \`myid\` in \`dataDir\`. If this is the only such line, the server runs standalone unless \`standaloneEnabled\` is false, and uses the client port and address of its line unless \`clientPort\` and \`clientPortAddress\` are set. |
| \`group.N=SID:SID:…\`, \`weight.SID=N\` | Quorums by weight. Without them the majority of participants decides. |
| \`dynamicConfigFile\` | Another file that contains the lines \`server.N\`, \`group.N\` and \`weight.SID\`. |

The server listens on every address of a host name. \`0.0.0.0\` and \`::\` mean every address of the machine.

To give a server another address, restart it with its new line first, then the others. To add, replace or remove servers, follow [Changing members](changing-members.md): some orders of restarts lose writes.

With \`reconfigEnabled\`, clients change the members by \`reconfig\` while the ensemble runs. A server stores the list of members in the following files, and stops if it can't write them:

| file in \`dataDir\` | content |
| --- | --- |
| \`ensemble.active\` | the active configuration, below comments that record the server's earlier lists |
| \`ensemble.next\` | a configuration that is proposed and not active yet |
| \`ensemble.override\` | an empty file that you create, to [replace the stored lists](changing-members.md#which-list-counts) by that of \`zoo.cfg\` |

Apache ZooKeeper doesn't read those files. So a server with \`reconfigEnabled\` also writes Apache's files, and only warns if it can't:

| file alongside \`zoo.cfg\` | content |
| --- | --- |
| \`zoo.cfg.dynamic.VERSION\` | the active configuration; \`dynamicConfigFile\` in \`zoo.cfg\` names it |
| \`zoo.cfg.dynamic.next\` | the proposed configuration |
| \`zoo.cfg.bak\` | the last \`zoo.cfg\` that had the lines \`server.N\` itself |

Once the server is a member of the configuration, it removes the lines that describe members from \`zoo.cfg\`, because the dynamic file now contains them. It also removes \`clientPort\` and \`clientPortAddress\` if its own \`server.N\` line specifies them. Other lines stay.

Members of an ensemble require \`initLimit\` and \`syncLimit\`. The following keys are optional, and matter only to members:

${table(memberKeys.filter((key) => !sharedTlsKeys.includes(key)))}

These keys configure TLS between servers, with the values and defaults of their [counterparts for clients](#all-servers): ${sharedTlsKeys.map(({ key }) => `\`${key}\``).join(', ')}.

## Unsupported restrictions

zoospec can't enforce the following restrictions. Unless such a key has the allowed value, the server doesn't start, because it would accept connections that the line forbids.

| key | allowed | reason |
| --- | --- | --- |
${grouped(refusedKeys, ({ harmless, why }) => `${harmless.join(' or ') || 'none'} | ${why}`)}

## Ignored keys

The server warns about these keys of Apache's and ignores them. \`…\` stands for any name. It also warns about unrelated unknown keys.

| key | reason |
| --- | --- |
${grouped(knownKeys, ({ why }) => why)}

${otherSources}
`
}

/** A row for each value of the other columns, with all keys that share it. */
function grouped<K extends { readonly key: string; readonly prefix?: true }>(
  keys: readonly K[],
  columnsOf: (key: K) => string,
): string {
  const rows = new Map<string, string[]>()
  for (const each of keys) {
    const columns = columnsOf(each)
    rows.set(columns, [...(rows.get(columns) ?? []), `\`${each.key}${each.prefix ? '…' : ''}\``])
  }
  return [...rows].map(([columns, names]) => `| ${names.join(', ')} | ${columns} |`).join('\n')
}

function table(keys: readonly OfferedKey[]): string {
  return [
    '| key | value | default | meaning |',
    '| --- | --- | --- | --- |',
    ...keys.map(
      ({ key, expects, default: fallback, about }) =>
        `| \`${key.replace(/\*$/, '…')}\` | ${abbreviate(expects)} | ${fallback} | ${about} |`,
    ),
  ].join('\n')
}

/** Shortens the phrase of an error message for a table's cell. */
const abbreviate = (expects: string): string =>
  expects
    .replace(/^a whole number(?= of at least| from|$)/, 'integer')
    .replace(' of at least ', ' ≥ ')
    .replace(/^true or false$/, 'boolean')
    .replace(/^an address of this machine$/, 'local address')
    .replace(/^the path of a /, '')
