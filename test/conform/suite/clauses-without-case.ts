/** The refusals that no written case of `zoospec conform` can provoke, with the reasons. `case-coverage.test.ts` compares these lists with the cases. */

export type Exceptions = readonly { readonly because: string; readonly of: readonly RegExp[] }[]

/** The patterns match `RULE: ERROR`, or `RULE: closes` for a connection that must be closed. */
export const unsentClauses: Exceptions = [
  {
    because:
      'the suite sends no reconfig if that is enabled, because a server that accepts it changes its members',
    of: [
      /^RECONFIGURATION-11: (?!ReconfigDisabled)/,
      /^RECONFIGURATION-(1[2-5]):/,
      /^WIRE-56: Unimplemented/,
    ],
  },
  {
    because:
      'the server must be configured for SASL or TLS, or demand an identity, and the suite logs in by neither',
    of: [/^AUTHENTICATION-(4[02]):/, /^ACL-(4[67]):/, /^WIRE-58:/],
  },
  {
    because: 'the server must be read-only, and the suite tests only servers that write',
    of: [/^SERVICE-(8[02]):/, /^SESSION-(4[89]):/],
  },
  {
    because: 'the ensemble must have local sessions, which only the combinations configure',
    of: [/^SESSION-(9[27]):/],
  },
  {
    because: 'it depends on a limit of the server’s configuration, or on overload',
    of: [/^WIRE-19:/, /^WIRE-(8[023]):/],
  },
  {
    because: 'the server lacks TTL nodes then, which a probe finds',
    of: [/^TREE-31:/],
  },
  {
    because:
      'the request must arrive between two steps of the server, which may also close the connection instead',
    of: [/^SERVICE-58:/, /^SESSION-51: SessionExpired/, /^SESSION-63:/],
  },
  {
    because: 'no client sees this error: it is one of a reaping, or one between servers',
    of: [/^TREE-(5[234]):/, /^SESSION-52: SessionMoved/],
  },
  {
    because: 'it repeats or describes what the cases of another rule send',
    of: [/^RECONFIGURATION-11: ReconfigDisabled/, /^TREE-82:/, /^WIRE-(21|62|71|92):/],
  },
]

/** The patterns match `RULE: OPERATION, CONDITION`, for the checks of `spec/tree/check-order.ts`. */
export const unsentRefusals: Exceptions = [
  {
    because: 'the server lacks TTL nodes then, which a probe finds',
    of: [/^TREE-31:/],
  },
  {
    because: 'only createTTL has a TTL, and it always has one',
    of: [/^TREE-32: (create|create2|createContainer), a TTL/, /^TREE-32: (multi )?createTTL, flags without/],
  },
  {
    because: 'in a multi, TREE-83 refuses these flags first, and TREE-82 ignores such a TTL',
    of: [
      /^TREE-(3[02]): multi (create|create2|createContainer),/,
      /^TREE-32: multi createTTL, a TTL without/,
    ],
  },
]
