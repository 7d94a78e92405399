/**
 * ZooKeeper's names, numbers and types: errors, operations, requests and replies.
 * @module
 */
export * from '../spec/vocabulary/index.js'
