/** Incidents on Apache ZooKeeper 3.8.0, and their first sentences. `incidents/` has what each has left; `npm run generate incidents` makes most of them again. */
export const incidents = {
  'rolled-back-to-apache':
    /^\/w\/watcher-683 is back on servers 1 and 2 after its deletion.* server 1 logged 0x1b00000001 to 0x1b000000db a second time\. Cause: ZOOKEEPER-4712$/,
  'two-trees': /^\/write-2 is only on server \d.*a snapshot of server \d has .*Cause: ZOOKEEPER-1549$/,
  'committed-write-cut': /\/write-2 is lost.*Cause: ZOOKEEPER-4925$/,
  'trunc-kept-in-memory': /the log of server \d lacks .*Cause: ZOOKEEPER-5094$/,
  'acknowledged-write-lost': /epoch \d began without .*Cause: acks-outlive-connection$/,
  'trunc-behind-the-log': /server \d ends at each start.*Cause: trunc-behind-the-log$/,
  'log-without-snap': /is missing on server 4.*Cause: ZOOKEEPER-2846$/,
  'pending-members': /on servers 1 and 2, and another on servers 3 and 4.*Cause: pending-members-activated$/,
  'forgotten-members': /Cause: pravega-66$/,
  'lone-check': /logged a record .* of a type .*Cause: ZOOKEEPER-2623$/,
  'long-close': /logged the end of a session in .*Cause: ZOOKEEPER-4306$/,
} as const

export const archiveOf = (name: string): string => `test/postmortem/incidents/${name}.tar.xz`
