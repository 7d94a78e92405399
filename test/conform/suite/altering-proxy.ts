/** A proxy that alters a server's replies, which simulates a faulty server. */
import type { Socket } from 'node:net'
import { resetSocket } from '../../../src/base/io/reset-socket.js'
import { eachFrame, framed, Relay } from '../../support/relay.js'

/**
 * A reply's frame without its length: xid, zxid, err, record. It is altered in place; `false` drops it, and `reset` resets the connection
 * instead.
 */
export type Alter = (reply: Buffer) => false | 'reset' | void

/** @param closes whether its clients' connections end when the server ends them */
export function startAlteringProxy(target: number, alter: Alter, closes = true): Promise<Relay> {
  const answersTo = (client: Socket) => {
    let isGreeted = false
    const take = (frame: Buffer) => {
      const told = isGreeted ? alter(frame) : undefined
      isGreeted = true
      if (told === undefined) client.write(framed(frame))
      if (told === 'reset') resetSocket(client)
    }
    // The answer to a four-letter word reads as a frame that never ends, and so is lost.
    return eachFrame(take, () => {}, Infinity)
  }
  return Relay.to(target, { answersTo, onServerClose: (client) => void (closes && client.end()) })
}
