/** Incidents on Apache ZooKeeper 3.8.0, and their first sentences. `incidents/` has what each has left; `npm run generate incidents` makes most of them again. */
export const incidents = {
  'rolled-back-to-apache':
    /^\/w\/watcher-683 is back on servers 1 and 2 after its deletion: server 1 logged 0x1b00000001 to 0x1b000000db a second time \(ZOOKEEPER-4712\)$/,
  'two-trees':
    /^\/write-2 exists only on server \d.*: a snapshot of server \d has 0x\w+, although epoch \d began without it \(ZOOKEEPER-1549\)$/,
  'committed-write-cut':
    /^a write to \/write-2 is lost: .*leader \d had it, and still cut it off the others \(ZOOKEEPER-4925\)$/,
  'trunc-kept-in-memory': /which came after TRUNC and stayed in memory \(ZOOKEEPER-5094\)$/,
  'acknowledged-write-lost':
    /0x\w+.* was on servers .*, and epoch \d began without it \(acks-outlive-connection\)$/,
  'trunc-behind-the-log': /server \d ends at each start.* \(trunc-behind-the-log\)$/,
  'log-without-snap':
    /is missing on server 4.*as does that of server 2, which got them by SNAP \(ZOOKEEPER-2846\)$/,
  'pending-members':
    /epoch \d had two leaders: .* on servers 1 and 2, and another on servers 3 and 4 \(pending-members-activated\)$/,
  'forgotten-members': /\(pravega-66\)$/,
  'lone-check': /logged a check outside of a multi .* \(ZOOKEEPER-2623\)$/,
  'long-close': /logged the end of a session in .* \(ZOOKEEPER-4306\)$/,
} as const

export const archiveOf = (name: string): string => `test/postmortem/incidents/${name}.tar.xz`
