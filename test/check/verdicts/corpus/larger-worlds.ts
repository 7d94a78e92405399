/**
 * Changes that behave as the spec does within the default bounds of `ensemble`, and fail only in larger worlds. `bounds` has the
 * smallest world known to fail. Each kind has one safe twin.
 */
import type { Case } from './case.js'
import { manyEpochs } from './larger-worlds-epochs.js'
import { mixed } from './larger-worlds-mixed.js'
import { manyServers } from './larger-worlds-servers.js'
import { manyWrites } from './larger-worlds-writes.js'

export const largerWorlds: readonly Case[] = [...manyServers, ...manyEpochs, ...manyWrites, ...mixed]
