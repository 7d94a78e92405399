/** Hashes passwords. */
import { createHash } from 'node:crypto'
import type { Hash } from '../requests/authenticate.js'

export const nodeHash: Hash = (algorithm, text) => createHash(algorithm).update(text, 'utf8').digest('base64')
