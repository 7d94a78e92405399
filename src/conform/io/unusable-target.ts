/** The errors for a server under test (the "target") on which no conformance case can run, for example because it doesn't start. */
export class UnusableTarget extends Error {
  override readonly name = 'UnusableTarget'
}

/** A launched server has exited before it served. It may have refused its configuration. */
export class StartupExitError extends UnusableTarget {}
