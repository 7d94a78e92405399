/** Protects states from a user's functions, because the checker shares their parts between states. */

/** Deep-freezes plain data, so that no guard or action can change a shared state. Frozen objects aren't entered again. */
export function frozen<Value>(value: Value): Value {
  if (typeof value !== 'object' || value === null || Object.isFrozen(value) || ArrayBuffer.isView(value))
    return value
  Object.freeze(value)
  for (const inner of Object.values(value)) frozen(inner)
  return value
}
