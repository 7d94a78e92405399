/** The settings that limit how much clients may ask for, a part of `server-settings.ts`. */
import { decimal, decodedInt, flag } from './setting.js'

/** In the order of the documentation. */
export const throttleSettings = {
  requestThrottleMaxRequests: decodedInt('request_throttle_max_requests', 0, {
    about: 'Writes in progress beyond which further requests of all connections wait; 0 for no limit.',
  }),
  throttledOpWaitTime: decodedInt('throttled_op_wait_time', 0, {
    about:
      'Milliseconds. A request that has waited longer for `request_throttle_max_requests` fails with ThrottledOp; 0 for never.',
  }),
  requestStaleLatencyCheck: flag('request_stale_latency_check', false, {
    about: 'Whether a request is stale that has waited longer than its session’s timeout.',
  }),
  requestThrottleDropStale: flag('request_throttle_drop_stale', true, {
    about: 'Whether a stale request is dropped, and its connection closed.',
  }),
  largeRequestThreshold: decodedInt('largeRequestThreshold', -1, {
    min: -1,
    about: 'Bytes beyond which a request is large; -1 for never.',
  }),
  largeRequestMaxBytes: decodedInt('largeRequestMaxBytes', 104_857_600, {
    min: 1,
    about:
      'Bytes that all large requests in progress may have. A request that exceeds them closes its connection.',
  }),
  connectionThrottleTokens: decodedInt('connection_throttle_tokens', 0, {
    about:
      'Sessions that clients may open or renew at once. Each takes a token; without one, the connection is closed. 0 for no limit.',
  }),
  connectionThrottleFillTime: decodedInt('connection_throttle_fill_time', 1, {
    min: 1,
    about: 'Milliseconds after which tokens are added.',
  }),
  connectionThrottleFillCount: decodedInt('connection_throttle_fill_count', 1, {
    about: 'Tokens that are added each time.',
  }),
  connectionThrottleFreezeTime: decodedInt('connection_throttle_freeze_time', -1, {
    min: -1,
    about:
      'Milliseconds between changes of a probability with which connections are closed although there are tokens; -1 for no such probability.',
  }),
  connectionThrottleDropIncrease: decimal('connection_throttle_drop_increase', 0.02, {
    about: 'The increase of that probability when all tokens are taken.',
  }),
  connectionThrottleDropDecrease: decimal('connection_throttle_drop_decrease', 0.002, {
    about: 'Its decrease when few tokens are taken.',
  }),
  connectionThrottleDecreaseRatio: decimal('connection_throttle_decrease_ratio', 0, {
    about: 'The part of the tokens that counts as few.',
  }),
  connectionThrottleWeightEnabled: flag('connection_throttle_weight_enabled', false, {
    about:
      'Whether sessions take different numbers of tokens. `connection_throttle_tokens` and `…fill_count` then count global sessions.',
  }),
  connectionThrottleGlobalSessionWeight: decodedInt('connection_throttle_global_session_weight', 3, {
    min: 1,
    about: 'The tokens for a new session.',
  }),
  connectionThrottleRenewSessionWeight: decodedInt('connection_throttle_renew_session_weight', 2, {
    min: 1,
    about: 'The tokens for a session that is renewed.',
  }),
  connectionThrottleLocalSessionWeight: decodedInt('connection_throttle_local_session_weight', 1, {
    min: 1,
    about: 'The tokens for a new local session.',
  }),
}
