/** Compatibility shim for `zoospec/spec/broadcast/{leader-context,zxid}`. Unlike `broadcast.ts`, it doesn't load the checker. */
export * from '../../spec/broadcast/leader-context.js'
export type { Stage } from '../../spec/broadcast/learner-handler-machine.js'
export * from '../../spec/broadcast/zxid.js'
export { formatZxid as showZxid } from '../../spec/broadcast/zxid.js'
