/** Prints the progress of `zoospec backup` and `zoospec restore` over HTTP. */
import type { Transfer } from '../../server/io/admin-client/admin-client.js'
import { bytes as amountOf } from '../../base/text/format-numbers.js'
import { type Output, progress } from '../terminal/output.js'
import { withProgressLines } from '../terminal/progress-lines.js'

/** @param moved what happens to the bytes: `sent` */
export async function shownTransfer<T>(
  output: Pick<Output, 'aside'>,
  moved: string,
  work: (onProgress: NonNullable<Transfer['onProgress']>) => Promise<T>,
): Promise<T> {
  const began = Date.now()
  let text = 'connecting'
  const onProgress = (bytes: number | undefined): void => {
    const state = bytes === undefined ? 'the server works' : `${amountOf(bytes)} ${moved}`
    text = `${state} (${Math.round((Date.now() - began) / 1000)} s)`
    progress(output, text)
  }
  try {
    return await withProgressLines(
      output,
      () => text,
      () => work(onProgress),
    )
  } finally {
    progress(output, '')
  }
}
