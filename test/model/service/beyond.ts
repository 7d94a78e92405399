/** The service's transitions that side-by-side runs don't reach, and why. */
export const beyond: Readonly<Record<string, string>> = {
  'abandon:abandon:SERVICE-55': 'a server forgets what a lost connection asked without telling anyone',
  'serve:serveLapsed:SERVICE-58':
    'a request would have to arrive between the decision to expire its session and the end of the write to disk',
  'reap:reap:SERVICE-61':
    'a child would have to be created between the decision to reap and its place in the order',
  'connect:openLocalSession:SESSION-90': 'a standalone server has no local sessions',
  'makeGlobal:makeGlobal:SESSION-96': 'a standalone server has no local sessions',
  'serve:refuseToOwn:SESSION-97': 'a standalone server has no local sessions',
  'skip:skipZxids:SERVICE-20': 'a standalone server has no epochs',
  'report:touchElsewhere:SESSION-54': 'a standalone server gets no reports',
  'moved:refuseMoved:SESSION-52': "a standalone server's sessions don't move",
  'throttle:refuseThrottled:WIRE-80': 'the runs have no throttled_op_wait_time',
}
