/** Decides for `expiry.ts` and `reaping.ts` whether a server's timer is overdue. It ignores the reply timeout, since a long one would hide a bug. */

/** How late a timer may fire on a busy machine, in milliseconds. */
export const tolerance = 5000

export interface OverdueOptions {
  /** Resolves when each server has committed a write, and with it those of earlier timers. */
  readonly catchUp: () => Promise<unknown>
}

/**
 * @param delay milliseconds since the timer was due
 * @param isDone whether its effect shows
 */
export async function isOverdue(
  delay: number,
  isDone: () => Promise<boolean>,
  { catchUp }: OverdueOptions,
): Promise<boolean> {
  if (delay <= tolerance) return false
  await catchUp()
  return !(await isDone())
}
