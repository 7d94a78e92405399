/** A polyfill of Node's global `Buffer`, which the decoders of traces and packets need in the browser. Import it first. */
import { Buffer } from 'buffer/'

Object.assign(globalThis, { Buffer })
