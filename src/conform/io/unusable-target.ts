/** A target that refuses what every case needs, so that no rule can be tested. */
export class UnusableTarget extends Error {
  override readonly name = 'UnusableTarget'
}

/** A launched server has exited before it served. It may have refused its configuration. */
export class ExitedAtStart extends UnusableTarget {}
