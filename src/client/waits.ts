/** A reference count that keeps the process alive while any watch iterator waits. All share one promise, because there may be 100,000. */
export class Waits {
  private count = 0
  private letGo: (() => void) | undefined

  constructor(private readonly holding: (promise: Promise<void>) => Promise<void>) {}

  begin(): void {
    if (this.count++ === 0) void this.holding(new Promise((resolve) => (this.letGo = resolve)))
  }

  end(): void {
    if (--this.count === 0) this.letGo!()
  }
}
