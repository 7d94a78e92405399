/** Provides Node's Buffer, which reads traces and packets. Import it first. */
import { Buffer } from 'buffer/'

Object.assign(globalThis, { Buffer })
