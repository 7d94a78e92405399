/**
 * Names, numbers and plain types that the spec and the implementation share. No behaviour.
 * @module
 */
export * from './field-kinds.js'
export * from './operations.js'
export * from './operation-lists.js'
export * from './opcodes.js'
export * from './errors.js'
export * from './records.js'
export * from './requests.js'
export * from './replies.js'
