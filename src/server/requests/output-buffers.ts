/**
 * Buffers the output of each connection, so that all replies to one input leave in one write. Idle connections have no buffer.
 */
import { JuteWriter } from '../../core/wire/index.js'
import type { Connection } from '../connection/connection.js'
import type { Transport } from '../effects.js'

/** Output of one connection that is sent before its input is worked on further, in bytes. */
const share = 1 << 20
/** Buffers kept for reuse, and the size up to which one is worth keeping. */
const spareLimit = 64

export class OutputBuffers {
  private readonly dirty: Connection[] = []
  private readonly ending: Connection[] = []
  private readonly spare: JuteWriter[] = []

  constructor(private readonly transport: Transport) {}

  /** Where a connection's output gathers until the next flush. */
  of(connection: Connection): JuteWriter {
    if (connection.output === undefined) {
      connection.output = this.spare.pop() ?? new JuteWriter(4096)
      this.dirty.push(connection)
    }
    return connection.output
  }

  /** Sends a large buffer early, to find out whether the client reads it. */
  sendMuch(connection: Connection): void {
    if (connection.output !== undefined && connection.output.position > share) this.send(connection)
  }

  /** Closes a connection after its last reply. */
  end(connection: Connection): void {
    this.ending.push(connection)
  }

  /** Sends everything: one write a connection. */
  flush(): void {
    const { dirty, ending } = this
    for (let i = 0; i < dirty.length; i++) this.send(dirty[i]!)
    dirty.length = 0
    for (let i = 0; i < ending.length; i++) this.transport.close(ending[i]!.id)
    ending.length = 0
  }

  /** Drops the output of a closed connection. */
  drop(connection: Connection): void {
    if (connection.output !== undefined) this.recycle(connection.output)
    connection.output = undefined
  }

  private send(connection: Connection): void {
    const out = connection.output
    if (out === undefined) return
    connection.output = undefined
    const taken = this.transport.send(connection.id, out.view())
    if (taken === 'taken') this.recycle(out)
    if (taken === 'full') connection.gate.set('full', true)
  }

  private recycle(out: JuteWriter): void {
    if (this.spare.length >= spareLimit || out.position > share) return
    out.clear()
    this.spare.push(out)
  }
}
