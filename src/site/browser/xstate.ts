/** The module that a user's own variant imports. */
export * from 'xstate'
