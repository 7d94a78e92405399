export { Relay } from '../support/relay.js'
