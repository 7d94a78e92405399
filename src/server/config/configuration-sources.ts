/** The sections of the configuration's page on settings that don't come from `zoo.cfg`. */
export const otherSources = `## Variables of container images

Without a file as its argument, the server reads the variables of the official image \`zookeeper\`:

- If the directory \`ZOO_CONF_DIR\` contains a \`zoo.cfg\`, the server uses that file, and ignores the variables below, except \`ZOO_MY_ID\`. But it never ignores a restriction: it refuses to start if a variable restricts access by a key that the file lacks, and it obeys a variable that turns the admin server on or off.
- \`ZOO_MY_ID\`: this server's number, written to \`myid\` in \`dataDir\` if there is none. The default is 1.
- \`ZOO_SERVERS\`: the servers of the ensemble, such as \`server.1=zk1:2888:3888;2181 server.2=zk2:2888:3888;2181\`. Without it the server is standalone on port 2181. The server doesn't start with a list that it can't read.
- \`ZOO_TICK_TIME\`, \`ZOO_INIT_LIMIT\`, \`ZOO_SYNC_LIMIT\`, \`ZOO_MAX_CLIENT_CNXNS\`, \`ZOO_AUTOPURGE_PURGEINTERVAL\`, \`ZOO_AUTOPURGE_SNAPRETAINCOUNT\`, \`ZOO_4LW_COMMANDS_WHITELIST\`, \`ZOO_STANDALONE_ENABLED\`, \`ZOO_ADMINSERVER_ENABLED\`.
- \`ZOO_CFG_EXTRA\` contains further lines of \`zoo.cfg\`, separated by spaces. With \`reconfigEnabled=true\`, the server writes all settings to a \`zoo.cfg\` in \`ZOO_CONF_DIR\` if it can. That directory needs no volume, because [the members are stored with the data](changing-members.md#which-list-counts).

The variables of two other images work too.

**Bitnami.** List the servers in \`ZOO_SERVERS\`, as in \`zk1:2888:3888::1 zk2:2888:3888::2\`, and give each its number in \`ZOO_SERVER_ID\`. The image's variables for single keys work, such as \`ZOO_PORT_NUMBER\`, and \`ZOO_CFG_…\` sets any key. \`ZOO_ENABLE_PROMETHEUS_METRICS\` and \`ZOO_PROMETHEUS_METRICS_PORT_NUMBER\` open the endpoint for Prometheus. As in that image, a variable's value can come from the file in \`NAME_FILE\`. Bitnami's variables for authentication and TLS are not supported, and stop the start, so use the keys of \`zoo.cfg\` for those.

**Confluent.** Use \`ZOOKEEPER_CLIENT_PORT\`, \`ZOOKEEPER_SERVERS\` and \`ZOOKEEPER_SERVER_ID\`. Every other key has a variable too, such as \`ZOOKEEPER_TICK_TIME\` for \`tickTime\`. \`ZOOKEEPER_GROUPS\` (as in \`1:2:3;4:5:6\`) and \`ZOOKEEPER_WEIGHTS\` (as in \`3;1;1\`) become the keys \`group.N\` and \`weight.N\`. If you set only \`ZOOKEEPER_SECURE_CLIENT_PORT\`, no port accepts plain text. The data goes to \`ZOO_DATA_DIR\`.

The images differ in their defaults, so the server uses those of the image whose variables it finds:

| image | recognized by | \`tickTime\` | \`initLimit\` | \`syncLimit\` |
| --- | --- | --- | --- | --- |
| Confluent | a client port or \`ZOOKEEPER_SERVERS\` | 3000 | 10 | 5 |
| Bitnami | a variable or a list of servers that only this image has, and no \`ZOO_MY_ID\` | 2000 | 10 | 5 |
| official | all other variables | 2000 | 5 | 2 |

Bitnami's defaults also allow the word \`mntr\`, and limit a session's timeout to 40 s.

The server warns about unknown \`ZOO_…\` variables, and in Confluent's setup about unknown \`ZOOKEEPER_…\` ones. It doesn't start if such a variable may restrict access or list servers.

## Options for Java

An existing start script or image may pass settings as options for Java, as in \`JVMFLAGS=-Dzookeeper.sessionRequireClientSASLAuth=true\`. zoospec reads these options too, because ignoring one could let clients in. It either obeys such a restriction, or refuses to start and reports it. \`-Dzookeeper.KEY=VALUE\` sets any key that \`zoo.cfg\` doesn't set, and \`-Djava.security.auth.login.config=FILE\` specifies a JAAS file. Of Java's own options, [those for TLS and SASL](#options-of-javas-tls-and-sasl) matter too, and the others have no effect.

| start script | variables with options; a later one overrides an earlier one |
| --- | --- |
| any, as for Java | \`JAVA_TOOL_OPTIONS\` and \`JDK_JAVA_OPTIONS\` before the others, \`_JAVA_OPTIONS\` after them |
| Apache's, and Bitnami's image | \`SERVER_JVMFLAGS\`, \`JVMFLAGS\`. The file that \`JVMFLAGS_FILE\` names replaces the latter |
| Kafka's, and Confluent's image | \`KAFKA_HEAP_OPTS\`, \`KAFKA_JVM_PERFORMANCE_OPTS\`, \`KAFKA_GC_LOG_OPTS\`, \`KAFKA_JMX_OPTS\`, \`KAFKA_LOG4J_OPTS\`, \`JAVA_DEBUG_OPTS\` with \`KAFKA_DEBUG\`, \`KAFKA_OPTS\`, \`EXTRA_ARGS\` |

- Kafka's variables apply only if the settings come from a file \`NAME.properties\`, or from Confluent's variables. Otherwise they may be meant for a Kafka broker, so the server ignores them with a warning, and refuses to start if they restrict access.
- The options in \`@FILE\` and \`-XX:VMOptionsFile=FILE\` count too. In these files and in Java's own three variables, quotes work as they do in Java. The other variables pass through a shell, which leaves quotes in place, so the server refuses a restriction whose name contains one.
- Without a file as argument, the server reads \`zoo.cfg\` in the directory \`ZOOCFGDIR\`, or the file that \`ZOOCFG\` specifies.

### Options of Java's TLS and SASL

The option \`com.sun.net.ssl.checkRevocation\` is the default of \`ssl.crl\` and \`ssl.quorum.crl\`, as in Apache 3.10. zoospec can't obey the following options, so it refuses to start with them:

| option | refused if the server has | use instead |
| --- | --- | --- |
| \`jdk.tls.server.protocols\`, \`jdk.tls.client.protocols\` | a key store, without the key on the right | \`ssl.enabledProtocols\`, \`ssl.quorum.enabledProtocols\` |
| \`jdk.tls.server.cipherSuites\`, \`jdk.tls.client.cipherSuites\` | a key store, without the key on the right | \`ssl.ciphersuites\`, \`ssl.quorum.ciphersuites\` |
| other options of TLS and certificates, such as \`jdk.tls.namedGroups\` and \`ocsp.enable\` | a key store | |
| \`javax.security.sasl.…\`, \`jdk.sasl.…\`, \`sun.security.krb5.principal\` | a JAAS file | |
| \`java.security.properties\` | a key store or a JAAS file | |
| \`java.security.manager\` | any settings | a firewall |

Options that are known to restrict nothing here, such as \`jdk.tls.ephemeralDHKeySize\`, are ignored. zoospec doesn't read the file \`java.security\` of a Java installation.

### Start scripts

The scripts \`zookeeper-env.sh\` and \`java.env\`, in the directory \`ZOOCFGDIR\` or alongside \`zoo.cfg\`, can set these variables. Before them, the server reads Debian's and Ubuntu's script \`environment\` in that directory, and then \`/etc/default/zookeeper\` if the directory is \`/etc/zookeeper/conf\`. \`JAVA_OPTS\` counts only if one of these two assigns it.

The server runs nothing. It understands comments, \`export\`, and one assignment at a time, with quotes, \`$NAME\` and \`\${NAME}\`. That covers Debian's stock files. At any other line, such as a condition, a command or an include, it refuses to start, because that line could restrict access.

It also refuses a script in these cases, where Apache's script would not do what the line seems to say:

- \`zookeeper-env.sh\` or \`java.env\` changes \`ZOOCFGDIR\`, or points \`ZOOCFG\` to another file than the server's. Set them in the server's environment instead.
- It assigns \`JAVA_TOOL_OPTIONS\`, \`JDK_JAVA_OPTIONS\` or \`_JAVA_OPTIONS\` without \`export\`.
- A variable with another purpose, such as \`ZK_SERVER_HEAP\`, \`JMXPORT\` or \`ZOOMAIN\`, contains an option \`-D\`.

To keep a script that only a shell can evaluate, start the server with the command that the refusal prints. In it, \`bash\` loads the scripts as \`zkServer.sh start\` would, and reports the result in the variables \`ZOOSPEC_LOADED_…\`. It loads them a second time with the argument \`start-foreground\`, and the server refuses to start if the settings differ. The command assumes that Apache's \`bin\` directory is next to that of the scripts. \`zoospec configuration\` and \`zoospec status\` read the same scripts, and print their own command.`
