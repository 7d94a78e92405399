/** The settings of the admin server and the audit log, a part of `server-settings.ts`. */
import { plainHost } from '../addresses.js'
import { flag, int, parsed } from './setting.js'

/** In the order of the documentation. */
export const adminSettings = {
  adminEnabled: flag('admin.enableServer', true, {
    about: 'Whether the server offers [commands and a page](admin.md) by HTTP.',
  }),
  adminPort: int('admin.serverPort', -1, {
    max: 65_535,
    default: '8080; any free one if `clientPort` is 0',
    about: 'The port for HTTP. If another program has it, the server warns and runs without.',
  }),
  adminAddress: parsed('admin.serverAddress', '127.0.0.1', {
    expects: 'an address of this machine',
    about: 'The address for HTTP. Anyone who can connect to it can read sessions, paths and settings.',
    read: plainHost,
  }),
  adminCommandUrl: parsed('admin.commandURL', '/commands', {
    expects: 'a path such as /commands',
    about: 'The path of the commands.',
    read: (value) => /^((?:\/[\w.~-]+)+)\/*$/.exec(value)?.[1],
  }),
  adminIdleTimeoutMs: int('admin.idleTimeout', 30_000, {
    min: 1,
    about: 'Milliseconds until a silent HTTP connection is closed.',
  }),
  adminPortUnification: flag('admin.portUnification', false, {
    about:
      'Whether the port for HTTP accepts HTTPS too, with the certificate and settings of `ssl.quorum.…`.',
  }),
  adminForceHttps: flag('admin.forceHttps', false, {
    about: 'Whether that port accepts only HTTPS, with the certificate and settings of `ssl.quorum.…`.',
  }),
  adminNeedClientAuth: flag('admin.needClientAuth', false, {
    about: 'Whether clients of that port need a certificate; only with `admin.forceHttps`.',
  }),
  adminSnapshotEnabled: flag('admin.snapshot.enabled', true, {
    about: 'Whether the command `snapshot` is offered.',
  }),
  adminRestoreEnabled: flag('admin.restore.enabled', true, {
    about: 'Whether the command `restore` is offered.',
  }),
  adminRateIntervalMs: int('admin.rateLimiterIntervalInMS', 300_000, {
    about: 'Milliseconds between two commands `snapshot`, and between two `restore`.',
  }),
  auditEnabled: flag('audit.enable', false, {
    about: 'Whether each change of the data is logged with its client, by the logger `audit`.',
  }),
}
