/** Flags and help of `zoospec backup` and `zoospec restore`. */
import { type Flag, formatHelp } from '../usage.js'

const shared = {
  auth: {
    value: 'USER:PASSWORD',
    about: "a user with all permissions on / (default: $ZOOSPEC_AUTH, or else this machine's address)",
  },
  cacert: { value: 'FILE', about: "for https: the CA that signed the admin server's certificate" },
  cert: { value: 'FILE', about: 'for https: the client certificate, in PEM, PKCS12 or JKS' },
  key: { value: 'FILE', about: "the certificate's private key, if --cert doesn't contain it" },
  pass: { value: 'PASSWORD', about: 'the password of these files (default: $ZOOSPEC_PASS)' },
  'log-dir': { value: 'DIR', about: 'dataLogDir, for a folder whose logs are elsewhere' },
} satisfies Record<string, Flag>

export const backupFlags = {
  out: { value: 'FILE', about: 'the new file (default snapshot.ZXID in this folder); it must not exist' },
  before: {
    value: 'ZXID|TIME',
    about:
      'with DIR: save the tree as it was before a transaction, or before a time such as "2026-12-22 14:44:20" (UTC)',
  },
  ...shared,
  'no-log-dir': { about: 'accept a folder with a snapshot and no log: the server has no dataLogDir' },
} satisfies Record<string, Flag>

export const restoreFlags = {
  ...shared,
  new: { about: 'DIR belongs to a new server: it may be missing, or contain other files' },
  zxid: { value: 'ZXID', about: 'the zxid that zoospec restore printed for another server of the ensemble' },
} satisfies Record<string, Flag>

export const backupHelp = formatHelp(
  'backup [SERVER|DIR] [--out FILE]',
  `Saves all data of a server to a file, and verifies it. SERVER is the address of its admin server, such as http://127.0.0.1:8080
(default). If the server is stopped, name its dataDir instead.
Exit codes: 0: saved; 2: not saved.`,
  backupFlags,
)

export const restoreHelp = formatHelp(
  'restore FILE [SERVER|DIR]',
  `Replaces all data of a server with a backup. Every session ends. SERVER is the address of its admin server, such as
http://127.0.0.1:8080 (default); in an ensemble, the leader's. If the server is stopped, name its dataDir instead.
A running server of Apache ZooKeeper is refused, with its own procedure.
The earlier files stay in a folder replaced.ZXID beside the new ones.
Exit codes: 0: restored; 2: not restored, or unknown because the leader has changed.`,
  restoreFlags,
)
