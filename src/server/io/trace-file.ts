/** Writes a trace to a file, one event a line. */
import { closeSync, ftruncateSync, openSync, writeSync } from 'node:fs'
import { reserveFile } from './disk/file-owners.js'
import type { Tracer } from '../trace/trace-event.js'
import { lineTracer } from '../trace/trace-codec.js'

/** Characters that are gathered before they are written. */
const flushLength = 1 << 16

export interface TraceFile {
  readonly tracer: Tracer
  close(): void
}

/**
 * Opens a trace file and replaces an existing one. `server` is the name in its events. A trace with a gap proves
 * nothing, so after a failed write it ends with its last complete event, and `onFailure` is called. The server
 * continues.
 */
export function openTrace(
  file: string,
  server = 'standalone',
  onFailure: (message: string) => void = () => {},
  write: (fd: number, bytes: Buffer) => number = writeSync,
): TraceFile {
  const fd = openSync(reserveFile(file), 'w')
  let lines = ''
  let size = 0
  let hasFailed = false
  const flush = () => {
    const bytes = Buffer.from(lines)
    lines = ''
    try {
      for (let at = 0; at < bytes.length;) at += write(fd, bytes.subarray(at))
      size += bytes.length
    } catch (error) {
      hasFailed = true
      onFailure(`${file}: the trace can't be written (${(error as Error).message}), and ends here`)
      cutTo(fd, size)
    }
  }
  const timer = setInterval(flush, 500).unref()
  return {
    tracer: lineTracer(server, (line) => {
      if (hasFailed) return
      lines += `${line}\n`
      if (lines.length >= flushLength) flush()
    }),
    close() {
      clearInterval(timer)
      flush()
      closeSync(fd)
    },
  }
}

/** Truncates the file to its last complete event. That fails for a pipe. */
function cutTo(fd: number, size: number): void {
  try {
    ftruncateSync(fd, size)
  } catch {
    // A partial line remains, which the trace's parser reports.
  }
}
