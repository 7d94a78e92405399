/** What a command needs to describe the server under test. */
export { commandedTarget, namesServer } from '../../io/commanded-target.js'
export { passesConfig } from '../../io/launched-target.js'
export { UnusableTarget } from '../../io/unusable-target.js'
export { defaultReplyTimeout } from '../ask-within.js'
export { configuredKeys, type StatedSettings } from './configured.js'
export { releases } from './releases.js'
export { type Address, type Feature, features, nameOf, serverActions, type SpareTarget } from './target.js'
