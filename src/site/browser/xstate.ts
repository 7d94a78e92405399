/** Re-exports xstate as a browser module, so that a user's protocol variant can import it in `zoospec explore`. */
export * from 'xstate'
